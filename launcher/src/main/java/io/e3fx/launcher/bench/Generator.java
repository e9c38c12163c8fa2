package io.e3fx.launcher.bench;

import java.io.IOException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;

/**
 * A closed-loop load generator: each connection sends its next request as soon as the previous one completes. Runs
 * entirely on the calling thread, and is not thread-safe.
 */
public final class Generator implements AutoCloseable {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Selector selector = Selector.open();
    private final List<BenchConnection> connections = new ArrayList<>();
    private final List<Asker> askers = new ArrayList<>();
    private final RandomGenerator random = RandomGeneratorFactory.getDefault().create(1);
    private int[] micros = new int[1024];
    private int count;
    private List<byte[]> questions;
    private int eventsOfOne = 1;

    /** Sends one request at a time. A request completes after a fixed number of responses, on any connections. */
    private static final class Asker {
        private final BenchConnection connection;
        private final int answersOfOne;
        private int missing;
        private long askedNanos;

        Asker(BenchConnection connection, int answersOfOne) {
            this.connection = connection;
            this.answersOfOne = answersOfOne;
        }

        void ask(byte[] question) throws IOException {
            missing = answersOfOne;
            askedNanos = System.nanoTime();
            connection.ask(question);
        }
    }

    /** A connection, and the sender whose responses arrive on it. */
    private record Line(BenchConnection connection, Asker asker) {}

    interface Opening {
        BenchConnection open() throws IOException;
    }

    /** Opens the connections. Each request must produce exactly one response. */
    Generator(List<byte[]> questions, int connections, Opening opening) throws IOException {
        this.questions = questions;
        try {
            for (int i = 0; i < connections; i++) {
                BenchConnection connection = opening.open();
                Asker asker = new Asker(connection, 1);
                askers.add(asker);
                add(connection, asker);
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /**
     * Switches to sending {@code writes} one at a time on the given connection, while the existing connections receive
     * watch events.
     *
     * @param told the total number of events that each write produces on the existing connections
     */
    void listen(BenchConnection asking, List<byte[]> writes, int told) throws IOException {
        Asker asker = new Asker(asking, 1 + told);
        askers.clear();
        askers.add(asker);
        for (SelectionKey key : selector.keys()) {
            key.attach(new Line(((Line) key.attachment()).connection, asker));
        }
        add(asking, asker);
        questions = writes;
        eventsOfOne = told;
    }

    private void add(BenchConnection connection, Asker asker) throws IOException {
        connections.add(connection);
        connection.channel().register(selector, SelectionKey.OP_READ, new Line(connection, asker));
    }

    /**
     * Sends randomly selected requests for the given duration.
     *
     * @throws IOException if a request is rejected or times out
     */
    public BenchResult ask(Duration time) throws IOException, InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        return ask(() -> System.nanoTime() < end
                ? Optional.of(questions.get(random.nextInt(questions.size())))
                : Optional.empty());
    }

    /** Sends each request once, in order. */
    public BenchResult askAll() throws IOException, InterruptedException {
        Iterator<byte[]> all = questions.iterator();
        return ask(() -> all.hasNext() ? Optional.of(all.next()) : Optional.empty());
    }

    private BenchResult ask(Supplier<Optional<byte[]>> source) throws IOException, InterruptedException {
        count = 0;
        long start = System.nanoTime();
        int open = 0;
        for (Asker asker : askers) {
            open += askNext(asker, source);
        }
        while (open > 0) {
            open -= answered(source);
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        return BenchResult.of(count * eventsOfOne / seconds, Arrays.copyOf(micros, count));
    }

    /** Processes the available responses and returns the number of senders that ran out of requests. */
    private int answered(Supplier<Optional<byte[]>> source) throws IOException, InterruptedException {
        if (selector.select(TimeUnit.NANOSECONDS.toMillis(PATIENCE_NANOS)) == 0) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw new IOException(connections.getFirst().member + " did not respond in time");
        }
        int ended = 0;
        for (SelectionKey key : selector.selectedKeys()) {
            Line line = (Line) key.attachment();
            int answers = line.connection.receive();
            line.asker.missing -= answers;
            if (answers > 0 && line.asker.missing == 0) {
                note(System.nanoTime() - line.asker.askedNanos);
                ended += 1 - askNext(line.asker, source);
            }
        }
        selector.selectedKeys().clear();
        return ended;
    }

    /** Returns the number of requests sent: 0 or 1. */
    private static int askNext(Asker asker, Supplier<Optional<byte[]>> source) throws IOException {
        Optional<byte[]> question = source.get();
        if (question.isEmpty()) {
            return 0;
        }
        asker.ask(question.get());
        return 1;
    }

    private void note(long nanos) {
        if (count == micros.length) {
            micros = Arrays.copyOf(micros, 2 * count);
        }
        micros[count++] = (int) TimeUnit.NANOSECONDS.toMicros(nanos);
    }

    @Override
    public void close() throws IOException {
        for (BenchConnection connection : connections) {
            connection.close();
        }
        selector.close();
    }
}
