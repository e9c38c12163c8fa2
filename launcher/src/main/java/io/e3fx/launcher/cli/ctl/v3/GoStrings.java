package io.e3fx.launcher.cli.ctl.v3;

import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Texts as Go's programs print and take them. */
final class GoStrings {

    /** Inside double quotes. */
    static final String QUOTED = "\"((?:[^\"\\\\]|\\\\.)*)\"";

    private static final String ESCAPED = "abfnrtv\\\"'";
    private static final String ESCAPES = "\u0007\b\f\n\r\t\u000b\\\"'";
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|([0-7]{3})|(.))");

    private static final String[] SIZES = {"B", "kB", "MB", "GB", "TB"};
    private static final int THOUSAND = 1000;

    private GoStrings() {}

    /** In double quotes, with escapes for what can't be seen. */
    static String quoted(byte[] bytes) {
        StringBuilder text = new StringBuilder("\"");
        int next = 0;
        while (next < bytes.length) {
            int length = Math.min(length(bytes[next]), bytes.length - next);
            try {
                String character = StandardCharsets.UTF_8
                        .newDecoder()
                        .decode(ByteBuffer.wrap(bytes, next, length))
                        .toString();
                text.append(escaped(character.codePointAt(0)));
                next += length;
            } catch (CharacterCodingException _) {
                text.append(hexadecimal(bytes[next]));
                next++;
            }
        }
        return text.append('"').toString();
    }

    /** How many bytes the character has that begins so. */
    private static int length(byte first) {
        int ones = Integer.numberOfLeadingZeros(~(first << 24));
        return ones < 2 ? 1 : ones;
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

    /** Each byte as {@code \x2f}. */
    static String hexadecimal(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (byte b : bytes) {
            text.append(hexadecimal(b));
        }
        return text.toString();
    }

    /** The bytes of what stands between double quotes. */
    static byte[] unquoted(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        Matcher escape = ESCAPE.matcher(text);
        int end = 0;
        while (escape.find()) {
            bytes.writeBytes(text.substring(end, escape.start()).getBytes(StandardCharsets.UTF_8));
            end = escape.end();
            if (escape.group(1) != null) {
                bytes.write(Integer.parseInt(escape.group(1), 16));
            } else if (escape.group(2) != null) {
                int character = Integer.parseInt(escape.group(2), 16);
                bytes.writeBytes(Character.toString(character).getBytes(StandardCharsets.UTF_8));
            } else if (escape.group(3) != null) {
                bytes.write(Integer.parseInt(escape.group(3), 8));
            } else {
                int known = ESCAPED.indexOf(escape.group(4));
                bytes.write(known < 0 ? escape.group(4).charAt(0) : ESCAPES.charAt(known));
            }
        }
        bytes.writeBytes(text.substring(end).getBytes(StandardCharsets.UTF_8));
        return bytes.toByteArray();
    }

    /** Such as {@code 20 kB}. */
    static String size(long bytes) {
        int unit = 0;
        BigDecimal size = BigDecimal.valueOf(bytes);
        while (size.compareTo(BigDecimal.valueOf(THOUSAND)) >= 0 && unit < SIZES.length - 1) {
            size = size.movePointLeft(3);
            unit++;
        }
        boolean isExact = unit == 0 || size.compareTo(BigDecimal.TEN) >= 0;
        return size.setScale(isExact ? 0 : 1, RoundingMode.HALF_UP) + " " + SIZES[unit];
    }
}
