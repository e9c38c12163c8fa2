package io.e3fx.app;

import com.sun.javafx.tk.Toolkit;
import io.e3fx.app.shell.MainWindow;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.ApiVersion;
import io.e3fx.launcher.cluster.logs.NodeLog;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.testkit.ExternalProgram;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.testfx.api.FxRobot;
import org.testfx.util.WaitForAsyncUtils;

/** Drives a window that runs in real time against real processes, so it must poll. Prefer {@link KitDriver}. */
public final class ProcessDriver extends Driver {

    public static final Duration START = Duration.ofSeconds(60);

    private final ToastLog toasts = FxExtension.onFx(ToastLog::new);
    private final HttpClient http = HttpClient.newHttpClient();
    private final MainWindow host;

    public ProcessDriver(FxRobot robot, Wiring wiring) {
        super(robot, wiring);
        host = wiring.window();
    }

    @Override
    public void require(String what, Callable<Boolean> condition) {
        await(what, condition);
    }

    /** Finds and clicks the control in one FX event, because the app may move, disable or replace it at any time. */
    @Override
    public void click(String query) {
        if (!FxExtension.IS_HEADLESS) {
            super.click(query);
            return;
        }
        await(query + " can be clicked", () -> {
            Toolkit.getToolkit().firePulse();
            scrollTo(query);
            return usable(query)
                    .filter(((FxExtension) robot())::clickUnlessCovered)
                    .isPresent();
        });
    }

    /** Waits until the condition holds on the FX thread. */
    public void await(String what, Callable<Boolean> condition) {
        await(what, DEADLINE, condition);
    }

    public void await(String what, Duration deadline, Callable<Boolean> condition) {
        try {
            WaitForAsyncUtils.waitFor(deadline.toMillis(), TimeUnit.MILLISECONDS, () -> FxExtension.onFx(condition));
        } catch (TimeoutException e) {
            throw timeout(what, e);
        }
        FxExtension.flush();
    }

    /** Polls a condition on the test's thread. Use it for conditions that block, such as requests to the cluster. */
    public void awaitCluster(String what, Callable<Boolean> condition) {
        try {
            WaitForAsyncUtils.waitFor(DEADLINE.toMillis(), TimeUnit.MILLISECONDS, condition);
        } catch (TimeoutException e) {
            throw timeout(what, e);
        }
    }

    /** Includes the end of the local members' logs, which are deleted with the test's directory. */
    private AssertionError timeout(String what, TimeoutException cause) {
        StringBuilder message = new StringBuilder("not in time: " + what + "; the window shows " + texts());
        for (MemberLayout member : host.localMembers()) {
            message.append("; %s logged %s".formatted(member.name(), new NodeLog(member.logFile()).lastLines()));
        }
        return new AssertionError(message.toString(), cause);
    }

    /** Waits until the tab no longer shows the progress of a start. */
    public void awaitRestart() {
        await("the start has ended", START, () -> hasWorkspace() && !workspace().isCovered());
    }

    @Override
    public void requireLive(ApiVersion api) {
        await(api + " is live", START, () -> isLive(api));
    }

    /** Whether a toast has contained this text since this driver was created. */
    public boolean showsToast(String text) {
        return toasts.contains(text);
    }

    /** Runs the real curl and returns its output. */
    public static String curl(String... arguments) {
        List<String> command = new ArrayList<>(List.of(ExternalProgram.CURL.path(), "-s", "-S", "-L"));
        command.addAll(List.of(arguments));
        try {
            Process process =
                    new ProcessBuilder(command).redirectErrorStream(true).start();
            String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            process.waitFor();
            return printed;
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public String get(String url) {
        return send(HttpRequest.newBuilder(URI.create(url)).build());
    }

    public String post(String url, String json) {
        return send(HttpRequest.newBuilder(URI.create(url))
                .POST(HttpRequest.BodyPublishers.ofString(json))
                .build());
    }

    public String put(String url, String value) {
        return send(HttpRequest.newBuilder(URI.create(url))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .PUT(HttpRequest.BodyPublishers.ofString(
                        "value=" + java.net.URLEncoder.encode(value, StandardCharsets.UTF_8)))
                .build());
    }

    private String send(HttpRequest request) {
        try {
            return http.send(request, HttpResponse.BodyHandlers.ofString()).body();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() throws InterruptedException {
        super.close();
        http.close();
    }
}
