package io.e3fx.launcher.etcdctl;

import io.e3fx.launcher.cli.Main;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.testkit.ExternalProgram;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** Runs the real etcdctl in a separate process, and {@code e3fx ctl} in this one. */
final class Programs {

    private static final int TIMEOUT_SECONDS = 60;

    private Programs() {}

    /** Wraps a program with timeouts that suit a busy machine, unless the command sets its own. */
    static ScriptPlayer.Program v2(ScriptPlayer.Program program) {
        return (words, environment, input) -> {
            List<String> all = new ArrayList<>(words);
            if (words.stream().noneMatch(word -> word.endsWith("-timeout"))) {
                all.addAll(0, List.of("--timeout", "30s", "--total-timeout", "30s"));
            }
            return program.start(all, environment, input);
        };
    }

    /** Wraps a program so that it uses the v3 API. */
    static ScriptPlayer.Program v3(ScriptPlayer.Program program) {
        return (words, environment, input) -> {
            Map<String, String> more = new HashMap<>(environment);
            more.put("ETCDCTL_API", "3");
            // Use a long timeout. On a busy machine, etcdctl or e3fx ctl could otherwise time out, and their outputs
            // would differ.
            more.putIfAbsent("ETCDCTL_COMMAND_TIMEOUT", "30s");
            more.put("ETCDCTL_DIAL_TIMEOUT", more.get("ETCDCTL_COMMAND_TIMEOUT"));
            return program.start(words, more, input);
        };
    }

    static ScriptPlayer.Running etcdctl(List<String> words, Map<String, String> environment, String input)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(ExternalProgram.ETCDCTL.path()));
        command.addAll(words);
        ProcessBuilder builder = new ProcessBuilder(command);
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
        builder.environment().put("ETCDCTL_API", "2");
        builder.environment().putAll(environment);
        Process process = builder.start();
        try (OutputStream in = process.getOutputStream()) {
            in.write(input.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            // The process did not read its input.
        }
        Collected out = new Collected(process.getInputStream());
        Collected err = new Collected(process.getErrorStream());
        return new ScriptPlayer.Running() {
            @Override
            public String out() {
                return out.text();
            }

            @Override
            public void interrupt() throws Exception {
                new ProcessBuilder("sh", "-c", "kill -INT " + process.pid())
                        .start()
                        .waitFor();
            }

            @Override
            public ProgramOutcome await() throws Exception {
                if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    process.destroyForcibly();
                    throw new AssertionError("etcdctl does not end: " + words);
                }
                boolean isV2 = "2".equals(builder.environment().get("ETCDCTL_API"));
                return asIn34(new ProgramOutcome(process.exitValue(), out.whole(), err.whole()), isV2);
            }
        };
    }

    /** Reverts what etcdctl 3.5 has changed, because e3fx keeps the output and exit statuses of 3.4. */
    private static ProgramOutcome asIn34(ProgramOutcome outcome, boolean isV2) {
        if (isV2 && outcome.status() == 128) {
            return new ProgramOutcome(1, outcome.out(), outcome.err());
        }
        if (outcome.out().contains(" is healthy: successfully committed proposal")) {
            return new ProgramOutcome(outcome.status(), "", outcome.out() + outcome.err());
        }
        String out = outcome.out()
                .replace("\"response_put\"", "\"ResponsePut\"")
                .replace("\"response_range\"", "\"ResponseRange\"")
                .replace("\"response_delete_range\"", "\"ResponseDeleteRange\"");
        return new ProgramOutcome(outcome.status(), out, outcome.err());
    }

    static ScriptPlayer.Running ours(List<String> words, Map<String, String> environment, String input) {
        List<String> arguments = new ArrayList<>(List.of("ctl"));
        arguments.addAll(words);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Console console = new Console(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8));
        FutureTask<Integer> status =
                new FutureTask<>(() -> Main.run(console, environment, arguments.toArray(String[]::new)));
        Thread thread = Thread.ofPlatform().daemon().name("e3fx " + words).start(status);
        return new ScriptPlayer.Running() {
            @Override
            public String out() {
                return out.toString(StandardCharsets.UTF_8);
            }

            @Override
            public void interrupt() {
                thread.interrupt();
            }

            @Override
            public ProgramOutcome await() throws Exception {
                int ended = status.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
                return new ProgramOutcome(ended, out(), err.toString(StandardCharsets.UTF_8));
            }
        };
    }

    /** Drains a stream in the background, while other threads inspect the partial output. */
    private static final class Collected {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private final Thread reader;

        Collected(InputStream from) {
            this.reader = Thread.ofVirtual().start(() -> {
                try (from) {
                    from.transferTo(bytes);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            });
        }

        String text() {
            return bytes.toString(StandardCharsets.UTF_8);
        }

        String whole() throws InterruptedException {
            reader.join();
            return text();
        }
    }
}
