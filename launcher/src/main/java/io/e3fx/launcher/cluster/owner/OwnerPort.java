package io.e3fx.launcher.cluster.owner;

import io.e3fx.files.AtomicFile;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cluster.owner.ControlError.Status;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.OwnerLeavingException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The control API: accepts commands from the user's other processes, as HTTP requests on a loopback port. The port and
 * a secret are published in a file that only the user can read.
 *
 * <p>A request is a POST whose target is a {@link CommandWords}, and whose bearer token is the secret or the {@link
 * OwnerLink#controlToken}. The latter is exported to other programs, so it cannot delete a member or end the cluster.
 * Commands run without a timeout.
 */
public final class OwnerPort implements AutoCloseable {

    /** The target that checks that the owner responds. It needs the secret. */
    static final String GREETING = "/owner/hello";

    /** The response to the greeting. */
    static final String GREETED = "e3fx owns the cluster";

    /** The target that asks for the cluster. It needs the secret, and the response is an {@link OwnerLink.Release}. */
    static final String RELEASE = "/owner/release";

    private static final int SECRET_BYTES = 32;

    /** How long closing waits for commands in progress before abandoning them. */
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(1);

    /** The maximum number of concurrent commands. Further connections wait. */
    private static final int MAX_CONCURRENT_COMMANDS = 64;

    private final Path portFile;
    private final ClusterCommand.Receiver receiver;
    private final ClusterCommand.Resolver resolver;
    private final Supplier<OwnerLink.Release> release;
    private final OwnerLink link;
    private final Semaphore permits = new Semaphore(MAX_CONCURRENT_COMMANDS);
    private final ServerSocket socket;
    private final Thread listener = Thread.ofVirtual().name("orders").unstarted(this::listen);

    /** Binds the port, but does not accept commands until {@link #open} is called. */
    public OwnerPort(Path portFile, ClusterCommand.Receiver receiver, ClusterCommand.Resolver resolver)
            throws IOException {
        this(portFile, receiver, resolver, () -> OwnerLink.Release.REJECTED);
    }

    /** Binds the port of an owner that can be asked to release its cluster. */
    public OwnerPort(
            Path portFile,
            ClusterCommand.Receiver receiver,
            ClusterCommand.Resolver resolver,
            Supplier<OwnerLink.Release> release)
            throws IOException {
        this.portFile = portFile;
        this.release = release;
        this.receiver = receiver;
        this.resolver = resolver;
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        this.socket = new ServerSocket(0, MAX_CONCURRENT_COMMANDS, InetAddress.ofLiteral("127.0.0.1"));
        this.link = new OwnerLink(socket.getLocalPort(), HexFormat.of().formatHex(random));
    }

    public void open() throws IOException {
        AtomicFile.writeSecret(portFile, link.port() + " " + link.secret() + "\n");
        listener.start();
    }

    /** Whether the port file still names this port. */
    public boolean isPublished() {
        return OwnerLink.read(portFile).equals(Optional.of(link));
    }

    /**
     * Stops listening. Waits briefly for commands in progress, so that a shutdown command can still send its response.
     */
    @Override
    public void close() {
        try {
            if (isPublished()) {
                Files.deleteIfExists(portFile);
            }
            socket.close();
            listener.interrupt();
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
                permits.acquire();
                Socket connection = socket.accept();
                Thread.ofPlatform().daemon().name("order").start(() -> serve(connection));
            } catch (InterruptedException _) {
                return;
            } catch (IOException _) {
                // The socket was closed, or a connection was aborted before it was accepted.
                permits.release();
            }
        }
    }

    private void serve(Socket accepted) {
        try (accepted) {
            respond(new ControlConnection(accepted));
        } catch (IOException _) {
            // The client has disconnected, or did not send its request in time.
        } finally {
            permits.release();
        }
    }

    private void respond(ControlConnection connection) throws IOException {
        try {
            connection.respond(Status.OK, execute(connection.readRequest()));
        } catch (ControlError e) {
            connection.reject(e.status(), message(e));
        } catch (NoSuchElementException e) {
            connection.reject(Status.NOT_FOUND, message(e));
        } catch (IllegalArgumentException e) {
            connection.reject(Status.INVALID, message(e));
        } catch (OwnerLeavingException e) {
            connection.reject(Status.UNAVAILABLE, message(e), JsonObject.EMPTY.with("retry", true));
        } catch (ClusterException e) {
            connection.reject(
                    Status.FAILED,
                    message(e),
                    JsonObject.EMPTY
                            .with("rejection", e.rejection().map(ClusterRejection::toJson))
                            .withoutNulls());
        } catch (RuntimeException e) {
            connection.reject(Status.DEFECT, message(e));
        } catch (InterruptedException _) {
            connection.reject(Status.UNAVAILABLE, "the cluster is shutting down");
        }
    }

    private JsonObject execute(ControlConnection.Request request) throws ClusterException, InterruptedException {
        boolean hasSecret = admit(request);
        if (hasSecret && request.target().equals(GREETING)) {
            return JsonObject.EMPTY.with("message", GREETED);
        }
        if (hasSecret && request.target().equals(RELEASE)) {
            return JsonObject.EMPTY.with("message", release.get().name());
        }
        CommandWords words = CommandWords.ofTarget(request.target());
        ClusterCommand command = CommandCodec.parse(words, "");
        if (!hasSecret && !isForTests(command)) {
            throw new ControlError(
                    Status.FORBIDDEN,
                    "the control token does not allow this command: use 'e3fx "
                            + words.words().getFirst() + "'");
        }
        List<String> members = new ArrayList<>();
        for (String word : words.members()) {
            members.add(resolver.resolveMember(command, word));
        }
        JsonObject response = JsonObject.EMPTY.with(
                "message", receiver.executeCommand(CommandCodec.parse(words.withMembers(members), "")));
        return members.size() == 1 ? response.with("member", members.getFirst()) : response;
    }

    /** Checks all of a request but its target. Returns whether it has the secret, and not only the control token. */
    private boolean admit(ControlConnection.Request request) {
        // Browsers add this header to every POST.
        if (request.headers().containsKey("origin")) {
            throw new ControlError(Status.FORBIDDEN, "requests from browsers are not accepted");
        }
        String token = request.headers().getOrDefault("authorization", "").replaceFirst("(?i)^Bearer +", "");
        boolean hasSecret = isEqual(token, link.secret());
        if (!hasSecret && !isEqual(token, link.controlToken())) {
            throw new ControlError(
                    Status.UNAUTHORIZED,
                    "the token is missing or wrong: send the header 'Authorization: Bearer $E3FX_CONTROL_TOKEN'");
        }
        if (!request.method().equals("POST")) {
            throw new ControlError(Status.WRONG_METHOD, "use POST, not " + request.method());
        }
        if (request.hasBody()) {
            throw new ControlError(Status.INVALID, "the request must have no body: put the options in the query");
        }
        return hasSecret;
    }

    private static boolean isForTests(ClusterCommand command) {
        return switch (command) {
            case ClusterCommand.Admin _,
                    ClusterCommand.Start _,
                    ClusterCommand.Stop _,
                    ClusterCommand.Kill _,
                    ClusterCommand.Pause _,
                    ClusterCommand.Resume _,
                    ClusterCommand.Reset _ -> true;
            case ClusterCommand.StartAfter _,
                    ClusterCommand.Add _,
                    ClusterCommand.Promote _,
                    ClusterCommand.Remove _,
                    ClusterCommand.Wipe _,
                    ClusterCommand.Down _ -> false;
        };
    }

    /** Compares in constant time. */
    private static boolean isEqual(String given, String expected) {
        return MessageDigest.isEqual(expected.getBytes(StandardCharsets.UTF_8), given.getBytes(StandardCharsets.UTF_8));
    }

    private static String message(Exception e) {
        return Objects.requireNonNullElse(e.getMessage(), e.toString()).replace('\n', ' ');
    }
}
