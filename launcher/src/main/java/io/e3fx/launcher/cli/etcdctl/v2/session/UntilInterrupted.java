package io.e3fx.launcher.cli.etcdctl.v2.session;

import io.e3fx.launcher.cli.terminal.Console;

/**
 * Makes Ctrl+C exit the process with status 0 until this object is closed. Takes effect only if the console uses the
 * process's standard streams.
 */
public final class UntilInterrupted implements AutoCloseable {

    private final Console console;
    private final Thread hook;

    public UntilInterrupted(Console console) {
        this.console = console;
        this.hook = new Thread(() -> {
            console.out().flush();
            Runtime.getRuntime().halt(CtlExitCode.OK);
        });
        if (console.isProcessConsole()) {
            Runtime.getRuntime().addShutdownHook(hook);
        }
    }

    @Override
    public void close() {
        if (!console.isProcessConsole()) {
            return;
        }
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException _) {
            // The JVM is already shutting down.
        }
    }
}
