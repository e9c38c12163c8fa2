package io.e3fx.text;

import io.e3fx.os.NativeText;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** String literals, booleans, timestamps and paths in Go's formats, which etcd and etcdctl use. */
public final class GoFormat {

    /** A regular expression that matches a string literal and captures the text between the quotes. */
    public static final String QUOTED = "\"((?:[^\"\\\\]|\\\\.)*+)\"";

    private static final String ESCAPED = "abfnrtv\\\"'";
    private static final String ESCAPES = "\u0007\b\f\n\r\t\u000b\\\"'";
    private static final Pattern ESCAPE = Pattern.compile(
            "\\\\(?:x([0-9a-fA-F]{2})|(u[0-9a-fA-F]{4}|U00(?:0[0-9a-fA-F]|10)[0-9a-fA-F]{4})|([0-7]{3})|(.))");

    private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd'T'HH:mm:ss")
            .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
            .appendLiteral('Z')
            .toFormatter(Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private GoFormat() {}

    /** Quotes text as Go's {@code strconv.Quote} does. */
    public static String quoted(String text) {
        return quoted(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Quotes bytes as Go's {@code strconv.Quote} does: bytes that are not valid UTF-8 are escaped one by one. */
    public static String quoted(byte[] bytes) {
        return quoted(
                bytes, text -> text.codePoints().mapToObj(GoFormat::escaped).collect(Collectors.joining()));
    }

    /** Quotes bytes. Applies {@code escape} to each part that is valid UTF-8. */
    public static String quoted(byte[] bytes, UnaryOperator<String> escape) {
        StringBuilder out = new StringBuilder("\"");
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        ByteBuffer in = ByteBuffer.wrap(bytes);
        CharBuffer valid = CharBuffer.allocate(bytes.length);
        while (in.hasRemaining()) {
            CoderResult result = decoder.decode(in, valid.clear(), true);
            out.append(escape.apply(valid.flip().toString()));
            for (int i = result.isError() ? result.length() : 0; i > 0; i--) {
                out.append(hexadecimal(in.get()));
            }
        }
        return out.append('"').toString();
    }

    private static String escaped(int character) {
        int known = character == '\'' ? -1 : ESCAPES.indexOf(character);
        if (known >= 0) {
            return "\\" + ESCAPED.charAt(known);
        }
        if (character < ' ' || character == 0x7f) {
            return hexadecimal((byte) character);
        }
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.UNASSIGNED,
                    Character.PRIVATE_USE,
                    Character.SPACE_SEPARATOR,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR ->
                character == ' ' ? " " : String.format(character > 0xffff ? "\\U%08x" : "\\u%04x", character);
            default -> Character.toString(character);
        };
    }

    private static String hexadecimal(byte b) {
        return "\\x" + HexFormat.of().toHexDigits(b);
    }

    /** Escapes every byte in the form {@code \x2f}. */
    public static String hexadecimal(byte[] bytes) {
        return HexFormat.of().withPrefix("\\x").formatHex(bytes);
    }

    /** Unescapes the content of a string literal, given without its quotes. */
    public static byte[] unquoted(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Matcher escape = ESCAPE.matcher(text);
        int end = 0;
        while (escape.find()) {
            bytes.writeBytes(NativeText.bytes(text.substring(end, escape.start())));
            end = escape.end();
            if (escape.group(1) != null) {
                bytes.write(Integer.parseInt(escape.group(1), 16));
            } else if (escape.group(2) != null) {
                int character = Integer.parseInt(escape.group(2).substring(1), 16);
                bytes.writeBytes(Character.toString(character).getBytes(StandardCharsets.UTF_8));
            } else if (escape.group(3) != null) {
                bytes.write(Integer.parseInt(escape.group(3), 8));
            } else {
                int known = ESCAPED.indexOf(escape.group(4));
                bytes.write(known < 0 ? escape.group(4).charAt(0) : ESCAPES.charAt(known));
            }
        }
        bytes.writeBytes(NativeText.bytes(text.substring(end)));
        return bytes.toByteArray();
    }

    /** Formats a time as RFC 3339 in UTC, without trailing zeros in the fraction. */
    public static String time(Instant time) {
        return TIME.format(time);
    }

    /** Parses a boolean as {@code strconv.ParseBool} does. Returns empty for any other text. */
    public static Optional<Boolean> parseBoolean(String text) {
        return switch (text) {
            case "1", "t", "T", "true", "TRUE", "True" -> Optional.of(true);
            case "0", "f", "F", "false", "FALSE", "False" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /**
     * Returns an absolute path without empty, "." and ".." segments, as {@code path.Clean("/" + path)} does. Only the
     * root ends in a slash.
     */
    public static String cleanPath(String path) {
        Deque<String> parts = new ArrayDeque<>();
        for (String part : path.split("/", -1)) {
            switch (part) {
                case "", "." -> {}
                case ".." -> parts.pollLast();
                default -> parts.addLast(part);
            }
        }
        return "/" + String.join("/", parts);
    }

    /** Like {@link #cleanPath}, but keeps a trailing slash, as Go's HTTP server does. */
    public static String canonicalPath(String path) {
        String clean = cleanPath(path);
        return path.endsWith("/") && !clean.equals("/") ? clean + "/" : clean;
    }
}
