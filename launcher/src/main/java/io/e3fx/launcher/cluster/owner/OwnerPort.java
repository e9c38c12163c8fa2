package io.e3fx.launcher.cluster.owner;

import io.e3fx.files.AtomicFile;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterException;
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
public final class OwnerPort implements AutoCloseable {

    static final String OK = "ok ";
    static final String ERROR = "error ";

    /** The text that a process sends in place of a command, to check that the owner responds. */
    static final String GREETING = "hello";

    private static final int SECRET_BYTES = 32;
    private static final Duration REQUEST_DEADLINE = Duration.ofSeconds(5);

    /** How long closing waits for commands in progress before abandoning them. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    /** The maximum length of a request line, which exceeds that of any valid command. */
    private static final int MAX_LINE_CHARACTERS = 1024;

    /** The maximum number of concurrent commands. Further connections are closed. */
    private static final int MAX_CONCURRENT_COMMANDS = 16;

    private final ClusterFiles files;
    private final ClusterCommand.Receiver receiver;
    private final String secret;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_COMMANDS);
    private final ServerSocket socket;
    private final Thread listener = Thread.ofVirtual().name("orders").unstarted(this::listen);

    /** Binds the port, but does not accept commands until {@link #open} is called. */
    public OwnerPort(ClusterFiles files, ClusterCommand.Receiver receiver) throws IOException {
        this.files = files;
        this.receiver = receiver;
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        this.secret = HexFormat.of().formatHex(random);
        this.socket = new ServerSocket(0, MAX_CONCURRENT_COMMANDS, InetAddress.ofLiteral("127.0.0.1"));
    }

    public void open() throws IOException {
        AtomicFile.writeSecret(files.commandPortFile(), socket.getLocalPort() + " " + secret + "\n");
        listener.start();
    }

    /**
     * Stops listening. Waits briefly for commands in progress, so that a shutdown command can still send its response.
     */
    @Override
    public void close() {
        try {
            Files.deleteIfExists(files.commandPortFile());
            socket.close();
            if (listener.getState() != Thread.State.NEW) {
                // Wait for the listening thread to exit, because the port is not released until that thread returns
                // from accept().
                var _ = listener.join(DRAIN_TIMEOUT);
            }
            if (permits.tryAcquire(MAX_CONCURRENT_COMMANDS, DRAIN_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                permits.release(MAX_CONCURRENT_COMMANDS);
            }
        } catch (IOException _) {
            // A leftover file is harmless, because the next owner overwrites it.
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }

    private void listen() {
        while (!socket.isClosed()) {
            try {
                Socket connection = socket.accept();
                if (permits.tryAcquire()) {
                    Thread.ofPlatform().daemon().name("order").start(() -> serve(connection));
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
            String response = isAuthenticated(line) ? response(line.substring(secret.length() + 1)) : ERROR + "no";
            String responseLine = response.replace('\n', ' ') + "\n";
            connection.getOutputStream().write(responseLine.getBytes(StandardCharsets.UTF_8));
        } catch (IOException _) {
            // The client has disconnected.
        } finally {
            permits.release();
        }
    }

    private static String line(Socket connection) throws IOException {
        BufferedReader in =
                new BufferedReader(new InputStreamReader(connection.getInputStream(), StandardCharsets.UTF_8));
        StringBuilder line = new StringBuilder();
        for (int c = in.read(); c >= 0 && c != '\n'; c = in.read()) {
            if (line.length() == MAX_LINE_CHARACTERS) {
                throw new IOException("the command is too long");
            }
            line.append((char) c);
        }
        return line.toString();
    }

    private boolean isAuthenticated(String line) {
        int end = line.indexOf(' ');
        return end > 0
                && MessageDigest.isEqual(
                        line.substring(0, end).getBytes(StandardCharsets.UTF_8),
                        secret.getBytes(StandardCharsets.UTF_8));
    }

    private String response(String words) {
        try {
            return OK + (words.equals(GREETING) ? GREETING : receiver.executeCommand(CommandCodec.parse(words)));
        } catch (ClusterException | RuntimeException e) {
            return ERROR + (e.getMessage() == null ? e.toString() : e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ERROR + "the cluster is shutting down";
        }
    }
}
