package io.e3fx.launcher.cli.cluster;

import io.e3fx.launcher.cli.terminal.TerminalText;
import java.io.PrintStream;
import java.util.List;

/** A block of terminal lines that is redrawn in place. Not thread-safe. */
final class RedrawnLines {

    private static final String CLEAR_TO_END = "\033[K";

    // Makes the terminal truncate long lines. A redraw moves the cursor up by one row per line, so no line may wrap.
    private static final String NO_WRAP = "\033[?7l";
    private static final String WRAP = "\033[?7h";

    private final PrintStream out;
    private int printed;

    RedrawnLines(PrintStream out) {
        this.out = out;
    }

    /** Overwrites the previously printed lines. The number of lines must not decrease. */
    void show(List<String> lines) {
        StringBuilder text = new StringBuilder(NO_WRAP);
        if (printed > 0) {
            text.append("\033[" + printed + "A");
        }
        for (String line : lines) {
            text.append('\r')
                    .append(TerminalText.render(line))
                    .append(CLEAR_TO_END)
                    .append('\n');
        }
        out.print(text.append(WRAP));
        out.flush();
        printed = lines.size();
    }
}
