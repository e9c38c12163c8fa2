package io.e3fx.app.session.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.kv.KeyEntry;
import org.junit.jupiter.api.Test;

class RecentVersionsTest {

    private final FakeVersions past = new FakeVersions(0);

    @Test
    void loadsLongHistoryWithFiveReads() throws InterruptedException {
        RecentVersions recent = RecentVersions.of(past.version("/a", 1000)).complete(past);
        assertThat(recent.versions())
                .extracting(KeyEntry::version)
                .containsExactly(1000L, 999L, 998L, 997L, 996L, 995L);
        assertThat(recent.end()).isEqualTo(RecentVersions.End.LIMIT);
        assertThat(past.reads()).hasSize(5);
    }

    @Test
    void readsNothingIfEveryVersionWasAlreadyObserved() throws InterruptedException {
        RecentVersions recent = RecentVersions.of(past.version("/a", 1))
                .withCurrent(past.version("/a", 2))
                .complete(past);
        assertThat(recent.versions()).extracting(KeyEntry::version).containsExactly(2L, 1L);
        assertThat(recent.end()).isEqualTo(RecentVersions.End.CREATED);
        assertThat(past.reads()).isEmpty();
    }

    @Test
    void discardsKnownVersionsIfVersionWasMissedOrKeyDiffers() {
        RecentVersions first = RecentVersions.of(past.version("/a", 1));
        assertThat(first.withCurrent(past.version("/a", 3))).isEqualTo(RecentVersions.of(past.version("/a", 3)));
        assertThat(first.withCurrent(past.version("/b", 2))).isEqualTo(RecentVersions.of(past.version("/b", 2)));
    }

    @Test
    void stopsAtCompactedRevision() throws InterruptedException {
        past.compact(25);
        RecentVersions recent = RecentVersions.of(past.version("/a", 3)).complete(past);
        assertThat(recent.versions()).extracting(KeyEntry::version).containsExactly(3L, 2L);
        assertThat(recent.end()).isEqualTo(RecentVersions.End.COMPACTED);
    }

    @Test
    void readsFewerVersionsIfValuesAreLarge() throws InterruptedException {
        FakeVersions large = new FakeVersions(600_000);
        assertThat(RecentVersions.of(large.version("/a", 9)).complete(large).end())
                .isEqualTo(RecentVersions.End.LIMIT);
        assertThat(large.reads()).hasSize(1);
    }
}
