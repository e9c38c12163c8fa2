package io.e3fx.app.diagnostics;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.page.WindowHost;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.FileManager;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.scene.Node;

/** Shows the latest unexpected error in a banner, opens the manual and the log, and copies diagnostics. Confined to the FX thread. */
public final class Diagnostics {

    public static final AppCommand MANUAL = new AppCommand("manual", Icon.BOOK, AppCommand.Place.WINDOW, Needs.NOTHING);
    public static final AppCommand WHATS_NEW = new AppCommand("whatsNew", AppCommand.Place.WINDOW, Needs.NOTHING);
    public static final AppCommand OPEN_LOG = new AppCommand("openLog", AppCommand.Place.WINDOW, Needs.NOTHING);
    public static final AppCommand COPY =
            new AppCommand("copyDiagnostics", Icon.COPY, AppCommand.Place.WINDOW, Needs.NOTHING);

    private static final String MANUAL_FOLDER = "app/manual";

    private final AppLog log;
    private final WindowHost host;
    private final Supplier<List<ShownCluster>> clusters;
    private final PageContext context;
    private final Texts texts;
    private final Banner banner = new Banner();

    public Diagnostics(AppLog log, WindowHost host, Supplier<List<ShownCluster>> clusters, PageContext context) {
        this.log = log;
        this.host = host;
        this.clusters = clusters;
        this.context = context;
        this.texts = context.texts();
        banner.setId("internal-error");
        log.writeWarningsOn(context.background()::execute);
        log.onError(type -> context.background().mailbox().post(() -> show(type)));
    }

    /** The banner, which is hidden until an error occurs. */
    public Node banner() {
        return banner;
    }

    private void show(Class<?> type) {
        banner.display(
                Banner.Tone.DANGER,
                texts.get("diagnostics.error.title", type.getSimpleName()),
                texts.get("diagnostics.error.sentence"),
                Nodes.button(texts.get(OPEN_LOG.textKey()), this::openLog),
                Nodes.button(texts.get(COPY.textKey()), this::copy),
                Nodes.button(texts.get("notice.close"), banner::hide));
    }

    /** Opens the log in the system's viewer, or says where it is. */
    public void openLog() {
        context.background().run(log::flush, isWritten -> {
            if (isWritten) {
                view(log.file(), "diagnostics.notOpened");
            } else {
                host.warn(texts.get("diagnostics.notWritten", log.file()));
            }
        });
    }

    /** Opens the manual in the browser, or says where it is. */
    public void openManual() {
        openPage("README.html");
    }

    /** Opens the manual's changelog in the same way. */
    public void openChangelog() {
        openPage("docs/CHANGELOG.html");
    }

    private void openPage(String name) {
        context.background()
                .run(
                        () -> findPage(name),
                        page -> page.ifPresentOrElse(
                                found -> view(found, "manual.notOpened"),
                                () -> host.warn(texts.get("manual.missing"))));
    }

    /** Empty if the app runs from its classes, as in an IDE. */
    private static Optional<Path> findPage(String name) {
        try {
            return Optional.of(NodeRuntime.find()
                            .nodeLib()
                            .resolveSibling(MANUAL_FOLDER)
                            .resolve(name))
                    .filter(Files::exists);
        } catch (ClusterException _) {
            return Optional.empty();
        }
    }

    private void view(Path file, String failureKey) {
        Runnable showPath = () -> host.warn(
                texts.get(failureKey, file),
                texts.get("diagnostics.copyPath"),
                () -> host.copy(file.toString(), texts.get("diagnostics.path")));
        try {
            // xdg-open may run until the viewer is closed. Explorer's exit status is 1 even on success.
            var _ = FileManager.open(file).onExit().thenAccept(opener -> {
                if (opener.exitValue() != 0 && !OperatingSystem.current().isWindows()) {
                    context.background().mailbox().post(showPath);
                }
            });
        } catch (IOException _) {
            showPath.run();
        }
    }

    /** Copies a text for a bug report. It names no address, user, key or file. */
    public void copy() {
        Runtime runtime = Runtime.getRuntime();
        String head = "%s\njavafx=%s locale=%s cpus=%s heapUsedMiB=%s heapMaxMiB=%s\n%s\n"
                .formatted(
                        AppLog.platform(),
                        System.getProperty("javafx.runtime.version"),
                        Locale.getDefault().toLanguageTag(),
                        runtime.availableProcessors(),
                        (runtime.totalMemory() - runtime.freeMemory()) >> 20,
                        runtime.maxMemory() >> 20,
                        clusters.get().stream().map(Diagnostics::describe).collect(Collectors.joining()));
        context.background().run(log::recent, recent -> host.copy(head + recent, texts.get("diagnostics.name")));
    }

    private static String describe(ShownCluster cluster) {
        ConnectionSettings access = cluster.session().access();
        var status = cluster.statusProperty().get();
        return "connection api=%s state=%s failure=%s addresses=%s tls=%s login=%s tunnel=%s\n"
                .formatted(
                        access.api(),
                        status.state(),
                        status.failure().map(failure -> failure.reason().name()).orElse("none"),
                        access.endpoints().size(),
                        access.tls().isPresent(),
                        access.credentials().isPresent(),
                        access.via().isPresent());
    }
}
