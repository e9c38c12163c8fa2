package io.e3fx.testkit;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Serializes, across all test JVMs, the test classes that start a local cluster on the default ports. */
public final class DefaultPorts implements BeforeAllCallback, AfterAllCallback {
    /** Several slow classes may be ahead. */
    private static final int MAX_WAIT_MINUTES = 30;

    private AsynchronousFileChannel lock;

    @Override
    public void beforeAll(ExtensionContext context) throws Exception {
        lock = AsynchronousFileChannel.open(Path.of("target", "default-ports.lock"), CREATE, WRITE);
        var _ = lock.lock().get(MAX_WAIT_MINUTES, TimeUnit.MINUTES);
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        lock.close();
    }
}
