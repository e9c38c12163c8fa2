package io.e3fx.app.keys.browser;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.tree.KeyNodes;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeRow;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.Key;
import io.e3fx.client.transport.Scheduler;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Tests the drop targets of keys and files. */
@ExtendWith(FxExtension.class)
class ClipboardKeysTest {

    private static final TreeLine DIRECTORY = line(TreeEntry.directory(Key.of("/d"), 1), TreeLine.State.CLOSED);
    private static final TreeLine KEY = line(TreeEntry.of(KeyNodes.key("/d/k", "v", 1)), TreeLine.State.LEAF);
    private static final TreeLine ROOT = line(TreeEntry.directory(Key.ROOT, 1), TreeLine.State.OPEN);

    @Test
    void dropTargetsDirectoryOrParentOfKey() {
        ClipboardKeys held = new ClipboardKeys(List.of(Key.of("/a"), Key.of("/b")), TreeDrops.Kind.MOVE);
        assertThat(held.target(DIRECTORY)).contains(Key.of("/d"));
        assertThat(held.target(KEY)).contains(Key.of("/d"));
        assertThat(held.target(new TreeLine(new TreeRow.Loading(Key.of("/d"), 0, 0), 1, TreeLine.State.LEAF)))
                .contains(Key.of("/d"));
    }

    @Test
    void rejectsDropIntoItselfOrCurrentParent() {
        assertThat(new ClipboardKeys(List.of(Key.of("/d")), TreeDrops.Kind.COPY).target(KEY))
                .isEmpty();
        assertThat(new ClipboardKeys(List.of(Key.of("/a")), TreeDrops.Kind.MOVE).target(ROOT))
                .isEmpty();
        assertThat(new ClipboardKeys(List.of(Key.of("/a")), TreeDrops.Kind.COPY).target(ROOT))
                .contains(Key.ROOT);
        assertThat(new ClipboardKeys(List.of(Key.ROOT), TreeDrops.Kind.COPY).target(DIRECTORY))
                .isEmpty();
    }

    @Test
    void dropDeliversDraggedKeysOrFiles() {
        List<String> calls = new ArrayList<>();
        TreeDrops drops = new TreeDrops() {
            @Override
            public void transfer(List<Key> keys, Key directory, Kind kind) {
                calls.add(kind + " " + keys + " " + directory);
            }

            @Override
            public void files(List<Path> files, Key directory) {
                calls.add("FILES " + files + " " + directory);
            }

            @Override
            public void prepareFiles(List<Key> keys) {}

            @Override
            public boolean isPreparingFiles() {
                return false;
            }

            @Override
            public List<Path> preparedFiles(List<Key> keys) {
                return List.of();
            }

            @Override
            public void writeFiles() {}

            @Override
            public void releaseFiles(boolean areUnused) {}
        };
        TreeDrag drag = new TreeDrag(null, drops, Scheduler.SYSTEM, _ -> KEY, _ -> {}, _ -> {});
        drag.setDragged(List.of(Key.of("/a")));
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
