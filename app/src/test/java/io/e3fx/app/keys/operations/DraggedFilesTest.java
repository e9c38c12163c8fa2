package io.e3fx.app.keys.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class DraggedFilesTest {
    private static final List<TreePath> DRAGGED = List.of(TreePath.of("/secret"));

    @AutoClose
    private final TestKit kit = new TestKit();

    private final List<IOException> failures = new ArrayList<>();

    @TempDir
    Path temporary;

    private DraggedFiles files;
    private Path file;

    @BeforeEach
    void beginDrag() {
        KitKeys keys = new KitKeys(kit, ApiVersion.V3);
        keys.put("/secret", "password");
        files = new DraggedFiles(
                keys,
                new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run)),
                temporary,
                failures::add);
        files.prepare(DRAGGED);
        file = files.paths(DRAGGED).getFirst();
    }

    @Test
    void dragInsideTheWindowWritesNothing() {
        assertThat(temporary).isEmptyDirectory();
        files.release(true);
        files.write();
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs POSIX file permissions")
    void draggedFileIsReadableOnlyByOwnerAndIsDeletedOnClose() throws Exception {
        files.write();
        files.release(false);
        assertThat(file).hasContent("password");
        assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        files.close();
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void deletesFilesWhenDragReturnsToWindow() {
        files.write();
        files.release(true);
        assertThat(temporary).isEmptyDirectory();
    }

    @Test
    void reportsFilesThatCannotBeWritten() throws Exception {
        Files.createFile(file.getParent());
        files.write();
        assertThat(failures).hasSize(1);
    }
}
