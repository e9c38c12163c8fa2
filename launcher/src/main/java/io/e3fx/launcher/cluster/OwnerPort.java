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
 * Accepts commands from the user's other processes on a loopback port. The port and a secret are published in a file
 * that only the user can read.
 *
 * <p>Each connection carries one line with the secret and a command. The response is one line that starts with {@code
 * ok} or {@code error}. Commands run without a timeout.
 */
final class OwnerPort implements AutoCloseable {

    static final String OK = "ok ";
    static final String ERROR = "error ";

    /** A ping, sent in place of a command. */
    static final String GREETING = "hello";

    private static final int SECRET_BYTES = 32;
    private static final Duration REQUEST_DEADLINE = Duration.ofSeconds(5);

    /** How long closing waits for commands in progress before abandoning them. */
    private static final Duration LAST_ANSWERS = Duration.ofSeconds(1);

    /** Longer than any valid command. */
    private static final int MOST_LINE_CHARACTERS = 1024;

    /** The maximum number of concurrent commands. Further connections are closed. */
    private static final int MOST_AT_ONCE = 16;

    private final ClusterFiles files;
    private final Order.Receiver receiver;
    private final String secret;
    private final Semaphore free = new Semaphore(MOST_AT_ONCE);
    private final ServerSocket socket;
    private final Thread listener = Thread.ofVirtual().name("orders").unstarted(this::listen);

    /** Binds the port. Commands are accepted after {@link #open}. */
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

    /** Stops listening, but lets the command that caused the shutdown send its response. */
    @Override
    public void close() {
        try {
            Files.deleteIfExists(files.orders());
            socket.close();
            if (listener.getState() != Thread.State.NEW) {
                // The port is released only when the listening thread returns from accept().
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
                // The socket was closed, or a connection was aborted before it was accepted.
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
            // The client has disconnected.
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
