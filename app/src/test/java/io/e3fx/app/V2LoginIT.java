package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.ClusterView;
import io.e3fx.app.session.LoggedRequest;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.WatchUpdate;
import io.e3fx.launcher.client.Accounts;
import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.v2.V2Client;
import java.nio.file.Path;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A password that the v2 API of the real etcd no longer accepts. */
@Timeout(120)
class V2LoginIT {

    private final BlockingQueue<WatchUpdate> updates = new LinkedBlockingQueue<>();
    private final BlockingQueue<ClusterView> views = new LinkedBlockingQueue<>();
    private final Queue<LoggedRequest> requests = new ConcurrentLinkedQueue<>();

    @Test
    void aRejectedPasswordIsTriedAgainOnlyOnRequest(@TempDir Path folder) throws Exception {
        assumeTrue(OneMember.isEtcdInstalled(), "the real etcd is not installed (Debian: etcd-server)");
        try (OneMember member = OneMember.ofEtcd(folder).awaitServing()) {
            List<Endpoint> endpoints = Endpoint.parseList(member.url());
            Credentials root = new Credentials("root", "r");
            try (V2Client admin =
                            new V2Client(endpoints, ClientOptions.defaults().withCredentials(root));
                    Session session = new Session(
                            ClusterAccess.of(endpoints).as(root, Accounts.UNKNOWN),
                            updates::add,
                            views::add,
                            requests::add)) {
                admin.auth().putUser("root", "r");
                admin.auth().putUser("other", "o");
                admin.auth().grantRoles("other", List.of("root"));
                admin.auth().enable();
                session.start();
                awaitUpdate(WatchUpdate.Live.class::isInstance);

                admin.auth().changePassword("root", "changed");
                awaitUpdate(
                        update -> update instanceof WatchUpdate.Stale(var problem, var _) && problem.mayNeedLogin());
                awaitPolls(2);
                requests.clear();
                awaitPolls(4);
                assertThat(requests)
                        .isNotEmpty()
                        .noneMatch(request -> request.toString().contains("/v2/keys"));
                assertThat(views.take().upCount()).isEqualTo(1);

                try (V2Client other = new V2Client(
                        endpoints, ClientOptions.defaults().withCredentials(new Credentials("other", "o")))) {
                    other.auth().changePassword("root", "r");
                }
                session.reconnect();
                awaitUpdate(WatchUpdate.Live.class::isInstance);
            }
        }
    }

    private void awaitUpdate(Predicate<WatchUpdate> isExpected) throws InterruptedException {
        WatchUpdate update;
        do {
            update = updates.take();
        } while (!isExpected.test(update));
    }

    private void awaitPolls(int count) throws InterruptedException {
        views.clear();
        for (int i = 0; i < count; i++) {
            var _ = views.take();
        }
    }
}
