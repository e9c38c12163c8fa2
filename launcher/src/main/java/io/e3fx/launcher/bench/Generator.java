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
 * Asks a member on some connections, the next question on each as soon as the last one was answered. Confined to one thread,
 * which is all that it uses.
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

    /** One question at a time, which has been answered when so many answers have come, on this or other connections. */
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

    /** A connection, and whose question is answered on it. */
    private record Line(BenchConnection connection, Asker asker) {}

    /** Opens a connection. */
    interface Opening {
        BenchConnection open() throws IOException;
    }

    /** Connects, and will ask these questions, each of which has one answer. */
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
     * Asks these questions from now on, one at a time on a connection of its own; the other connections wait for events.
     *
     * @param told how many answers come on the others for each question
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
     * Asks for this time, any of the questions each time.
     *
     * @throws IOException when a question was refused, or not answered for long
     */
    public BenchResult ask(Duration time) throws IOException, InterruptedException {
        long end = System.nanoTime() + time.toNanos();
        return ask(() -> System.nanoTime() < end
                ? Optional.of(questions.get(random.nextInt(questions.size())))
                : Optional.empty());
    }

    /** Asks each question once, in their order. */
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

    /** Takes what has come, and returns how many connections have nothing to ask any more. */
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

    /** Returns how many questions were asked: one or none. */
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
