package io.e3fx.launcher.cluster;

import io.e3fx.files.AtomicFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.HexFormat;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Takes orders from the user's other processes: a port of 127.0.0.1, and a file with the port and a secret that only the user
 * can read. A connection carries one order: a line with the secret and the order's words. The answer is a line that begins
 * with {@code ok} or {@code error}. Orders may take as long as they need.
 */
final class OwnerPort implements AutoCloseable {

    static final String OK = "ok ";
    static final String ERROR = "error ";

    /** Stands in the place of an order, and asks for nothing but an answer. */
    static final String GREETING = "hello";

    private static final int SECRET_BYTES = 32;
    private static final Duration REQUEST_DEADLINE = Duration.ofSeconds(5);

    /** How long the last answers may take; a longer order is given up. */
    private static final Duration LAST_ANSWERS = Duration.ofSeconds(1);

    /** Longer than any order. */
    private static final int MOST_LINE_CHARACTERS = 1024;

    /** The most orders at a time; further ones are turned away. */
    private static final int MOST_AT_ONCE = 16;

    private final ClusterFiles files;
    private final Order.Receiver receiver;
    private final String secret;
    private final Semaphore free = new Semaphore(MOST_AT_ONCE);
    private final ServerSocket socket;
    private final Thread listener = Thread.ofVirtual().name("orders").unstarted(this::listen);

    /** Creates it; {@link #open} begins to listen. */
    OwnerPort(ClusterFiles files, Order.Receiver receiver) throws IOException {
        this.files = files;
        this.receiver = receiver;
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        this.secret = HexFormat.of().formatHex(random);
        this.socket = new ServerSocket(0, MOST_AT_ONCE, InetAddress.ofLiteral("127.0.0.1"));
    }

    void open() throws IOException {
        AtomicFile.writeSecret(files.orders(), socket.getLocalPort() + " " + secret + "\n");
        listener.start();
    }

    /** Stops listening; the order that led here may still be answered. */
    @Override
    public void close() {
        try {
            Files.deleteIfExists(files.orders());
            socket.close();
            if (listener.getState() != Thread.State.NEW) {
                // The port is free once the listening thread has noticed.
                var _ = listener.join(LAST_ANSWERS);
            }
            if (free.tryAcquire(MOST_AT_ONCE, LAST_ANSWERS.toMillis(), TimeUnit.MILLISECONDS)) {
                free.release(MOST_AT_ONCE);
            }
        } catch (IOException _) {
            // The next owner overwrites the file.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void listen() {
        while (!socket.isClosed()) {
            try {
                Socket connection = socket.accept();
                if (free.tryAcquire()) {
                    Thread.ofVirtual().name("order").start(() -> serve(connection));
                } else {
                    connection.close();
                }
            } catch (IOException _) {
                // Closed, or a connection that ended before it began.
            }
        }
    }

    private void serve(Socket connection) {
        try (connection) {
            connection.setSoTimeout((int) REQUEST_DEADLINE.toMillis());
            String line = line(connection);
            String answer = isOurs(line) ? answer(line.substring(secret.length() + 1)) : ERROR + "no";
            String answerLine = answer.replace('\n', ' ') + "\n";
            connection.getOutputStream().write(answerLine.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            // The caller has gone.
        } finally {
            free.release();
        }
    }

    private static String line(Socket connection) throws IOException {
        BufferedReader in =
                new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c >= 0 && c != '\n'; c = in.read()) {
            if (line.length() == MOST_LINE_CHARACTERS) {
                throw new IOException("the command is too long");
            }
            line.append((char) c);
        }
        return line.toString();
    }

    private boolean isOurs(String line) {
        int end = line.indexOf(' ');
        return end > 0
                && MessageDigest.isEqual(
                        line.substring(0, end).getBytes(StandardCharsets.UTF_8),
                        secret.getBytes(StandardCharsets.UTF_8));
    }

    private String answer(String words) {
        try {
            return OK + (words.equals(GREETING) ? GREETING : receiver.carryOut(OrderText.parse(words)));
        } catch (ClusterException | RuntimeException e) {
            return ERROR + (e.getMessage() == null ? e.toString() : e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ERROR + "the cluster is shutting down";
        }
    }
}
