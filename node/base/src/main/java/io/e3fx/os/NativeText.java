package io.e3fx.os;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Text that crosses the border to the operating system: arguments, variables and file names. Java converts it with the
 * locale's charset, and silently replaces what does not fit. Stateless.
 */
public final class NativeText {

    /** Ends a message such as "cannot use this name". */
    public static final String LOCALE_ADVICE = " in this locale: set LC_ALL to a UTF-8 locale, such as C.UTF-8";

    /** A byte that is not valid UTF-8 is added to this lone surrogate, as in Python's {@code surrogateescape}. */
    private static final int RAW_BYTES = 0xdc00;

    private NativeText() {}

    static Charset charset() {
        return Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"), UTF_8);
    }

    /** Whether the text reaches another program or the file system unchanged. */
    public static boolean canEncode(String text) {
        // Windows takes UTF-16.
        return OperatingSystem.current().isWindows() || charset().newEncoder().canEncode(text);
    }

    /** Whether Java may have replaced some bytes when it decoded the text. */
    public static boolean hasReplacement(String text) {
        return text.indexOf('\ufffd') >= 0;
    }

    /** Whether the last name of a listed file survives as a string. */
    public static boolean hasDecodableName(Path file) {
        try {
            Path name = file.getFileName();
            return name == null || !hasReplacement(name.toString()) || file.endsWith(name.toString());
        } catch (InvalidPathException _) {
            return false;
        }
    }

    /**
     * Converts a name from an argument or a variable.
     *
     * @throws InvalidPathException also if Java has replaced bytes of the name or the working directory, so that the
     *     path would lead elsewhere. A directory that really has such a name is accepted.
     */
    public static Path path(String name) {
        Path path = Path.of(name);
        File absolute = new File(name).getAbsoluteFile();
        for (File file = absolute; file != null; file = file.getParentFile()) {
            if (hasReplacement(file.getName()) && !file.exists()) {
                throw new InvalidPathException(file.getPath(), "not valid in the charset of this locale");
            }
        }
        return path;
    }

    /** Explains why a string is not a path. */
    public static String describe(InvalidPathException failure) {
        String name = failure.getInput();
        if (canEncode(name) && !hasReplacement(name)) {
            return String.valueOf(failure.getMessage());
        }
        return checkText(List.of(name)).orElse("cannot use the file name " + withAdvice(name));
    }

    /** Ends a message such as "cannot use" with a file name that does not fit the locale, and the remedy. */
    public static String withAdvice(String name) {
        return name
                + (hasReplacement(name) ? " in this locale: set LC_ALL to a locale with its charset" : LOCALE_ADVICE);
    }

    /** Decodes UTF-8, and keeps all other bytes so that {@link #bytes} restores them. */
    public static String decode(byte[] bytes) {
        CharsetDecoder decoder = UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer out = CharBuffer.allocate(bytes.length);
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (RAW_BYTES + Byte.toUnsignedInt(in.get())));
        }
        return out.flip().toString();
    }

    /** Returns a reader whose lines are {@linkplain #decode decoded} likewise. Read only whole lines from it. */
    public static BufferedReader lines(InputStream in) {
        return new BufferedReader(new InputStreamReader(in, ISO_8859_1)) {
            @Override
            public @Nullable String readLine() throws IOException {
                String line = super.readLine();
                return line == null ? null : decode(line.getBytes(ISO_8859_1));
            }
        };
    }

    /** The inverse of {@link #decode}. */
    public static byte[] bytes(String text) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        text.codePoints().forEach(codePoint -> {
            if (isRawByte(codePoint)) {
                out.write(codePoint - RAW_BYTES);
            } else {
                out.writeBytes(Character.toString(codePoint).getBytes(UTF_8));
            }
        });
        return out.toByteArray();
    }

    /** Returns an error message if an argument has raw bytes. It omits the argument, which may be a password. */
    public static Optional<String> checkText(List<String> arguments) {
        return arguments.stream().flatMapToInt(String::codePoints).anyMatch(NativeText::isRawByte)
                ? Optional.of("an argument is not valid UTF-8: convert it, or set LC_ALL to a locale with its charset")
                : Optional.empty();
    }

    private static boolean isRawByte(int codePoint) {
        return codePoint >= RAW_BYTES + 0x80 && codePoint <= RAW_BYTES + 0xff;
    }
}
