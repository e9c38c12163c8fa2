package io.e3fx.launcher.recovery;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.snapshot.recovery.RecoveryException;
import io.e3fx.snapshot.recovery.RecoveryException.Reason;
import io.e3fx.snapshot.recovery.RecoveryLines;
import io.e3fx.snapshot.recovery.RecoveryRequest;
import io.e3fx.text.Sizes;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.DoubleConsumer;

/** Runs one request in the node's {@code RecoveryMain}. */
final class RecoveryProcess {
    private static final String MAIN_CLASS = "io.e3fx.node.recovery.RecoveryMain";
    private static final long MAX_INITIAL_HEAP_BYTES = 3L << 30;
    private static final long MAX_YOUNG_BYTES = 64 << 20;

    private RecoveryProcess() {}

    /** Returns the result. Blocks; an interrupt ends the process before this method returns. */
    static Object run(RecoveryRequest request, long heapBytes, DoubleConsumer progress)
            throws IOException, InterruptedException {
        Process process = builder(heapBytes).redirectErrorStream(true).start();
        try (Writer in = process.outputWriter(US_ASCII)) {
            in.write(RecoveryLines.encode(request) + "\n");
            in.flush();
            // Reading a pipe cannot be interrupted, so another thread does it.
            BlockingQueue<Optional<String>> lines = new LinkedBlockingQueue<>();
            Thread.ofPlatform().daemon().name("recovery-output").start(() -> copyLines(process, lines));
            return result(lines, heapBytes, progress);
        } finally {
            process.destroyForcibly().onExit().join();
        }
    }

    /**
     * The loaded keys all survive, so a large initial heap avoids futile marking. It takes memory only when it is used. A
     * small young generation is reused instead of being paged in.
     */
    private static ProcessBuilder builder(long heapBytes) throws RecoveryException {
        try {
            return NodeRuntime.find()
                    .tool(
                            MAIN_CLASS,
                            List.of(
                                    "-Xmx" + (heapBytes >> 20) + "m",
                                    "-Xms" + (Math.min(heapBytes, MAX_INITIAL_HEAP_BYTES) >> 20) + "m",
                                    "-Xmn" + (Math.min(heapBytes / 8, MAX_YOUNG_BYTES) >> 20) + "m",
                                    "-XX:+UseG1GC",
                                    // Only Linux has huge pages.
                                    "-XX:+IgnoreUnrecognizedVMOptions",
                                    "-XX:+UseTransparentHugePages",
                                    "-Xlog:pagesize=off",
                                    "-XX:+UseCompactObjectHeaders",
                                    "-XX:+ExitOnOutOfMemoryError",
                                    "--sun-misc-unsafe-memory-access=allow"));
        } catch (ClusterException e) {
            throw new RecoveryException(Reason.FAILED, String.valueOf(e.getMessage()));
        }
    }

    private static Object result(BlockingQueue<Optional<String>> lines, long heapBytes, DoubleConsumer progress)
            throws IOException, InterruptedException {
        String firstOther = "";
        for (Optional<String> line = lines.take(); line.isPresent(); line = lines.take()) {
            switch (RecoveryLines.decode(line.get()).orElse(null)) {
                case Integer percent -> progress.accept(percent / 100.0);
                case RecoveryException refusal -> throw refusal;
                case null -> {
                    if (line.get().contains("OutOfMemoryError")) {
                        throw new RecoveryException(
                                Reason.TOO_LARGE, "the data does not fit in " + Sizes.text(heapBytes) + " of memory");
                    }
                    firstOther = firstOther.isEmpty() ? ": " + line.get() : firstOther;
                }
                case Object result -> {
                    return result;
                }
            }
        }
        throw new RecoveryException(Reason.FAILED, "the recovery process ended unexpectedly" + firstOther);
    }

    private static void copyLines(Process process, BlockingQueue<Optional<String>> lines) {
        try (BufferedReader out = process.inputReader()) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                lines.add(Optional.of(line));
            }
        } catch (IOException _) {
            // The missing result is reported.
        } finally {
            lines.add(Optional.empty());
        }
    }
}
