package io.e3fx.app.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.client.Credentials;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.testkit.TestKit;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Tests how a session behaves when the v2 API stops accepting its password. */
class V2LoginTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final BlockingQueue<WatchUpdate> updates = new LinkedBlockingQueue<>();
    private final BlockingQueue<ObservedCluster> views = new LinkedBlockingQueue<>();
    private final Queue<LoggedRequest> requests = new ConcurrentLinkedQueue<>();

    @Test
    void retriesRejectedPasswordOnlyWhenUserReconnects() throws Exception {
        List<Endpoint> endpoints = kit.cluster().endpoints();
        Credentials root = new Credentials("root", "r");
        try (V2Client admin = new V2Client(endpoints, kit.options().withCredentials(root));
                Session session = new Session(
                        ConnectionSettings.of(endpoints)
                                .withEnvironment(kit.environment())
                                .withCredentials(root, Accounts.UNKNOWN),
                        updates::add,
                        poll -> views.add(poll.cluster()),
                        requests::add,
                        _ -> {},
                        new PasswordGuard.Sightings())) {
            admin.auth().putUser("root", "r");
            admin.auth().putUser("other", "o");
            admin.auth().grantRoles("other", List.of("root"));
            admin.auth().enable();
            session.start();
            awaitUpdate(WatchUpdate.Live.class::isInstance);

            admin.auth().changePassword("root", "changed");
            awaitUpdate(update -> update instanceof WatchUpdate.Stale(var problem, var _) && problem.mayNeedLogin());
            awaitPolls(2);
            requests.clear();
            awaitPolls(4);
            assertThat(requests)
                    .isNotEmpty()
                    .noneMatch(request -> request.toString().contains("/v2/keys"));
            assertThat(Queues.take(kit, views).upCount()).isEqualTo(1);

            try (V2Client other =
                    new V2Client(endpoints, kit.options().withCredentials(new Credentials("other", "o")))) {
                other.auth().changePassword("root", "r");
            }
            session.reconnect();
            awaitUpdate(WatchUpdate.Live.class::isInstance);
        }
    }

    private void awaitUpdate(Predicate<WatchUpdate> isExpected) throws InterruptedException {
        WatchUpdate update;
        do {
            update = Queues.take(kit, updates);
        } while (!isExpected.test(update));
    }

    private void awaitPolls(int count) throws InterruptedException {
        views.clear();
        for (int i = 0; i < count; i++) {
            var _ = Queues.take(kit, views);
        }
    }
}
