package io.e3fx.app.session.members;

import static io.e3fx.testkit.ExternalProgram.ETCD;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.OneMember;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.Key;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.Needs;
import io.e3fx.testkit.Writes;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
@Timeout(120)
@Needs(ETCD)
class WatchLoopIT {

    private final BlockingQueue<WatchUpdate> updates = new LinkedBlockingQueue<>();

    @Test
    void watchIsNotReportedLiveWhileItLagsBehindAMember(@TempDir Path folder) throws Exception {
        try (OneMember member = OneMember.ofEtcdWithoutV2(folder).awaitReady();
                V3Client client = new V3Client(Endpoint.parseList(member.url()), ClientOptions.defaults());
                WatchLoop watch = new WatchLoop(
                        client,
                        TreePath.ROOT,
                        new ClusterIdentity("/", Scheduler.SYSTEM, Optional.empty(), new PasswordGuard.Sightings()),
                        updates::add,
                        Scheduler.SYSTEM)) {
            Thread.startVirtualThread(watch);
            assertThat(updates.take()).isInstanceOf(WatchUpdate.Reload.class);
            assertThat(updates.take()).isInstanceOf(WatchUpdate.Live.class);
            put(client);

            watch.polled(3);
            assertThat(updates).as("the event may be in flight").isEmpty();
            watch.polled(3);
            assertThat(updates.take()).isInstanceOf(WatchUpdate.CatchingUp.class);

            put(client);
            watch.polled(3);
            assertThat(updates.take()).isEqualTo(new WatchUpdate.Live(Endpoint.parse(member.url()), 3));
        }
    }

    private void put(V3Client client) throws Exception {
        Writes.applied(client, Write.put(Key.of("k"), Bytes.of("v"), Ttl.NONE));
        assertThat(updates.take()).isInstanceOf(WatchUpdate.Changed.class);
    }
}
