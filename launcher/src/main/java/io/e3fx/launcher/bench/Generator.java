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
 *
 * <p>It shares the CPUs with the cluster, so it sends prepared frames and does not parse responses. The app's gRPC
 * client would take five times as much CPU time per request, which is more than etcd does.
 */
public final class Generator implements AutoCloseable {
    private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final Selector selector = Selector.open();
    private final List<BenchConnection> connections = new ArrayList<>();
    private final List<Sender> senders = new ArrayList<>();
    private final RandomGenerator random = RandomGeneratorFactory.getDefault().create(1);
    private int[] micros = new int[1024];
    private int count;
    private List<byte[]> requests;
    private int eventsPerRequest = 1;

    /**
     * Sends one request at a time, and waits for a fixed number of responses, which may arrive on other connections.
     */
    private static final class Sender {
        private final BenchConnection connection;
        private final int responsesPerRequest;
        private int pendingResponses;
        private long sentNanos;

        Sender(BenchConnection connection, int responsesPerRequest) {
            this.connection = connection;
            this.responsesPerRequest = responsesPerRequest;
        }

        void send(byte[] request) throws IOException {
            pendingResponses = responsesPerRequest;
            sentNanos = System.nanoTime();
            connection.sendRequest(request);
        }
    }

    /** A connection, and the sender whose responses arrive on it. */
    private record Attachment(BenchConnection connection, Sender sender) {}

    interface ConnectionFactory {
        BenchConnection open() throws IOException;
    }

    /** Opens the connections. Each request must produce exactly one response. */
    Generator(List<byte[]> requests, int connections, ConnectionFactory factory) throws IOException {
        this.requests = requests;
        try {
            for (int i = 0; i < connections; i++) {
                BenchConnection connection = factory.open();
                Sender sender = new Sender(connection, 1);
                senders.add(sender);
                add(connection, sender);
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /**
     * Switches this generator to measuring watch events. From now on, it sends {@code writes} one at a time on
     * {@code writer}. The existing connections only receive the resulting events.
     *
     * @param eventsPerWrite the total number of events that each write produces on the existing connections
     */
    void listen(BenchConnection writer, List<byte[]> writes, int eventsPerWrite) throws IOException {
        Sender sender = new Sender(writer, 1 + eventsPerWrite);
        senders.clear();
        senders.add(sender);
        for (SelectionKey key : selector.keys()) {
            key.attach(new Attachment(((Attachment) key.attachment()).connection, sender));
        }
        add(writer, sender);
        requests = writes;
        eventsPerRequest = eventsPerWrite;
    }

    private void add(BenchConnection connection, Sender sender) throws IOException {
        connections.add(connection);
        connection.channel().register(selector, SelectionKey.OP_READ, new Attachment(connection, sender));
    }

    /**
     * Sends randomly selected requests for the given duration.
     *
     * @throws IOException if a request is rejected or times out
     */
    public BenchResult send(Duration duration) throws IOException, InterruptedException {
        long end = System.nanoTime() + duration.toNanos();
        return send(() -> System.nanoTime() < end
                ? Optional.of(requests.get(random.nextInt(requests.size())))
                : Optional.empty());
    }

    /** Sends each request once, in order. */
    public BenchResult sendAll() throws IOException, InterruptedException {
        Iterator<byte[]> all = requests.iterator();
        return send(() -> all.hasNext() ? Optional.of(all.next()) : Optional.empty());
    }

    private BenchResult send(Supplier<Optional<byte[]>> source) throws IOException, InterruptedException {
        count = 0;
        long start = System.nanoTime();
        int open = 0;
        for (Sender sender : senders) {
            open += sendNext(sender, source);
        }
        while (open > 0) {
            open -= processResponses(source);
        }
        double seconds = (System.nanoTime() - start) / 1e9;
        return BenchResult.of(count * eventsPerRequest / seconds, Arrays.copyOf(micros, count));
    }

    /** Processes the available responses and returns the number of senders that ran out of requests. */
    private int processResponses(Supplier<Optional<byte[]>> source) throws IOException, InterruptedException {
        if (selector.select(TimeUnit.NANOSECONDS.toMillis(TIMEOUT_NANOS)) == 0) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw new IOException(connections.getFirst().member + " did not respond in time");
        }
        int finished = 0;
        for (SelectionKey key : selector.selectedKeys()) {
            Attachment attached = (Attachment) key.attachment();
            int responses = attached.connection.receive();
            attached.sender.pendingResponses -= responses;
            if (responses > 0 && attached.sender.pendingResponses == 0) {
                recordLatency(System.nanoTime() - attached.sender.sentNanos);
                finished += 1 - sendNext(attached.sender, source);
            }
        }
        selector.selectedKeys().clear();
        return finished;
    }

    /** Sends the next request, if there is one. Returns the number of requests sent, which is 0 or 1. */
    private static int sendNext(Sender sender, Supplier<Optional<byte[]>> source) throws IOException {
        Optional<byte[]> request = source.get();
        if (request.isEmpty()) {
            return 0;
        }
        sender.send(request.get());
        return 1;
    }

    private void recordLatency(long nanos) {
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
