package io.e3fx.launcher.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Attempt;
import io.e3fx.client.UnavailableException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.members.EnteredAddresses;
import io.e3fx.client.members.MemberObserver;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.TwinCheck;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.TestMember;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.net.ConnectException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import javax.net.ssl.SSLHandshakeException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which members are listed while some reject the certificate and the others are down. */
class RejectedCertificateTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster(3);
    private final List<Attempt> failures = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"1, 3", "2, 0", "3, 0"})
    void listsTheMembersIfMostAreDown(int rejecting, int listed) {
        try (V3Client client = new V3Client(cluster.endpoints(), kit.options())) {
            MemberObserver observer = new MemberObserver(
                    new MemberPoller(withFailingList(client), kit.clock()),
                    new EnteredAddresses(cluster.endpoints(), Map.of()),
                    TwinCheck.of(client),
                    new FactsReader(kit.options(), Optional.empty()).forPolls(Duration.ofSeconds(1)));
            assertThat(poll(observer)).hasSize(3);

            cluster.members().forEach(TestMember::kill);
            for (int i = 0; i < 3; i++) {
                IOException cause = i < rejecting
                        ? new SSLHandshakeException("Received fatal alert: bad_certificate")
                        : new ConnectException();
                failures.add(Attempt.of(cluster.endpoints().get(i), cause));
            }

            assertThat(poll(observer)).hasSize(listed);
        }
    }

    /** The test kit has no TLS. */
    private ClusterClient withFailingList(ClusterClient client) {
        InvocationHandler handler = (_, method, arguments) -> {
            if (method.getName().equals("members") && !failures.isEmpty()) {
                throw new UnavailableException(failures, new ConnectException());
            }
            return method.invoke(client, arguments);
        };
        return (ClusterClient)
                Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ClusterClient.class}, handler);
    }

    private List<ObservedMember> poll(MemberObserver observer) {
        return kit.clock().call(() -> {
            try (ExecutorService threads = kit.clock().executor("poll")) {
                return observer.poll(threads, response -> response, _ -> {}).members();
            }
        });
    }
}
