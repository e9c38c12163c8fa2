package io.e3fx.launcher.cli.terminal;

import io.e3fx.os.NativeText;
import io.e3fx.os.OperatingSystem;
import io.e3fx.os.UserCommand;
import io.e3fx.os.WindowsConsole;
import java.io.BufferedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/** The standard streams of a command. Thread-safe if the streams are. */
public final class Console {

    private static final int MAX_PASSWORD_BYTES = 4096;
    private static final int BUFFER_BYTES = 1 << 16;

    private final InputStream in;
    private final PrintStream out;
    private final PrintStream err;
    private final PrintStream textOut;
    private final PrintStream textErr;
    private final boolean ofProcess;
    private final boolean terminal;
    private final boolean understandsAnsi;

    /** Creates a console that is not a terminal. */
    public Console(InputStream in, PrintStream out, PrintStream err) {
        this(in, out, err, false, false, false);
    }

    Console(
            InputStream in,
            PrintStream out,
            PrintStream err,
            boolean ofProcess,
            boolean terminal,
            boolean understandsAnsi) {
        this.in = in;
        this.out = new LineFeedStream(out);
        this.err = new LineFeedStream(err);
        this.textOut = TerminalText.rendering(this.out);
        this.textErr = TerminalText.rendering(this.err);
        this.ofProcess = ofProcess;
        this.terminal = terminal;
        this.understandsAnsi = understandsAnsi;
    }

    /** Uses the process's standard streams. Output is UTF-8 regardless of the locale. */
    public static Console ofProcess() {
        boolean terminal = Optional.ofNullable(System.console())
                .filter(java.io.Console::isTerminal)
                .isPresent();
        boolean understandsAnsi = terminal && (!OperatingSystem.current().isWindows() || WindowsConsole.enableAnsi());
        return new Console(System.in, System.out, System.err, true, terminal, understandsAnsi);
    }

    public InputStream in() {
        return in;
    }

    /** Standard output for tables and messages, which {@link TerminalText} escapes. */
    public PrintStream out() {
        return textOut;
    }

    /** Standard error, which is escaped likewise. */
    public PrintStream err() {
        return textErr;
    }

    /** Standard output without escaping, for values, scripts and help. */
    public PrintStream rawOut() {
        return out;
    }

    /** Returns a buffer for {@link #rawOut}, which saves a system call for each line. The caller must flush it. */
    public PrintStream bufferedRawOut() {
        return new LineFeedStream(new BufferedOutputStream(out, BUFFER_BYTES), false);
    }

    PrintStream rawErr() {
        return err;
    }

    /** Returns whether these are the process's standard streams. Only then may a command control how the JVM exits. */
    public boolean isProcessConsole() {
        return ofProcess;
    }

    /** Returns whether input and output are attached to a terminal, which allows prompts. */
    public boolean isTerminal() {
        return terminal;
    }

    /** Returns whether this is a terminal that interprets escape sequences. Windows' legacy console prints them. */
    boolean understandsAnsi() {
        return understandsAnsi;
    }

    /**
     * Prompts for confirmation.
     *
     * @return whether the next line of standard input is "y" or "yes"
     */
    public boolean confirm(String promptText) throws IOException {
        textOut.print(promptText + " [y/N] ");
        out.flush();
        String reply = readLine().trim().toLowerCase(Locale.ROOT);
        return reply.equals("y") || reply.equals("yes");
    }

    /** Standard output for data. Unlike {@link #out}, it throws if a write fails, and closing it has no effect. */
    public OutputStream checkedOut() {
        return new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                write(new byte[] {(byte) b});
            }

            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(bytes, offset, length);
                if (isOutputClosed()) {
                    throw new IOException("cannot write to standard output");
                }
            }
        };
    }

    /** Returns whether writing the output has failed, as it does on a broken pipe. */
    public boolean isOutputClosed() {
        return out.checkError();
    }

    /**
     * Prompts for a password without echo on a terminal, and otherwise reads the next line of standard input.
     *
     * @throws IOException if no password can be read
     */
    public String readPassword(String prompt) throws IOException {
        return readPassword(prompt, out);
    }

    /** Reads a password likewise. Without a terminal, the prompt goes to {@code fallback}. */
    public String readPassword(String prompt, PrintStream fallback) throws IOException {
        // On Windows, Java's Console would replace the characters that the code page lacks.
        java.io.Console terminal = ofProcess && !WindowsConsole.INPUT.isAttached() ? System.console() : null;
        if (terminal != null && terminal.isTerminal()) {
            char[] password = terminal.readPassword("%s", TerminalText.render(prompt));
            if (password == null) {
                throw new EOFException("no password was given");
            }
            String typed = new String(password);
            if (!NativeText.canEncode(typed)) {
                throw new IOException("cannot read this password" + NativeText.LOCALE_ADVICE);
            }
            return typed;
        }
        // Java provides no Console if the output is redirected. Standard input may still be a terminal, so disable its
        // echo.
        try (TerminalEcho echo = ofProcess ? TerminalEcho.off() : TerminalEcho.unchanged()) {
            PrintStream shown = echo.isOff() ? err : fallback;
            shown.print(TerminalText.render(prompt));
            shown.flush();
            String line = readLine();
            shown.println();
            return line;
        }
    }

    /**
     * Returns a password that is about to be stored.
     *
     * @throws IOException if some of its bytes were replaced, so that no other client could log in with it
     */
    public static String requireDecoded(String password) throws IOException {
        if (NativeText.hasReplacement(password)) {
            throw new IOException("the password is not valid UTF-8");
        }
        return password;
    }

    /**
     * Starts a process whose output goes to this console, and closes the pipe to its standard input.
     *
     * @throws IOException if the program cannot be started
     */
    public Process start(ProcessBuilder builder) throws IOException {
        if (ofProcess) {
            out.flush();
            builder.redirectOutput(ProcessBuilder.Redirect.INHERIT);
            builder.redirectError(ProcessBuilder.Redirect.INHERIT);
        }
        Process process = UserCommand.start(builder);
        process.getOutputStream().close();
        if (!ofProcess) {
            Thread.ofVirtual().start(() -> copy(process.getInputStream(), out));
            Thread.ofVirtual().start(() -> copy(process.getErrorStream(), err));
        }
        return process;
    }

    private static void copy(InputStream from, OutputStream to) {
        try (from) {
            from.transferTo(to);
        } catch (IOException _) {
            // The process has exited, or the output was closed.
        }
    }

    private String readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        int b = in.read();
        while (b >= 0 && b != '\n') {
            line.write(b);
            if (line.size() > MAX_PASSWORD_BYTES) {
                throw new IOException("the password is longer than " + MAX_PASSWORD_BYTES + " bytes");
            }
            b = in.read();
        }
        String text = line.toString(StandardCharsets.UTF_8);
        return text.endsWith("\r") ? text.substring(0, text.length() - 1) : text;
    }
}
