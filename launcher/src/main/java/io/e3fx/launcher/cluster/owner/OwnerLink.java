package io.e3fx.launcher.cluster.owner;

import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Optional;

/**
 * A client for the process that owns a cluster. Immutable.
 *
 * @param port the port on which the owner accepts commands
 * @param secret authenticates each command
 */
public record OwnerLink(int port, String secret) {

    private static final Duration CONNECT_DEADLINE = Duration.ofSeconds(2);

    /** The timeout for a ping. It is short, because even a busy owner responds immediately. */
    private static final Duration GREETING_DEADLINE = Duration.ofSeconds(2);

    /** The timeout for a command. It is long enough for a member to start and become ready on a slow, busy machine. */
    private static final Duration RESPONSE_DEADLINE = Duration.ofMinutes(3);

    /**
     * Finds the cluster's owner, if any. The port is probed, because a killed owner leaves its port file behind and
     * another program may now use the port. If the probe times out, the owner is returned as long as its process
     * exists.
     */
    public static Optional<OwnerLink> find(ClusterFiles files) {
        return read(files).filter(link -> link.isAlive(files));
    }

    private static Optional<OwnerLink> read(ClusterFiles files) {
        try {
            String[] words = Files.readString(files.commandPortFile()).trim().split(" ", -1);
            return words.length == 2
                    ? Optional.of(new OwnerLink(Integer.parseInt(words[0]), words[1]))
                    : Optional.empty();
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    public static boolean isOwned(ClusterFiles files) {
        return find(files).isPresent();
    }

    private boolean isAlive(ClusterFiles files) {
        try (Socket socket = new Socket()) {
            connect(socket, GREETING_DEADLINE);
            String response = exchange(socket, secret + " " + OwnerPort.GREETING + "\n");
            return response.startsWith(OwnerPort.OK.trim());
        } catch (SocketTimeoutException _) {
            // Either the owner is paused, or it was killed and an unresponsive program now uses its port. Check the
            // owner's process to tell which.
            return files.ownerPid().stream()
                    .anyMatch(pid -> ProcessHandle.of(pid).isPresent());
        } catch (IOException _) {
            return false;
        }
    }

    /**
     * Sends a command and waits for it to complete.
     *
     * @return the result, or empty if no owner is listening
     * @throws ClusterException with the owner's error message if the command fails
     */
    public Optional<String> send(ClusterCommand command) throws ClusterException {
        try (Socket socket = new Socket()) {
            connect(socket, RESPONSE_DEADLINE);
            String response = exchange(socket, secret + " " + CommandCodec.format(command) + "\n");
            if (response.startsWith(OwnerPort.OK)) {
                return Optional.of(response.substring(OwnerPort.OK.length()));
            }
            throw new ClusterException(
                    response.startsWith(OwnerPort.ERROR)
                            ? response.substring(OwnerPort.ERROR.length())
                            : "the process that owns the cluster exited before it completed the command");
        } catch (java.net.ConnectException _) {
            return Optional.empty();
        } catch (IOException e) {
            throw new ClusterException("the process that owns the cluster did not respond: " + e.getMessage(), e);
        }
    }

    private void connect(Socket socket, Duration responseDeadline) throws IOException {
        socket.connect(
                new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), (int) CONNECT_DEADLINE.toMillis());
        socket.setSoTimeout((int) responseDeadline.toMillis());
    }

    private static String exchange(Socket socket, String line) throws IOException {
        socket.getOutputStream().write(line.getBytes(StandardCharsets.UTF_8));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).trim();
    }
}
