package io.e3fx.app.shell.workspace;

import io.e3fx.app.shell.workspace.KeysStep.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;

/**
 * The races that need too many steps to arise by chance. A word is a {@link Kind} or a pause in milliseconds, and {@code
 * A|B} is one of the two. A step acts on the story's key, or on a key below it if it ends with a slash. A number after a colon
 * is the step's own.
 */
enum KeysStory {
    LATE_VALUE("PUT 300 HOLD_READS OPEN 100 PUT|DELETE_KEY 300 RELEASE"),
    LATE_LISTING(
            "PUT/ 300 GO_TO 400 ALL_LEVELS|0|0 SEARCH_NAMES:2 400 HOLD_READS REFRESH 300 PUT/|DELETE_KEY/ 300 RELEASE"),
    LATE_COUNT("DELETE_KEY PUT/ 2000 HOLD_READS PUT 2000 DELETE_KEY 300 RELEASE"),
    LATE_SAVE(
            "PUT 300 OPEN 400 TYPE HOLD_WRITE|HOLD_WRITE|LOSE_WRITE SAVE|SAVE|SAVE_ALL 100|400|400 DELETE_KEY|DELETE_KEY|PUT"
                    + " TYPE|0|0 300 RELEASE"),
    DRAFT_GAINS_KEY("DELETE_BELOW PUT 300 OPEN 400 TYPE PUT/ 400 CLICK OPEN 400 TYPE DELETE_BELOW|SAVE 900 CLICK OPEN"),
    RENAME_WITH_DRAFT("PUT 300 OPEN 400 TYPE LOSE_WRITE|0 RENAME 900 TYPE UNDO|SAVE|RESTART"),
    /** A hidden tab narrows its watch, which leaves a gap but no broken connection. */
    READ_OVER_GAP("PUT/ 300 GO_TO 400 HIDE FLOOD:2 400 HOLD_READS REFRESH 100 DELETE_KEY/|PUT/ SHOW 4000 RELEASE"),
    SAVE_OVER_GAP("PUT 300 OPEN 400 TYPE HOLD_WRITE SAVE 300 HIDE FLOOD:2 DELETE_KEY|PUT 400 SHOW 4000 RELEASE"),
    LATE_POLL(
            "DELETE_BELOW PUT 300 OPEN 400 FLOOD:1 2000 PUT 300 HIDE HOLD_READS SHOW 300 PUT|DELETE_KEY 300 CHECK_OPEN_ROW"),
    LATE_OVERDUE_KEY("DELETE_KEY 300 PUT_WITH_TTL OPEN 400 REFRESH_TTL HOLD_READS 4400 DELETE_KEY|PUT 300 RELEASE"),
    LAGGING_MEMBER(
            "PUT/ 300 GO_TO 400 ALL_LEVELS|0 400 READ_FROM_LAGGING DELETE_KEY/|PUT/ 400 REFRESH SEARCH_NAMES:2 900"),
    LAGGING_MEMBER_AFTER_GAP(
            "PUT/ 300 GO_TO 400 ALL_LEVELS|0 400 READ_FROM_LAGGING DELETE_KEY/|PUT/ COMPACT DROP_WATCH:1 3000"),
    MARKER_BELOW_KEY("DELETE_BELOW PUT PUT_MARKER/ GO_TO_TOP 400 ALL_LEVELS SEARCH_NAMES:2|SEARCH_PATH 900");

    private final String words;

    KeysStory(String words) {
        this.words = words;
    }

    /** Consecutive seeds have different stories. */
    static KeysStory of(KeysSetup setup, long seed) {
        List<KeysStory> stories =
                Stream.of(values()).filter(story -> story.suits(setup)).toList();
        return stories.get((int) ((seed + setup.ordinal() * 3L) % stories.size()));
    }

    boolean suits(KeysSetup setup) {
        return switch (this) {
            case LATE_VALUE, LATE_LISTING, LATE_SAVE, RENAME_WITH_DRAFT -> true;
            case LATE_COUNT, DRAFT_GAINS_KEY, READ_OVER_GAP, SAVE_OVER_GAP, LATE_POLL -> !setup.isV2();
            case LATE_OVERDUE_KEY -> setup.isV2();
            case LAGGING_MEMBER, LAGGING_MEMBER_AFTER_GAP -> setup == KeysSetup.V2_THREE_MEMBERS;
            case MARKER_BELOW_KEY -> setup == KeysSetup.V3_MARKERS;
        };
    }

    /** Begins and ends with a check. {@code choice} returns a number below the given one. */
    List<KeysStep> steps(KeysSetup setup, String key, IntUnaryOperator choice) {
        List<KeysStep> steps = new ArrayList<>();
        for (String choices : ("RETURN CHECK " + words + " CHECK").split(" ", -1)) {
            String[] options = choices.split("\\|", -1);
            steps.add(step(setup, options[choice.applyAsInt(options.length)], key, "y" + (100 + steps.size()), choice));
        }
        return steps;
    }

    private static KeysStep step(KeysSetup setup, String word, String key, String value, IntUnaryOperator choice) {
        if (Character.isDigit(word.charAt(0))) {
            return new KeysStep(Kind.WAIT, "", "", "", Math.max(0, Integer.parseInt(word) - 10) / 5);
        }
        String[] parts = word.replace("/", "").split(":", -1);
        String target = word.contains("/") ? key + setup.separator() + "a" : key;
        // A multiple of three would aim the step at another key.
        int number = parts.length > 1 ? Integer.parseInt(parts[1]) : choice.applyAsInt(20) * 3 + 1;
        String other = setup.separator() + "b" + setup.separator() + "ab";
        return switch (parts[0]) {
            case "PUT_MARKER" -> new KeysStep(Kind.PUT, target, other, KeysSetup.MARKER, number);
            case "GO_TO_TOP" -> new KeysStep(Kind.GO_TO, "", other, value, number);
            default -> new KeysStep(Kind.valueOf(parts[0]), target, other, value, number);
        };
    }
}
