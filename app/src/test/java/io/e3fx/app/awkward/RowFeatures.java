package io.e3fx.app.awkward;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.RowPreviews;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * The details that the tree loads for its visible rows, for {@link AwkwardClustersTest}. The thread that runs the
 * feature stands in for the FX thread.
 */
final class RowFeatures {

    private static final int VISIBLE_ROWS = 50;
    private static final Duration TICK = Duration.ofSeconds(1);

    /** A row whose details are still missing after this time counts as a reported failure. */
    private static final Duration PATIENCE = Duration.ofSeconds(20);

    private final Cell cell;
    private final BlockingQueue<Runnable> events = new LinkedBlockingQueue<>();
    private final KeyTreeViewModel tree;

    RowFeatures(Cell cell) {
        this.cell = cell;
        Background background = new Background(cell.clock().executor("rows"), new FxMailbox(cell.clock(), events::add));
        tree = new KeyTreeViewModel(
                TreePath.ROOT,
                Optional.empty(),
                new LiveReads(cell.session().keys(), background),
                EtcdException::toString);
    }

    void directoryCounts() {
        List<TreeEntry> rows = show(DirectoryNode.class::isInstance, "/app", "/app/dir");
        cell.read(() -> {
            tree.counts().setActive(true);
            await(rows, row -> tree.counts().of(row).isPresent());
            for (TreeEntry row : rows) {
                assertThat(tree.counts().of(row).orElseThrow().keys())
                        .as("the count of %s", row.key())
                        .isEqualTo(cell.readable(FlatKeys.name(row.key())).size());
            }
        });
    }

    void valuesAndTtls() {
        List<TreeEntry> rows = show(node -> !(node instanceof DirectoryNode), "/app/dir");
        Map<String, FlatKeys.Entry> stored = cell.keys("/app/dir");
        cell.read(() -> {
            await(rows, row -> {
                byte[] value = stored.get(FlatKeys.name(row.key())).value().getBytes(StandardCharsets.ISO_8859_1);
                TreeEntry shown = tree.previews().complete(row);
                return shown.valuePreview().equals(TreeEntry.valuePreview(Bytes.of(value))) && !shown.hasUnknownTtl();
            });
            for (TreeEntry row : rows) {
                long lease = stored.get(FlatKeys.name(row.key())).lease();
                TreeEntry shown = tree.previews().complete(row);
                assertThat(shown.lease()).as("the lease of %s", row.key()).isEqualTo(lease);
                assertThat(shown.expiration().isPresent()).isEqualTo(lease != 0);
            }
        });
    }

    /** Makes a screenful of the directories' children visible. */
    private List<TreeEntry> show(Predicate<KeyNode> isWanted, String... directories) {
        List<TreeEntry> rows = List.of(directories).stream()
                .flatMap(
                        directory -> cell
                                .clock()
                                .call(() -> ReadFeatures.children(cell.session().keys(), TreePath.of(directory)))
                                .stream())
                .filter(isWanted)
                .limit(VISIBLE_ROWS)
                .map(TreeEntry::of)
                .toList();
        assertThat(rows).isNotEmpty();
        var _ = tree.previews().add(new RowPreviews.Viewport(rows::stream, () -> {}));
        return rows;
    }

    /** Handles events and ticks until all rows are complete. */
    private void await(List<TreeEntry> rows, Predicate<TreeEntry> isComplete) throws InterruptedException {
        Instant deadline = cell.clock().instant().plus(PATIENCE);
        Instant nextTick = cell.clock().instant().plus(TICK);
        while (rows.stream().filter(isComplete).count() < rows.size()) {
            Instant now = cell.clock().instant();
            if (now.isAfter(deadline)) {
                throw new ReportedFailure("rows are incomplete after " + PATIENCE);
            } else if (now.isBefore(nextTick)) {
                cell.clock()
                        .await(
                                now.until(nextTick),
                                nanos -> Optional.ofNullable(events.poll(nanos, TimeUnit.NANOSECONDS)))
                        .ifPresent(Runnable::run);
            } else {
                tree.live().tick(now);
                nextTick = now.plus(TICK);
            }
        }
    }
}
