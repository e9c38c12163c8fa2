package io.e3fx.launcher.cli.terminal;

import java.io.InputStream;
import java.io.PrintStream;

/** Creates a console that treats a test's streams as a terminal. */
public final class FakeTerminal {
    private FakeTerminal() {}

    public static Console of(InputStream in, PrintStream out, PrintStream err) {
        return new Console(in, out, err, false, true, true);
    }

    /** Like Windows' legacy console, this one would print an escape sequence as text. */
    static Console withoutAnsi(InputStream in, PrintStream out, PrintStream err) {
        return new Console(in, out, err, false, true, false);
    }
}
