package io.e3fx.client.kv;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdError;
import io.e3fx.client.RejectedException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.connect.ClusterClients;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import io.e3fx.testkit.Writes;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KeyAccessTest {
    private static final TreePath KEY = TreePath.of("/dir/key");
    private static final Bytes VALUE = Bytes.of("value");
    private static final Write CREATE = Write.create(KEY.key(), VALUE, Ttl.NONE);

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();

    @AutoClose
    private ClusterClient client;

    @ParameterizedTest
    @EnumSource
    void anyFailedGuardReturnsConflictContainingCurrentEntry(ApiVersion api) throws Exception {
        KeyAccess keys = connect(api, kit.options());
        Guard stale = Guard.modRevision(1000);
        assertThat(List.of(
                        new Write.Put(KEY.key(), VALUE, Ttl.NONE, Guard.PRESENT),
                        Write.delete(KEY.key()),
                        new Write.Delete(KEY.key(), Guard.NONE),
                        new Write.Delete(KEY.key(), stale),
                        KEY.deleteAll(),
                        new Write.SetTtl(KEY.key(), new Ttl.Seconds(60), Guard.NONE)))
                .map(keys::write)
                .containsOnly(new WriteOutcome.Conflict(KEY.key(), Optional.empty()));

        Stored current = Writes.applied(client, CREATE).node();

        assertThat(List.of(
                        CREATE,
                        new Write.Put(KEY.key(), VALUE, Ttl.NONE, stale),
                        new Write.Delete(
                                KEY.key(), new Guard.Matches(OptionalLong.empty(), Optional.of(Bytes.of("other")))),
                        new Write.SetTtl(KEY.key(), new Ttl.Seconds(60), stale)))
                .map(keys::write)
                .containsOnly(new WriteOutcome.Conflict(KEY.key(), Optional.of(current)));
    }

    @Test
    void failedV2GuardIsReportedAsRejectionIfCurrentEntryCannotBeRead() throws Exception {
        KeyAccess keys = connect(ApiVersion.V2, kit.options());
        Writes.applied(client, CREATE);
        cluster.traffic().refuseNext(SentRequest::isRead);

        assertThat(keys.save(KEY.key(), VALUE, Ttl.NONE, 1000)).isInstanceOf(WriteOutcome.Rejected.class);
    }

    @Test
    void v2RejectsGuardsThatItCannotExpress() {
        KeyAccess keys = connect(ApiVersion.V2, kit.options());
        Guard empty = new Guard.Matches(OptionalLong.empty(), Optional.of(Bytes.EMPTY));

        assertThat(List.<Write>of(
                        new Write.Put(KEY.key(), VALUE, Ttl.NONE, empty),
                        new Write.Delete(KEY.key(), empty),
                        new Write.SetTtl(KEY.key(), new Ttl.Seconds(60), empty),
                        new Write.Delete(KEY.key(), Guard.ABSENT),
                        KEY.deleteAll(OptionalLong.of(1))))
                .map(keys::write)
                .hasOnlyElementsOfType(WriteOutcome.Rejected.class);
        assertThat(cluster.traffic().takeRequests()).isEmpty();
    }

    @Test
    void earlierIdenticalV2WriteIsNotMistakenForLostWrite() throws Exception {
        KeyAccess keys = connect(ApiVersion.V2, kit.options());
        Writes.applied(client, CREATE);
        Writes.applied(client, Write.delete(KEY.key()));
        cluster.traffic().dropNextRequest(SentRequest::isWrite);

        assertThat(keys.write(CREATE)).isInstanceOf(WriteOutcome.Unknown.class);
    }

    @ParameterizedTest
    @EnumSource
    void readOnlyConnectionSendsNoWrite(ApiVersion api) {
        KeyAccess keys = connect(api, kit.options().withWriteRule(() -> false));

        assertThat(keys.write(CREATE))
                .isEqualTo(new WriteOutcome.Rejected(new RejectedException(EtcdError.readOnly())));
        assertThat(cluster.traffic().takeRequests()).noneMatch(SentRequest::isWrite);
    }

    private KeyAccess connect(ApiVersion api, ClientOptions options) {
        client = ClusterClients.open(api, cluster.endpoints(), options);
        return client.keys();
    }
}
