package io.e3fx.node.api.http;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/**
 * Keeps clients out while the cluster is being set up, that is, while the file of {@code --setup-file} exists. Only
 * requests that present the token in that file pass. Once open, the gate stays open. Thread-safe.
 */
public final class SetupGate {

    /** The HTTP header or gRPC metadata that carries the token. */
    public static final String HEADER = "e3fx-setup-token";

    /** The error text for a rejected request. */
    public static final String NOT_READY = "etcdserver: cluster is not ready";

    private static final Duration INTERVAL = Duration.ofMillis(100);

    private final byte[] token;
    private final BooleanSupplier isFinished;
    private final Set<Runnable> listeners = ConcurrentHashMap.newKeySet();
    private volatile boolean isOpen;

    /** Creates a gate that opens once {@code isFinished} returns true. An empty token lets no request pass. */
    public SetupGate(String token, BooleanSupplier isFinished) {
        this.token = token.getBytes(UTF_8);
        this.isFinished = isFinished;
    }

    /** Returns a gate that is open from the start. */
    public static SetupGate open() {
        return new SetupGate("", () -> true);
    }

    /** Returns a gate that opens when the file is deleted. */
    public static SetupGate of(Path file) throws IOException {
        try {
            return new SetupGate(Files.readString(file).strip(), () -> Files.notExists(file));
        } catch (NoSuchFileException _) {
            return open();
        } catch (IOException e) {
            throw new IOException("cannot read --setup-file " + file + ": " + e, e);
        }
    }

    /**
     * Returns whether the setup has finished. Until it has, every call looks for the file, so that all members open at
     * the same moment.
     */
    public boolean isOpen() {
        if (!isOpen && isFinished.getAsBoolean()) {
            isOpen = true;
            listeners.forEach(this::notifyOnce);
        }
        return isOpen;
    }

    /** Returns whether to serve a request, whose headers or metadata {@code header} looks up. */
    public boolean admits(Function<String, Optional<String>> header) {
        return isOpen() || header.apply(HEADER).filter(this::isToken).isPresent();
    }

    private boolean isToken(String presented) {
        return token.length > 0 && MessageDigest.isEqual(token, presented.getBytes(UTF_8));
    }

    /** Runs the listener once the gate is open, on any thread. The listener must not block. */
    public void whenOpen(Runnable listener) {
        listeners.add(listener);
        if (isOpen()) {
            notifyOnce(listener);
        }
    }

    /** Reverts {@link #whenOpen}. */
    public void forget(Runnable listener) {
        listeners.remove(listener);
    }

    private void notifyOnce(Runnable listener) {
        if (listeners.remove(listener)) {
            listener.run();
        }
    }

    /** Polls until the gate is open or the thread is interrupted, so that listeners do not depend on a request. */
    public void watch() {
        try {
            while (!isOpen()) {
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
