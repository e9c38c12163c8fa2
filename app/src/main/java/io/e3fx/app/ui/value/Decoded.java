package io.e3fx.app.ui.value;

import io.e3fx.app.format.FieldPath;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.format.JsonSettings;
import io.e3fx.app.format.Outline;
import io.e3fx.app.format.Setting;
import io.e3fx.app.ui.UnixTime;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.Formats;
import io.e3fx.keyspace.syntax.Reformatted;
import java.util.Optional;
import java.util.function.Supplier;

/** The readable form of a range of a value. It is only shown, and never written. Immutable. */
sealed interface Decoded {

    int from();

    int to();

    record Time(int from, int to, UnixTime time) implements Decoded {}

    /**
     * JSON inside a string.
     *
     * @param path the setting's path; empty if the whole value is the string
     */
    record Json(int from, int to, String path, String formatted) implements Decoded {}

    /** Returns what is encoded at an offset. A time needs no outline, and is found in any text. May be slow. */
    static Optional<Decoded> at(String text, int offset, Supplier<Optional<Outline>> outline) {
        return time(text, offset)
                .or(() -> outline.get()
                        .map(known -> known.at(offset).flatMap(Decoded::json))
                        .orElseGet(() -> wholeString(text)));
    }

    private static Optional<Decoded> time(String text, int offset) {
        int start = offset;
        int end = offset;
        while (start > 0 && isOfNumber(text.charAt(start - 1))) {
            start--;
        }
        while (end < text.length() && isOfNumber(text.charAt(end))) {
            end++;
        }
        int from = start;
        int to = end;
        return UnixTime.parse(text.substring(from, to)).map(time -> new Time(from, to, time));
    }

    /** Letters count too, so that the digits of a hash are no time. */
    private static boolean isOfNumber(char c) {
        return c == '.' || (c <= Byte.MAX_VALUE && Character.isLetterOrDigit(c));
    }

    private static Optional<Decoded> json(Setting setting) {
        if (setting.isContainer()) {
            return Optional.empty();
        }
        return formatted(setting.text())
                .map(json -> new Json(setting.from(), setting.to(), FieldPath.of(setting), json));
    }

    private static Optional<Decoded> wholeString(String text) {
        if (!text.startsWith("\"")) {
            return Optional.empty();
        }
        return JsonSettings.parse("[" + text + "]")
                .filter(list -> list.children().size() == 1)
                .flatMap(list -> formatted(list.children().getFirst().text()))
                .map(json -> new Json(0, text.length(), "", json));
    }

    private static Optional<String> formatted(String text) {
        if (JsonSettings.parse(text).filter(root -> !root.children().isEmpty()).isEmpty()) {
            return Optional.empty();
        }
        return Formats.pretty(Format.JSON, text) instanceof Reformatted.Done(String pretty)
                ? Optional.of(JsonEscapes.readable(pretty.strip()))
                : Optional.empty();
    }
}
