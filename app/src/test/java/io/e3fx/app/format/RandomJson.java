package io.e3fx.app.format;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Generates one-line JSON with uneven spacing, odd spellings and duplicate names. Each leaf is a unique number or string. */
public final class RandomJson {
    private static final List<String> NAMES = List.of("a", "b", "c", "d.e", "\\u4e0a", "x\\/y", "", "q\\\"", "id");
    private static final List<String> LEAVES =
            List.of("%d", "%d.50", "-%dE+2", "\"\\/%d, {:\"", "\"\\u4e0a \\\"%d\\\\\"", "\"\u6d77%d\"");
    private static final List<String> CONSTANTS = List.of("true", "null", "{}", "[ ]", "{ }");

    private final Random random;
    private final List<String> leaves = new ArrayList<>();
    private final String text;

    public RandomJson(long seed) {
        random = new Random(seed);
        text = container(0) + pick(List.of("", "", "\n", "\r\n"));
    }

    public String text() {
        return text;
    }

    /** The spellings of the leaves, each of which occurs once in the text. There are at least two. */
    public List<String> leaves() {
        return leaves;
    }

    private String container(int depth) {
        boolean isObject = random.nextInt(3) > 0;
        StringBuilder out = new StringBuilder(isObject ? "{" : "[").append(gap());
        int size = 2 + random.nextInt(4);
        for (int i = 0; i < size; i++) {
            out.append(i == 0 ? "" : gap() + "," + gap())
                    .append(isObject ? '"' + pick(NAMES) + '"' + gap() + ":" + gap() : "");
            int kind = depth == 0 && i < 2 ? 9 : random.nextInt(10);
            out.append(kind < 3 && depth < 4 ? container(depth + 1) : kind == 3 ? pick(CONSTANTS) : leaf());
        }
        return out.append(gap()).append(isObject ? "}" : "]").toString();
    }

    private String leaf() {
        leaves.add(pick(LEAVES).formatted(100_000 + leaves.size()));
        return leaves.getLast();
    }

    private String gap() {
        return pick(List.of("", "", "", " ", "\t "));
    }

    private String pick(List<String> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
