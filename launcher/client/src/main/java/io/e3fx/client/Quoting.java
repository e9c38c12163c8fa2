package io.e3fx.client;

import io.e3fx.text.GoFormat;
import java.io.ByteArrayOutputStream;
import java.text.Normalizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Converts bytes to and from Go string literals. Invisible characters are escaped. */
final class Quoting {

    private static final String ESCAPED = "\"\\\n\r\t";
    private static final String ESCAPES = "\"\\nrt";

    private static final Pattern PART = Pattern.compile("([^\"\\\\]+)|\\\\([\"\\\\nrt])|\\\\x(\\p{XDigit}{2})"
            + "|\\\\(?:u|U(?=000|0010))((?<=u)\\p{XDigit}{4}|(?<=U)\\p{XDigit}{8})");

    private static final int FIRST_VARIATION_SELECTOR = 0xFE00;
    private static final int LAST_VARIATION_SELECTOR = 0xFE0F;
    private static final int DELETE = 0x7f;

    private Quoting() {}

    /** Whether the text is unambiguous without quotes. */
    static boolean isPlain(String text) {
        return !text.startsWith("\"")
                && !text.startsWith(" ")
                && !text.endsWith(" ")
                && text.codePoints().allMatch(Quoting::isVisible)
                && Normalizer.isNormalized(text, Normalizer.Form.NFC);
    }

    private static boolean isVisible(int codePoint) {
        return switch (Character.getType(codePoint)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR -> false;
            case Character.SPACE_SEPARATOR -> codePoint == ' ';
            default -> codePoint < FIRST_VARIATION_SELECTOR || codePoint > LAST_VARIATION_SELECTOR;
        };
    }

    static String quoted(byte[] bytes) {
        return GoFormat.quoted(bytes, text -> {
            // Escape text that is not in Unicode NFC, because it would look identical to its normalized form.
            boolean isNormalized = Normalizer.isNormalized(text, Normalizer.Form.NFC);
            return text.codePoints()
                    .mapToObj(codePoint -> escaped(codePoint, isNormalized))
                    .collect(Collectors.joining());
        });
    }

    private static String escaped(int codePoint, boolean isNormalized) {
        int known = ESCAPED.indexOf(codePoint);
        if (known >= 0) {
            return "\\" + ESCAPES.charAt(known);
        }
        if (isVisible(codePoint) && (isNormalized || codePoint < DELETE)) {
            return Character.toString(codePoint);
        }
        if (codePoint <= DELETE) {
            return "\\x%02x".formatted(codePoint);
        }
        return Character.isBmpCodePoint(codePoint) ? "\\u%04x".formatted(codePoint) : "\\U%08x".formatted(codePoint);
    }

    static Bytes parse(String text) {
        if (!text.startsWith("\"")) {
            return Bytes.of(text);
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        Matcher part = PART.matcher(text);
        int at = 1;
        for (; part.region(at, text.length()).lookingAt(); at = part.end()) {
            out.writeBytes(unescaped(part));
        }
        return text.startsWith("\"", at)
                ? Bytes.of(out.toByteArray()).concat(Bytes.of(text.substring(at + 1)))
                : Bytes.of(text);
    }

    private static byte[] unescaped(Matcher part) {
        if (part.group(2) != null) {
            return new byte[] {(byte) ESCAPED.charAt(ESCAPES.indexOf(part.group(2)))};
        }
        if (part.group(3) != null) {
            return new byte[] {(byte) Integer.parseInt(part.group(3), 16)};
        }
        return Bytes.of(part.group(4) == null ? part.group() : Character.toString(Integer.parseInt(part.group(4), 16)))
                .toArray();
    }
}
