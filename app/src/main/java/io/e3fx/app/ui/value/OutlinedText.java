package io.e3fx.app.ui.value;

import io.e3fx.app.format.FieldPath;
import io.e3fx.app.format.Outline;
import io.e3fx.app.format.Setting;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A text on the screen, which is parsed once, when its settings are first needed. Thread-safe. */
final class OutlinedText {

    /** More suggestions than anyone reads before typing on. */
    static final int MAX_MATCHES = 50;

    /** A setting's path, and the offset at which the cursor goes to it. */
    record Match(String path, int offset) {}

    private final String name;
    private final String text;
    private Optional<Outline> outline = Optional.empty();
    private boolean isParsed;

    OutlinedText(String name, String text) {
        this.name = name;
        this.text = text;
    }

    boolean isOf(String otherName, String otherText) {
        return name.equals(otherName) && text.equals(otherText);
    }

    /** Whether the FX thread may parse it. */
    boolean isSmall() {
        return text.length() <= Expansion.MAX_SYNC_CHARS;
    }

    /** May be slow. */
    synchronized Optional<Outline> outline() {
        if (!isParsed) {
            outline = Outline.of(name, text);
            isParsed = true;
        }
        return outline;
    }

    /** Returns the setting with this path, then those whose paths end with it, and then those that contain it. May be slow. */
    List<Match> matches(String typed) {
        Optional<FieldPath> end = FieldPath.parse(typed);
        String part = typed.toLowerCase(Locale.ROOT);
        List<Match> exact = new ArrayList<>();
        List<Match> ending = new ArrayList<>();
        List<Match> containing = new ArrayList<>();
        for (Setting setting : outline().map(Outline::settings).orElse(List.of())) {
            Match match = new Match(FieldPath.of(setting), setting.isContainer() ? setting.start() : setting.from());
            if (match.path().equals(typed)) {
                // Most programs use the last of repeated settings.
                exact.addFirst(match);
            } else if (end.isPresent() && end.get().isEndOf(setting, true)) {
                ending.add(match);
            } else if (match.path().toLowerCase(Locale.ROOT).contains(part)) {
                containing.add(match);
            }
        }
        return Stream.of(exact, ending, containing)
                .flatMap(List::stream)
                .limit(MAX_MATCHES)
                .toList();
    }
}
