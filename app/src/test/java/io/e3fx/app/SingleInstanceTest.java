package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.e3fx.app.SingleInstance.Claim;
import io.e3fx.testkit.TestKit;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SingleInstanceTest {

    @AutoClose
    final TestKit kit = new TestKit();

    @TempDir
    Path home;

    private final List<List<Path>> opened = new CopyOnWriteArrayList<>();
    private Path settings;
    private SingleInstance instance;
    private FileChannel lock;
    private Thread server;

    @BeforeEach
    void startFirst() throws Exception {
        settings = home.resolve("我的 设置").resolve("long".repeat(30));
        instance = new SingleInstance(settings, kit.clock());
        lock = ((Claim.Acquired) instance.claim(List.of())).lock();
    }

    @AfterEach
    void quit() throws Exception {
        if (server != null) {
            server.interrupt();
            server.join();
        }
        lock.close();
    }

    @Test
    void forwardsEachLaunchOnceWithAbsolutePaths() throws Exception {
        Path relative = Path.of("..", "备份 100%#.db");
        Future<Claim> early = launch(relative, home);
        server = instance.serve(Runnable::run, opened::add);
        Future<Claim> late = launch();

        pass();

        assertThat(List.of(early.get(), late.get())).containsOnly(new Claim.Forwarded());
        assertThat(opened).containsExactlyInAnyOrder(List.of(relative.toAbsolutePath(), home), List.of());
    }

    @Test
    void oneWaitingLaunchReplacesAnAppThatQuits() throws Exception {
        server = instance.serve(Runnable::run, opened::add);
        server.interrupt();
        Future<Claim> one = launch(home);
        Future<Claim> other = launch(home);
        pass();

        lock.close();
        pass();

        assertThat(one.isDone()).isNotEqualTo(other.isDone());
        Future<Claim> waiting = one.isDone() ? other : one;
        lock = ((Claim.Acquired) (one.isDone() ? one : other).get()).lock();
        server = instance.serve(Runnable::run, opened::add);
        pass();
        assertThat(waiting.get()).isEqualTo(new Claim.Forwarded());
        assertThat(opened).containsExactly(List.of(home));
    }

    @Test
    void withdrawsTheRequestIfTheWindowHangs() throws Exception {
        List<Runnable> posted = new CopyOnWriteArrayList<>();
        server = instance.serve(posted::add, opened::add);
        Future<Claim> second = launch(home);

        kit.clock().advance(SingleInstance.MAX_WAIT);
        pass();

        assertThat(second.get()).isEqualTo(new Claim.Blocked());
        posted.removeFirst().run();
        pass();
        assertThat(posted).isEmpty();
    }

    @Test
    void startsIfTheFolderCannotBeCreated() throws Exception {
        Path file = Files.createFile(home.resolve("file"));

        assertThat(new SingleInstance(file, kit.clock()).claim(List.of())).isInstanceOf(Claim.Unlockable.class);
    }

    @Test
    void excludesOtherUsers() throws Exception {
        assumeTrue(home.getFileSystem().supportedFileAttributeViews().contains("posix"), "needs POSIX permissions");

        assertThat(Files.getPosixFilePermissions(settings.resolve("instance")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    private Future<Claim> launch(Path... files) {
        Future<Claim> claim = kit.clock().submit(() -> instance.claim(List.of(files)));
        kit.clock().settle();
        return claim;
    }

    private void pass() {
        kit.clock().advance(SingleInstance.POLL_INTERVAL.multipliedBy(3));
    }
}
