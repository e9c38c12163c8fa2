package io.e3fx.testkit;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Serializes, across all test JVMs, the test classes that start a local cluster on the default ports. */
public final class DefaultPorts implements BeforeAllCallback, AfterAllCallback {
    private FileChannel lock;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        lock = FileChannel.open(Path.of("target", "default-ports.lock"), CREATE, WRITE);
        lock.lock();
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        lock.close();
    }
}
