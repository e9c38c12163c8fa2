package io.e3fx.launcher.conformance;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.launcher.conformance.WireClient.Head;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A request whose response is read line by line on a background thread. Its methods are not thread-safe. */
final class BackgroundRequest implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** How long to wait for extra lines after the expected ones. */
    private static final Duration MORE = Duration.ofMillis(200);

    private final CompletableFuture<WireClient> client = new CompletableFuture<>();
    private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> firstLine = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    BackgroundRequest(URI base, Recording.Call call, Placeholders names) {
        Thread.startVirtualThread(() -> read(base, call, names));
    }

    private void read(URI base, Recording.Call call, Placeholders names) {
        try {
            WireClient connected = WireClient.send(base, call, names, TIMEOUT);
            client.complete(connected);
            for (byte[] line = connected.bodyLine(); line.length > 0; line = connected.bodyLine()) {
                lines.add(new String(line, UTF_8));
                firstLine.complete(null);
            }
            ended.complete(null);
        } catch (IOException | RuntimeException e) {
            client.completeExceptionally(e);
            ended.completeExceptionally(e);
        }
    }

    /** Waits up to the given time for the first line or the end of the response. */
    void awaitLine(Duration time) {
        CompletableFuture.anyOf(firstLine, ended)
                .handle((done, failure) -> true)
                .completeOnTimeout(false, time.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    /** Returns whether the response headers arrive within the given time. */
    boolean hasHeadWithin(Duration time) throws InterruptedException {
        try {
            return client.get(time.toMillis(), TimeUnit.MILLISECONDS) != null;
        } catch (java.util.concurrent.ExecutionException | java.util.concurrent.TimeoutException _) {
            return false;
        }
    }

    /**
     * Returns the lines received since the last call.
     *
     * @param count the number of lines to wait for; 0 to wait for the whole timeout; empty to wait for the end of the
     *     response. After the expected lines have arrived, the method waits briefly for unexpected ones
     */
    ReplayedResponse collect(OptionalInt count, Duration timeout) throws InterruptedException {
        long end = System.nanoTime() + timeout.toNanos();
        List<String> collected = new ArrayList<>();
        while (System.nanoTime() < end && !isOver()) {
            String line = lines.poll(10, TimeUnit.MILLISECONDS);
            if (line == null) {
                continue;
            }
            collected.add(line);
            if (count.orElse(0) > 0 && collected.size() >= count.getAsInt()) {
                end = Math.min(end, System.nanoTime() + MORE.toNanos());
            }
        }
        if (ended.isCompletedExceptionally()) {
            return new ReplayedResponse.None(String.valueOf(ended.exceptionNow()));
        }
        Head head = client.isDone() ? client.resultNow().head() : new Head(0, List.of());
        return new ReplayedResponse.Lines(head, collected, isOver());
    }

    private boolean isOver() {
        return ended.isDone() && lines.isEmpty();
    }

    @Override
    public void close() {
        var _ = client.thenAccept(WireClient::close);
    }
}
