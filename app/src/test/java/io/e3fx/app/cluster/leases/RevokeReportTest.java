package io.e3fx.app.cluster.leases;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.Revocation;
import io.e3fx.app.session.Revocation.State;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.changes.ChangeResult.Outcome;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.client.lease.Lease;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.WrittenKeys;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RevokeReportTest {

    @Test
    void namesOnlyTheKeysAndRevisionsOfRevokedLeases() {
        ChangeResult result = result(
                ended(1, State.REVOKED, 10), ended(2, State.REVOKED, 12, "/pay/a"), ended(3, State.KEPT, 0, "/shop/b"));

        assertThat(result.outcome()).isEqualTo(Outcome.PARTIAL);
        assertThat(result.subject())
                .contains("Not revoked: 0000000000000003. Revoked: 0000000000000001, 0000000000000002");
        assertThat(result.keys())
                .isEqualTo(WrittenKeys.of(List.of(KeyWrite.of(Key.of("/pay/a"), EventType.DELETE, 12))));
    }

    @Test
    void givesNoRevisionAfterALostResponse() {
        ChangeResult result = result(ended(1, State.REVOKED, 0, "/a"), ended(2, State.REVOKED, 12, "/b"));

        assertThat(result.keyCount()).isEqualTo(2);
        assertThat(result.keys().firstRevision()).isEmpty();
    }

    @Test
    void claimsNoDirectoryForUnlistedKeys() {
        Lease large = new Lease(1, Duration.ofHours(1), 5000, List.of(Key.of("/pay/a")));
        ChangeResult result = result(new Revocation(large, State.REVOKED, 5, Optional.empty()));

        assertThat(result.keyCount()).isEqualTo(5000);
        assertThat(result.keys().prefix()).isEqualTo(Bytes.EMPTY);
    }

    @Test
    void everyGroupOfManyLeasesFitsIntoTheLine() {
        List<State> states = List.of(State.REVOKED, State.KEPT, State.UNKNOWN, State.GONE);
        ChangeResult result = result(LongStream.range(0, 4000)
                .mapToObj(id -> ended(id, states.get((int) id % 4), 1))
                .toArray(Revocation[]::new));

        assertThat(result.outcome()).isEqualTo(Outcome.UNKNOWN);
        assertThat(result.subject().orElseThrow())
                .hasSizeLessThan(400)
                .startsWith("Possibly revoked")
                .endsWith("and 997 more");
    }

    private static Revocation ended(long id, State state, long revision, String... keys) {
        Lease lease = new Lease(
                id,
                Duration.ofHours(1),
                keys.length,
                Stream.of(keys).map(Key::of).toList());
        return new Revocation(lease, state, revision, Optional.empty());
    }

    private static ChangeResult result(Revocation... revocations) {
        return new RevokeReport(List.of(revocations), Texts.load()).result();
    }
}
