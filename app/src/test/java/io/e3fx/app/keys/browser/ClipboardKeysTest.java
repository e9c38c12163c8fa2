package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.tree.KeyNodes;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeRow;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.TreePath;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the drop targets of keys and files. */
@ExtendWith(FxExtension.class)
@Tag("extended")
class ClipboardKeysTest {

    private static final TreeLine DIRECTORY = line(TreeEntry.directory(TreePath.of("/d"), 1), TreeLine.State.CLOSED);
    private static final TreeLine KEY = line(TreeEntry.of(KeyNodes.key("/d/k", "v", 1)), TreeLine.State.LEAF);
    private static final TreeLine ROOT = line(TreeEntry.directory(TreePath.ROOT, 1), TreeLine.State.OPEN);

    @Test
    void dropGoesIntoHoveredDirectoryOrParentOfHoveredKey() {
        ClipboardKeys held = new ClipboardKeys(List.of(TreePath.of("/a"), TreePath.of("/b")), TreeDrops.Kind.MOVE);
        assertThat(held.target(DIRECTORY)).contains(TreePath.of("/d"));
        assertThat(held.target(KEY)).contains(TreePath.of("/d"));
        assertThat(held.target(new TreeLine(new TreeRow.Loading(TreePath.of("/d"), 0, 0), 1, TreeLine.State.LEAF)))
                .contains(TreePath.of("/d"));
    }

    @Test
    void rejectsDropOfDirectoryIntoItselfAndNoOpMove() {
        assertThat(new ClipboardKeys(List.of(TreePath.of("/d")), TreeDrops.Kind.COPY).target(KEY))
                .isEmpty();
        assertThat(new ClipboardKeys(List.of(TreePath.of("/a")), TreeDrops.Kind.MOVE).target(ROOT))
                .isEmpty();
        assertThat(new ClipboardKeys(List.of(TreePath.of("/a")), TreeDrops.Kind.COPY).target(ROOT))
                .contains(TreePath.ROOT);
        assertThat(new ClipboardKeys(List.of(TreePath.ROOT), TreeDrops.Kind.COPY).target(DIRECTORY))
                .isEmpty();
    }

    @Test
    void dropDeliversDraggedKeysOrFiles() {
        List<String> calls = new ArrayList<>();
        TreeDrops drops = new TreeDrops() {
            @Override
            public List<TreePath> selectedPaths() {
                return List.of();
            }

            @Override
            public void transfer(List<TreePath> keys, TreePath directory, Kind kind) {
                calls.add(kind + " " + keys + " " + directory);
            }

            @Override
            public void files(List<Path> files, TreePath directory) {
                calls.add("FILES " + files + " " + directory);
            }

            @Override
            public void prepareFiles(List<TreePath> keys) {}

            @Override
            public boolean isPreparingFiles() {
                return false;
            }

            @Override
            public List<Path> preparedFiles(List<TreePath> keys) {
                return List.of();
            }

            @Override
            public void writeFiles() {}

            @Override
            public void releaseFiles(boolean areUnused) {}
        };
        TreeDrag drag = new TreeDrag(null, drops, Scheduler.SYSTEM, _ -> KEY, _ -> {}, _ -> {});
        drag.setDragged(List.of(TreePath.of("/a")));
        assertThat(drag.drop(DIRECTORY, List.of(), TreeDrops.Kind.COPY)).isTrue();
        assertThat(drag.drop(KEY, List.of(new File("some.txt")), TreeDrops.Kind.COPY))
                .isTrue();
        assertThat(drag.drop(KEY, List.of(), TreeDrops.Kind.COPY)).isFalse();
        assertThat(calls).containsExactly("COPY [/a] /d", "FILES [some.txt] /d");
    }

    private static TreeLine line(TreeEntry entry, TreeLine.State state) {
        return new TreeLine(new TreeRow.Node(entry, Optional.empty()), 0, state);
    }
}
