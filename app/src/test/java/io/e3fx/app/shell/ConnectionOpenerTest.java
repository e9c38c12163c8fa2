package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.FormText;
import io.e3fx.app.connect.MemoryKeychain;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.shell.settings.ClusterPins;
import io.e3fx.app.ssh.TunnelFailure;
import io.e3fx.app.ssh.Tunnels;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.PromptQueue;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.keyspace.run.JournalFolder;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Scene;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;
import org.testfx.util.WaitForAsyncUtils;

/** Reopens a tab through an ssh that only asks for a password. */
@ExtendWith(FxExtension.class)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
class ConnectionOpenerTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    @TempDir
    Path folder;

    @AutoClose
    private final TestKit kit = new TestKit();

    private final ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor();
    private final CountDownLatch asked = new CountDownLatch(1);
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private final CompletableFuture<Optional<TunnelFailure>> seenByTab = new CompletableFuture<>();

    @AutoClose
    private final Tunnels tunnels = new Tunnels(List.of("sh", "-c", "\"$SSH_ASKPASS\" Password:", "ssh"), _ -> {
        asked.countDown();
        cancelled.await();
        return Optional.empty();
    });

    private Stage stage;
    private PromptQueue prompts;
    private ConnectionOpener opener;

    @Start
    void start(Stage shared) {
        stage = new Stage();
        stage.setScene(new Scene(new StackPane(), 600, 400));
        stage.show();
        Texts texts = Texts.load();
        Background background = new Background(executor, FxExtension.mailbox(kit.clock()));
        PageContext context = new PageContext(
                background,
                texts,
                new FailureMessages(texts),
                kit.environment(),
                new JournalFolder(folder),
                new ChangeLogs(folder, Runnable::run),
                new ValueChoices());
        prompts = new PromptQueue(stage, background.mailbox());
        opener = new ConnectionOpener(
                new WindowMessages(stage, new Toasts(kit.clock(), texts), texts),
                context,
                prompts,
                tunnels,
                new MemoryKeychain().passwords(),
                new SimpleObjectProperty<>(List.of()),
                () -> ClusterPins.NONE,
                _ -> {},
                (_, _) -> {
                    throw new AssertionError("no dialog is expected");
                });
    }

    @AfterEach
    void tearDown(FxRobot robot) {
        robot.interact(() -> {
            opener.cancelAll();
            prompts.close();
            stage.hide();
        });
        executor.shutdownNow();
    }

    @Test
    void signInWaitsForSshAndPassesItsFailureToTheTab(FxRobot robot) throws Exception {
        Connection connection = Connection.of(ConnectForm.of(kit.cluster().url(), '/')
                .with(FormText.SSH, "bastion")
                .with(FormText.USER, "ann"));
        robot.interact(() -> opener.reopen(List.of(new ConnectionOpener.Request(
                connection, () -> true, access -> access, (found, _, _) -> openTab(found)))));
        WaitForAsyncUtils.waitFor(
                TIMEOUT.toSeconds(),
                TimeUnit.SECONDS,
                () -> robot.lookup("#ask-password").tryQuery().isPresent());
        robot.clickOn("#ask-password").write("secret").clickOn("#dialog-action");
        assertThat(asked.await(TIMEOUT.toSeconds(), TimeUnit.SECONDS)).isTrue();

        kit.clock().advance(Duration.ofMinutes(1));
        FxExtension.flush();
        assertThat(seenByTab).isNotDone();
        cancelled.countDown();

        assertThat(seenByTab.get(TIMEOUT.toSeconds(), TimeUnit.SECONDS).map(TunnelFailure::kind))
                .contains(TunnelFailure.Kind.CANCELLED);
    }

    /** A tunnel that has stopped meanwhile has forgotten its failure, and this hold would start ssh again. */
    private void openTab(ConnectionSettings access) {
        try (var _ = access.hold()) {
            seenByTab.complete(access.via().orElseThrow().failure());
        }
    }
}
