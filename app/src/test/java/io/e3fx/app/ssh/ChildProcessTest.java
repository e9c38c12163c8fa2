package io.e3fx.app.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ChildProcessTest {

    @Test
    void tunnelExitsWhenTheAppIsKilled() throws Exception {
        Process app = java(App.class).start();
        try {
            ProcessHandle tunnel = ProcessHandle.of(
                            Long.parseLong(app.inputReader().readLine()))
                    .orElseThrow();
            try {
                app.destroyForcibly();
                assertThat(tunnel.onExit()).succeedsWithin(Duration.ofMinutes(1));
            } finally {
                tunnel.destroyForcibly();
            }
        } finally {
            app.destroyForcibly();
        }
    }

    private static ProcessBuilder java(Class<?> main) {
        String program = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        ProcessBuilder builder = new ProcessBuilder(program, "-XX:-PrintWarnings", main.getName());
        builder.environment().put("CLASSPATH", System.getProperty("java.class.path"));
        return builder;
    }

    /** Starts a tunnel, and prints its PID. */
    static final class App {
        public static void main(String[] args) throws Exception {
            try (ChildProcess tunnel = new ChildProcess(java(Tunnel.class), List.of())) {
                System.out.println(tunnel.output().take().orElseThrow());
                new CountDownLatch(1).await();
            }
        }
    }

    static final class Tunnel {
        public static void main(String[] args) throws Exception {
            System.out.println(ProcessHandle.current().pid());
            new CountDownLatch(1).await();
        }
    }
}
