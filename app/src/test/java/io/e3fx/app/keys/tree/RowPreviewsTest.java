package io.e3fx.app.keys.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.session.history.UnsupportedKeys;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.LeaseTime;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.VirtualScheduler;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the requests that are sent for visible rows. */
class RowPreviewsTest {

    private static final int SCREEN = 40;
    private static final long LISTED = 5;
    private static final long TTL_SECONDS = 60;

    private final List<List<TreePath>> valueRequests = new ArrayList<>();
    private final List<Long> ttlRequests = new ArrayList<>();
    private final Queue<Runnable> responses = new ArrayDeque<>();
    private final Queue<Runnable> paused = new ArrayDeque<>();
    private final List<TreePath> directories = new ArrayList<>();

    @AutoClose
    private final VirtualScheduler clock = new VirtualScheduler();

    private final RowPreviews previews = new RowPreviews(
            new LiveReads(new Cluster(), new Background(responses::add, new FxMailbox(clock, Runnable::run))),
            paused::add,
            entry -> directories.add(entry.key()));
    private Function<TreePath, KeyRow> stored = key -> node(key, Optional.of("of " + key), LISTED, 0);
    private List<TreeEntry> rows = List.of();
    private boolean isDown;

    @BeforeEach
    void addViewport() {
        previews.add(new RowPreviews.Viewport(() -> rows.stream(), this::shown));
    }

    @Test
    void loadsPreviewsInBatchesAndReadsEachLeaseOnce() {
        show(listed(0, i -> i % 3));
        settle();
        assertThat(shown()).allMatch(row -> row.valuePreview().equals("of " + row.key()));
        assertThat(shown()).allMatch(row -> row.expiration().isPresent() == (row.lease() != 0));
        tick();
        show(listed(0, i -> i % 3));
        settle();
        assertThat(valueRequests).extracting(List::size).containsExactly(16, 16, 8);
        assertThat(ttlRequests).containsExactly(1L, 2L);
    }

    @Test
    void rowsThatScrollByAreNotLoaded() {
        show(listed(0, _ -> 0));
        paused.remove().run();
        for (int first = 100; first <= 1_000_000; first *= 10) {
            show(listed(first, _ -> 0));
        }
        assertThat(responses).as("requests in flight").hasSize(1);
        assertThat(paused).hasSize(1);
        settle();
        assertThat(valueRequests.subList(1, valueRequests.size()).stream().flatMap(List::stream))
                .containsExactlyElementsOf(rows.stream().map(TreeEntry::key).toList());
    }

    @Test
    void largeValuesAreReadOneAtATime() {
        String large = "x".repeat(1_500_000);
        stored = key -> node(key, Optional.of(large), LISTED, 0);
        show(listed(0, _ -> 0).subList(0, RowPreviews.MAX_KEYS_PER_REQUEST + 2));
        settle();
        assertThat(valueRequests).extracting(List::size).containsExactly(RowPreviews.MAX_KEYS_PER_REQUEST, 1, 1);
    }

    @Test
    void latePreviewDoesNotReplaceNewerValueFromWatch() {
        TreePath key = TreePath.of("/0");
        show(listed(0, _ -> 0).subList(0, 1));
        paused.remove().run();
        show(List.of(TreeEntry.of(node(key, Optional.of("new"), LISTED + 1, 0))));
        settle();
        assertThat(shown()).extracting(TreeEntry::valuePreview).containsExactly("new");
        show(List.of(TreeEntry.of(node(key, Optional.empty(), LISTED + 1, 0))));
        settle();
        assertThat(shown())
                .as("the value of another revision")
                .extracting(TreeEntry::valuePreview)
                .containsExactly("");
        assertThat(valueRequests).hasSize(2);
    }

    @Test
    void skipsLeasesThatAreReplacedBeforeTheyAreRead() {
        for (int put = 1; put <= 100; put++) {
            show(List.of(TreeEntry.of(node(TreePath.of("/a"), Optional.of("v"), put, put))));
        }
        settle();
        assertThat(valueRequests).isEmpty();
        assertThat(ttlRequests).containsExactly(100L);
        assertThat(shown().getFirst().expiration()).isPresent();
    }

    @Test
    void rereadsTtlOfRenewedLeaseOnlyWhileRowIsVisible() {
        show(listed(0, _ -> 7));
        settle();
        for (int i = 0; i < 3; i++) {
            tick();
        }
        assertThat(shown()).allMatch(row -> row.timeLeft().orElseThrow().isRenewed());
        show(List.of());
        clock.advance(Duration.ofSeconds(TTL_SECONDS));
        tick();
        assertThat(ttlRequests).containsExactly(7L, 7L);
    }

    @Test
    void retriesFailedRequestsAfterDelay() {
        isDown = true;
        show(listed(0, _ -> 7));
        settle();
        tick();
        assertThat(valueRequests).hasSize(1);
        assertThat(ttlRequests).hasSize(1);
        isDown = false;
        for (int i = 0; i < 4; i++) {
            tick();
        }
        assertThat(shown()).noneMatch(row -> row.valuePreview().isEmpty() || row.hasUnknownTtl());
    }

    @Test
    void refreshReplacesPendingRead() {
        show(listed(0, _ -> 0).subList(0, 1));
        paused.remove().run();
        previews.invalidateAll();
        responses.remove().run();
        assertThat(valueRequests).isEmpty();
        settle();
        assertThat(valueRequests).hasSize(1);
    }

    @Test
    void treatsKeyAsDirectoryIfItsValueIsTheDirectoryMarker() {
        stored = key -> node(key, Optional.of(KeyEntry.MARKER.text()), LISTED, 0);
        show(listed(0, _ -> 0).subList(0, 1));
        paused.remove().run();
        responses.remove().run();
        assertThat(directories).contains(TreePath.of("/0"));
    }

    /** A view reports its rows as they were completed. */
    @Test
    void reportsCachedMarkerWhenItIsListedAgain() {
        stored = key -> node(key, Optional.of(KeyEntry.MARKER.text()), LISTED, 0);
        List<TreeEntry> listing = listed(0, _ -> 0).subList(0, 1);
        show(listing);
        paused.remove().run();
        responses.remove().run();
        directories.clear();

        rows = List.of(previews.complete(listing.getFirst()));
        previews.tick();

        assertThat(directories).containsExactly(TreePath.of("/0"));
    }

    /** etcd 3.7 omits the lease from a keys-only range. */
    @Test
    void loadsLeaseIdWithPreviewIfListingOmitsLease() {
        stored = key -> node(key, Optional.of("v"), LISTED, 7);
        show(listed(0, _ -> 0).subList(0, 1));
        settle();
        assertThat(shown().getFirst().lease()).isEqualTo(7);
        assertThat(shown().getFirst().expiration()).contains(clock.instant().plusSeconds(TTL_SECONDS));
    }

    private static List<TreeEntry> listed(int first, IntToLongFunction lease) {
        return IntStream.range(first, first + SCREEN)
                .mapToObj(i -> TreeEntry.of(node(TreePath.of("/" + i), Optional.empty(), LISTED, lease.applyAsLong(i))))
                .toList();
    }

    private static KeyRow node(TreePath key, Optional<String> value, long revision, long lease) {
        return new KeyRow(
                key,
                new KeyEntry(
                        key.key(), value.map(Bytes::of), Optional.empty(), Optional.empty(), revision, 1, lease, 1));
    }

    private void show(List<TreeEntry> entries) {
        rows = entries;
        shown();
    }

    private List<TreeEntry> shown() {
        return rows.stream().map(previews::complete).toList();
    }

    private void tick() {
        clock.advance(Duration.ofSeconds(1));
        previews.tick();
        settle();
    }

    private void settle() {
        while (!responses.isEmpty() || !paused.isEmpty()) {
            (responses.isEmpty() ? paused : responses).remove().run();
        }
    }

    private final class Cluster extends UnsupportedKeys {
        @Override
        public List<KeyEntry> readAll(List<Key> keys) throws EtcdException {
            List<TreePath> paths = keys.stream().map(this::locate).toList();
            valueRequests.add(paths);
            return result(paths.stream().map(stored).map(KeyRow::entry).toList());
        }

        @Override
        public Map<Long, LeaseTime> leaseTimes(List<Long> leases) throws EtcdException {
            ttlRequests.addAll(leases);
            Duration ttl = Duration.ofSeconds(TTL_SECONDS);
            LeaseTime time = new LeaseTime(ttl, ttl, clock.instant(), clock.instant(), 1);
            return result(leases.stream().collect(Collectors.toMap(lease -> lease, _ -> time)));
        }

        private <T> T result(T value) throws EtcdException {
            if (isDown) {
                throw new ClientException(Reason.UNREACHABLE, "down");
            }
            return value;
        }
    }
}
