package io.e3fx.app.keys.importexport;

import io.e3fx.keyspace.formats.TextFormat;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * A text as people copy it.
 *
 * @param meanings the formats that its author could mean. They follow from how it was built, and from no reader.
 */
record RandomText(String text, Set<TextFormat> meanings) {

    private static final List<String> PLAIN_VALUES =
            List.of("80", "db.example", "http://db:5432/a?b=c#d", "two words", "\u4f60\u597d", "a,b");

    private static final List<String> TRICKY_VALUES = List.of(
            "",
            "CORP\\tom",
            "logs\\app",
            "C:\\users",
            "^\\d+$",
            "a\\:b",
            "\\u4f60",
            "a\\",
            "30 # seconds",
            "end ",
            "\"quoted\"",
            "\"a\\nb\"",
            "'single' # note",
            "'open",
            "it's",
            "`ticks`",
            "\"first\nnext=line\"",
            "Error: try again",
            "{\"a\": [1]}",
            "$HOME",
            "sudo etcdctl put /x 1");

    private static final List<String> HEADINGS = List.of("Run these on the server:", "seed:", "Steps:", "script: |");

    static RandomText of(long seed) {
        // Neighbouring seeds give similar first numbers.
        Random random = new Random(new Random(seed).nextLong());
        RandomText built = switch (random.nextInt(8)) {
            case 0, 1, 2 -> settings(random);
            case 3 -> new RandomText(lines(random, "%s: %s"), EnumSet.of(TextFormat.YAML));
            case 4 -> json(random);
            case 5 -> new RandomText("key,value\n" + lines(random, "%s,%s"), EnumSet.of(TextFormat.CSV));
            case 6 -> new RandomText(puts(random, ""), EnumSet.of(TextFormat.COMMANDS));
            default -> putsBelowHeading(random);
        };
        return random.nextInt(5) == 0 ? new RandomText(built.text.replace("\n", "\r\n"), built.meanings) : built;
    }

    private static RandomText settings(Random random) {
        if (random.nextInt(5) == 0) {
            return new RandomText(lines(random, "export %s=%s"), EnumSet.of(TextFormat.ENV));
        }
        String comment = pick(random, List.of("", "", "# database\n"));
        String line = pick(random, List.of("%s=%s", "%s=%s", "%s = %s", "  %s=%s"));
        return switch (random.nextInt(3)) {
            case 0 -> new RandomText(comment + lines(random, line), EnumSet.of(TextFormat.ENV));
            case 1 -> {
                String text = comment + lines(random, "db.%s=%s");
                // Properties have no such escape.
                yield new RandomText(
                        text, EnumSet.of(text.contains("C:\\users") ? TextFormat.ENV : TextFormat.PROPERTIES));
            }
            default ->
                new RandomText(comment + lines(random, "db_%s=%s"), EnumSet.of(TextFormat.ENV, TextFormat.PROPERTIES));
        };
    }

    private static RandomText json(Random random) {
        String value = value(random).replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
        return new RandomText("{\"db\": {\n\"a\": \"" + value + "\"}, \"b\": 1}", EnumSet.of(TextFormat.JSON));
    }

    private static RandomText putsBelowHeading(Random random) {
        String text = pick(random, HEADINGS) + "\n" + puts(random, pick(random, List.of("    ", "  ", "- ")));
        return new RandomText(text, EnumSet.of(TextFormat.COMMANDS, TextFormat.YAML));
    }

    private static String puts(Random random, String indent) {
        String wrapper = pick(random, List.of("", "", "sudo ", "$ ", "ETCDCTL_API=3 ", "ls flag && "));
        return lines(random, indent + wrapper + "etcdctl put /%s '%s'");
    }

    private static String lines(Random random, String pattern) {
        StringBuilder text = new StringBuilder();
        for (int i = random.nextInt(1, 5); i > 0; i--) {
            text.append(pattern.formatted("KEY" + i, value(random))).append('\n');
        }
        return text.toString();
    }

    private static String value(Random random) {
        return pick(random, random.nextInt(3) == 0 ? TRICKY_VALUES : PLAIN_VALUES);
    }

    private static String pick(Random random, List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
