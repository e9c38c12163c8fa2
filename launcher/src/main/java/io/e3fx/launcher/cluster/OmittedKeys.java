package io.e3fx.launcher.cluster;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.EtcdException;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Warns that a backup of the v3 keyspace lacks a local cluster's v2 keys. Methods block. */
public final class OmittedKeys {

    private static final ClientLimits LIMITS =
            ClientLimits.defaults().withTimeouts(Duration.ofSeconds(1), Duration.ofSeconds(2));

    private OmittedKeys() {}

    /** Returns the warning if an address is that of a running local member, whose cluster has or may have v2 keys. */
    public static Optional<String> warning(Map<String, String> environment, List<Endpoint> addresses)
            throws InterruptedException {
        List<KnownCluster> clusters;
        try {
            clusters = ClusterHome.of(environment, OperatingSystem.current(), Path.of(System.getProperty("user.home")))
                    .clusters();
        } catch (IOException | InvalidPathException _) {
            return Optional.empty();
        }
        for (KnownCluster cluster : clusters) {
            Optional<MemberLayout> member = memberAt(cluster, addresses);
            if (member.isPresent() && mayHaveV2Keys(member.get())) {
                return Optional.of("v2 keys are not included; to save both keyspaces, run 'e3fx save FILE "
                        + cluster.name() + "'");
            }
        }
        return Optional.empty();
    }

    private static Optional<MemberLayout> memberAt(KnownCluster cluster, List<Endpoint> addresses) {
        try {
            return cluster.readStatus().members().stream()
                    .filter(observed -> observed.state() instanceof ProcessState.Up)
                    .map(ClusterStatus.ObservedMember::member)
                    .filter(member -> addresses.stream().anyMatch(address -> isAt(member, address)))
                    .findFirst();
        } catch (ClusterException _) {
            return Optional.empty();
        }
    }

    private static boolean isAt(MemberLayout member, Endpoint address) {
        URI url = URI.create(address.toString());
        return url.getPort() == member.ports().clientPort()
                && Arrays.asList(
                                "127.0.0.1",
                                "localhost",
                                member.advertisedClientUrl().getHost())
                        .contains(url.getHost());
    }

    private static boolean mayHaveV2Keys(MemberLayout member) throws InterruptedException {
        try (V2Client client = new V2Client(
                List.of(member.endpoint()),
                member.access().options().withLimits(member.access().withHandshakeTimeout(LIMITS)))) {
            return client.count(KeyRange.ALL).value().keys() > 0;
        } catch (UnexpectedReplyException e) {
            return e.httpStatus() != HttpURLConnection.HTTP_NOT_FOUND;
        } catch (EtcdException | IOException _) {
            return true;
        }
    }
}
