package io.e3fx.launcher.cluster.owner;

import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.OwnerLeavingException;
import io.e3fx.os.Sockets;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * A client for the process that owns a cluster. Immutable.
 *
 * @param port the port on which the owner accepts commands
 * @param secret authenticates each command
 */
public record OwnerLink(int port, String secret) {

    /** When an owner releases its cluster to a process that asks for it. The names are part of the protocol. */
    public enum Release {
        /** The owner has no running member, or is closing anyway. */
        NOW,
        /** The owner holds the cluster only while it starts it detached, or executes commands. */
        AFTER_COMMANDS,
        REJECTED
    }

    private static final Duration CONNECT_DEADLINE = Duration.ofSeconds(2);

    /** The timeout for a ping. It is short, because even a busy owner responds immediately. */
    private static final Duration GREETING_DEADLINE = Duration.ofSeconds(2);

    /** The timeout for a command. It is long enough for a member to start and become ready on a slow, busy machine. */
    private static final Duration RESPONSE_DEADLINE = Duration.ofMinutes(3);

    /**
     * Finds the cluster's owner, if any. The port is probed, because a killed owner leaves its port file behind and
     * another program may now use the port. If the port is open but does not confirm the secret, the owner is returned as
     * long as its process exists.
     */
    public static Optional<OwnerLink> find(ClusterFiles files) {
        return find(
                files.commandPortFile(),
                () -> files.ownerPid().stream()
                        .anyMatch(pid -> ProcessHandle.of(pid).isPresent()));
    }

    /** Finds the {@link OwnerPort} that has published the file, if it responds. */
    public static Optional<OwnerLink> find(Path portFile) {
        return find(portFile, () -> false);
    }

    private static Optional<OwnerLink> find(Path portFile, BooleanSupplier processExists) {
        return read(portFile).filter(link -> link.isOwner(processExists));
    }

    /** Reads a port file, without checking that its port is open. */
    public static Optional<OwnerLink> read(Path portFile) {
        try {
            String[] words = Files.readString(portFile).trim().split(" ", -1);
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

    /** Returns the URL of the control API. */
    public URI url() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /** Returns the token for test code, which allows only some commands and does not reveal the secret. */
    public String controlToken() {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256")
                            .digest(("control " + secret).getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }

    private boolean isOwner(BooleanSupplier processExists) {
        try {
            return post(OwnerPort.GREETING, GREETING_DEADLINE).equals(OwnerPort.GREETED);
        } catch (SocketTimeoutException | ClusterException _) {
            // Either the owner is paused, or it was killed and another program has its port.
            return processExists.getAsBoolean();
        } catch (IOException _) {
            return false;
        }
    }

    /** Asks the owner to release the cluster if it is idle. A paused owner counts as rejecting that. */
    public Release requestRelease() {
        try {
            return Release.valueOf(post(OwnerPort.RELEASE, GREETING_DEADLINE));
        } catch (SocketTimeoutException | ClusterException | IllegalArgumentException _) {
            return Release.REJECTED;
        } catch (IOException _) {
            // The owner has just closed its port.
            return Release.NOW;
        }
    }

    /**
     * Sends a command and waits for it to complete.
     *
     * @return the result, or empty if no owner is listening
     * @throws ClusterException with the owner's error message if the command fails
     */
    public Optional<String> send(ClusterCommand command) throws ClusterException {
        try {
            return Optional.of(post(CommandCodec.format(command).target(), RESPONSE_DEADLINE));
        } catch (ConnectException _) {
            return Optional.empty();
        } catch (EOFException _) {
            throw new ClusterException("the process that owns the cluster exited before it completed the command");
        } catch (IOException e) {
            throw new ClusterException("the process that owns the cluster did not respond: " + e.getMessage(), e);
        }
    }

    /** Returns the message of the response. */
    private String post(String target, Duration responseDeadline) throws IOException, ClusterException {
        String response = exchange(
                "POST " + target + " HTTP/1.1\r\nHost: 127.0.0.1:" + port + "\r\nAuthorization: Bearer " + secret
                        + "\r\nConnection: close\r\n\r\n",
                responseDeadline);
        String[] headAndBody = response.split("\r\n\r\n", 2);
        if (headAndBody.length < 2) {
            throw new EOFException();
        }
        JsonObject body = JsonObject.parse(headAndBody[1]);
        return body.get("message", String.class).orElseThrow(() -> failure(body));
    }

    private static ClusterException failure(JsonObject body) {
        if (body.isTrue("retry")) {
            return new OwnerLeavingException();
        }
        return body.get("rejection", JsonObject.class)
                .flatMap(ClusterRejection::fromJson)
                .map(ClusterException::new)
                .orElseGet(() -> new ClusterException(body.text("error")));
    }

    private String exchange(String request, Duration responseDeadline) throws IOException {
        try (Socket socket = Sockets.direct()) {
            socket.connect(
                    new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), port), (int) CONNECT_DEADLINE.toMillis());
            socket.setSoTimeout((int) responseDeadline.toMillis());
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8).trim();
        }
    }
}
