package io.e3fx.launcher.cli.terminal;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Prints UTF-8 and ends lines with LF even on Windows, as etcdctl does. Carriage returns in the text are kept. */
class LineFeedStream extends PrintStream {

    LineFeedStream(OutputStream target) {
        this(target, true);
    }

    LineFeedStream(OutputStream target, boolean flushesEachLine) {
        super(target, flushesEachLine, StandardCharsets.UTF_8);
    }

    @Override
    public void println() {
        print("\n");
    }

    @Override
    public void println(@Nullable String line) {
        print(line + "\n");
    }

    @Override
    public void println(@Nullable Object line) {
        print(line + "\n");
    }

    @Override
    public void println(long number) {
        print(number + "\n");
    }

    @Override
    public void println(int number) {
        print(number + "\n");
    }
}
