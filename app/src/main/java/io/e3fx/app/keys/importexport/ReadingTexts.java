package io.e3fx.app.keys.importexport;

import io.e3fx.client.Bytes;
import io.e3fx.keyspace.formats.FileEntry;
import io.e3fx.keyspace.formats.Readings;
import io.e3fx.keyspace.formats.Readings.Reading;
import io.e3fx.keyspace.task.Messages;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Words the ways to read a text, so that their difference shows in one short line. Stateless. */
final class ReadingTexts {

    private static final int MAX_CODE_POINTS = 40;

    /** How many equal characters are kept before the first difference. */
    private static final int LEAD_CODE_POINTS = 16;

    private ReadingTexts() {}

    static String label(Reading reading, Readings readings, Messages texts) {
        String format = texts.get("import.reading." + reading.format());
        if (reading.fault().isPresent()) {
            return texts.get("import.reading.invalid", format);
        }
        if (reading.difference().isEmpty()) {
            return texts.get("import.reading.noKey", format);
        }
        return texts.get("import.reading", format, sample(reading.difference().get(), readings));
    }

    /** Only the value, if the readings agree on the name. */
    private static String sample(FileEntry key, Readings readings) {
        List<FileEntry> others = readings.all().stream()
                .map(Reading::difference)
                .flatMap(Optional::stream)
                .filter(other -> !other.equals(key))
                .toList();
        boolean sharesName =
                !others.isEmpty() && others.stream().map(FileEntry::name).allMatch(key.name()::equals);
        if (!sharesName || key.value().isEmpty()) {
            return excerpt(key.name().text() + " = " + key.value().text(), 0);
        }
        int same = sharedLength(key.value(), others.getFirst().value());
        return excerpt(key.value().text(), Math.max(0, same - LEAD_CODE_POINTS));
    }

    private static int sharedLength(Bytes one, Bytes other) {
        return Arrays.mismatch(
                one.text().codePoints().toArray(), other.text().codePoints().toArray());
    }

    /** Returns the start of a text, with signs for the characters that would not show. */
    static String excerpt(String text, int skippedCodePoints) {
        StringBuilder shown = new StringBuilder(skippedCodePoints > 0 ? "\u2026" : "");
        text.codePoints().skip(skippedCodePoints).limit(MAX_CODE_POINTS).forEach(c -> shown.appendCodePoint(sign(c)));
        if (text.codePointCount(0, text.length()) > skippedCodePoints + MAX_CODE_POINTS) {
            shown.append('\u2026');
        }
        return shown.toString().replaceAll("^ | $", "\u2423");
    }

    private static int sign(int codePoint) {
        return switch (codePoint) {
            case '\t' -> '\u21e5';
            case '\n', '\r' -> '\u21b5';
            default -> Character.isISOControl(codePoint) ? '\ufffd' : codePoint;
        };
    }
}
