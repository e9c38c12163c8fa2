package io.e3fx.app.format;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Writes random texts, notes where it puts each setting, and expects the outline to report the same. */
class OutlinePlacesTest {

    private record Place(String name, int start, int nameEnd, String value, int from, int to) {}

    @ParameterizedTest
    @EnumSource
    void eachPlaceHoldsItsSetting(Syntax syntax) {
        for (int seed = 0; seed < 300; seed++) {
            Writer writer = new Writer(syntax, new Random(seed));
            String text = writer.write();
            String context = "seed " + seed + ":\n" + text;

            Outline outline = Outline.of(syntax, text).orElseThrow(() -> new AssertionError(context));

            assertThat(outline.settings())
                    .as(context)
                    .filteredOn(setting -> !setting.isContainer())
                    .map(it -> new Place(it.name(), it.start(), it.nameEnd(), it.text(), it.from(), it.to()))
                    .containsExactlyElementsOf(writer.places);
            for (Setting setting : outline.settings()) {
                String path = FieldPath.of(setting);
                Setting parent = setting.parent().orElseThrow();
                assertThat(text.substring(setting.start(), setting.nameEnd()).replaceAll("^\"|\"$", ""))
                        .as(context)
                        .isEqualTo(setting.name());
                assertThat(setting.from()).as(context).isBetween(parent.from(), setting.to());
                assertThat(setting.to()).as(context).isLessThanOrEqualTo(parent.to());
                assertThat(outline.get(path)).as(context).containsSame(setting);
                assertThat(outline.endingWith(FieldPath.parse(path).orElseThrow(), false))
                        .as(context)
                        .contains(setting);
                if (!setting.isContainer()) {
                    assertThat(outline.at(setting.from() + 1)).as(context).containsSame(setting);
                }
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void editedTextHasNoOutlineOrOneWithinIt(Syntax syntax) {
        String typed = "\"'\\[]{}#&*!?|>-:=,./ \t\n\ra1";
        for (int seed = 0; seed < 500; seed++) {
            Random random = new Random(seed);
            StringBuilder text =
                    new StringBuilder(new Writer(syntax, random).write().replaceFirst("(😀中){9,}+", ""));
            for (int i = random.nextInt(3); i >= 0; i--) {
                int at = random.nextInt(text.length() + 1);
                int end = random.nextInt(10) == 0 ? text.length() : at + random.nextInt(3);
                text.replace(at, end, String.valueOf(typed.charAt(random.nextInt(typed.length()))));
            }

            assertThatCode(() -> {
                        SyntaxErrors.of("a." + syntax, text.toString());
                        Outline.of(syntax, text.toString()).stream()
                                .flatMap(outline -> outline.settings().stream())
                                .forEach(setting -> {
                                    assertThat(setting.nameEnd()).isBetween(setting.start(), text.length());
                                    assertThat(setting.to()).isBetween(setting.from(), text.length());
                                });
                    })
                    .as("seed %d:%n%s", seed, text)
                    .doesNotThrowAnyException();
        }
    }

    private static final class Writer {
        private final Syntax syntax;
        private final Random random;
        private final String newline;
        private final StringBuilder out = new StringBuilder();
        private final List<Place> places = new ArrayList<>();
        private int nameCount;

        Writer(Syntax syntax, Random random) {
            this.syntax = syntax;
            this.random = random;
            newline = pick("\n", "\r\n");
        }

        String write() {
            out.append(pick("", "", "\uFEFF"));
            // Longer than the buffers of the parsers.
            out.append(pick("", "# " + "😀中".repeat(300 + random.nextInt(3000)) + newline));
            switch (syntax) {
                case JSON -> bracketed(":", 0, true);
                case YAML -> {
                    block("");
                    if (random.nextBoolean()) {
                        out.append("---").append(newline);
                        block("");
                    }
                }
                case PROPERTIES, ENV -> lines();
                case TOML, INI, LINES -> {
                    lines();
                    for (int i = random.nextInt(3); i > 0; i--) {
                        String name = "s" + nameCount++;
                        out.append(syntax == Syntax.TOML ? pick("[%s]", "[[%s]]", "[ %s . \"中😀\" ]") : "[%s]");
                        out.replace(out.indexOf("%s"), out.indexOf("%s") + 2, name)
                                .append(newline);
                        lines();
                    }
                }
            }
            return out.toString();
        }

        private void lines() {
            for (int i = 1 + random.nextInt(4); i > 0; i--) {
                out.append(pick("", newline, "# 😀 a=b" + newline));
                out.append(syntax == Syntax.ENV ? pick("", "export ") : "");
                out.append(syntax == Syntax.TOML ? pick("", "d" + nameCount++ + ".") : "");
                int start = out.length();
                String name = name();
                int nameEnd = out.length();
                out.append(syntax == Syntax.PROPERTIES ? pick("=", " : ", " ") : pick("=", " = "));
                value(name, start, nameEnd, 0);
                out.append(syntax == Syntax.TOML || syntax == Syntax.ENV ? pick("", " # 😀]") : "");
                out.append(newline);
            }
        }

        private void block(String indent) {
            for (int i = 1 + random.nextInt(3); i > 0; i--) {
                out.append(pick("", "# 😀" + newline)).append(indent);
                int start = out.length();
                String name = name();
                int nameEnd = out.length();
                out.append(':').append(pick("", "", " &a"));
                int shape = random.nextInt(indent.length() < 4 ? 5 : 3);
                if (shape >= 3) {
                    out.append(newline).append(shape == 3 ? "" : indent + "-" + newline);
                    block(indent + "  ");
                    continue;
                }
                out.append(' ');
                if (shape == 0) {
                    scalar(name, start, nameEnd, "|" + newline + indent + "  😀 # x", "😀 # x\n");
                } else {
                    value(name, start, nameEnd, 0);
                    out.append(pick("", " # 中"));
                }
                out.append(newline);
            }
        }

        private void bracketed(String sign, int depth, boolean isObject) {
            out.append(isObject ? '{' : '[');
            for (int i = random.nextInt(4); i > 0; i--) {
                out.append(syntax == Syntax.JSON ? pick("", newline, "/* \"😀 */") : pick("", " "));
                int start = out.length();
                String name = isObject ? name() : "";
                int nameEnd = out.length();
                out.append(isObject ? sign : "");
                value(name, start, nameEnd, depth + 1);
                out.append(i > 1 ? "," : "");
            }
            out.append(isObject ? '}' : ']');
        }

        private String name() {
            String name = pick("a", "名", "😀") + nameCount++;
            boolean needsQuotes = syntax == Syntax.JSON || (syntax == Syntax.TOML && !name.startsWith("a"));
            out.append(needsQuotes ? '"' + name + '"' : name);
            return name;
        }

        private void value(String name, int start, int nameEnd, int depth) {
            if (!syntax.isFlat() && depth < 3 && random.nextInt(3) == 0) {
                bracketed(syntax == Syntax.TOML ? " = " : ": ", depth, random.nextBoolean());
                return;
            }
            List<String> pairs = switch (syntax) {
                case JSON -> List.of("\"😀\\\"中\"", "😀\"中", "\"\\u4e2d//\"", "中//", "true", "true");
                case YAML -> List.of("\"😀\\\"中\"", "😀\"中", "'a''#'", "a'#", "中 😀", "中 😀");
                case TOML -> List.of("\"😀\\\"中\"", "😀\"中", "'a\\'", "a\\", "'''" + newline + "😀]''''", "😀]'");
                case PROPERTIES -> List.of("中 😀 ", "中 😀 ", "\\u4e2d\\" + newline + "  😀", "中😀");
                case ENV -> List.of("中😀", "中😀", "\"😀\\\"中\"", "😀\"中", "'a" + newline + "#'", "a" + newline + "#");
                case INI -> List.of("中 😀", "中 😀", "😀" + newline + "  中", "😀\n中");
                case LINES -> List.of("中 😀", "中 😀", "\"\\u4e2d\" # x", "\"\\u4e2d\" # x");
            };
            int pair = 2 * random.nextInt(pairs.size() / 2 + 1);
            boolean isNumber = pair == pairs.size();
            scalar(
                    name,
                    start,
                    nameEnd,
                    isNumber ? "-1.50" : pairs.get(pair),
                    isNumber ? "-1.50" : pairs.get(pair + 1));
        }

        private void scalar(String name, int start, int nameEnd, String spelling, String decoded) {
            places.add(new Place(name, start, nameEnd, decoded, out.length(), out.length() + spelling.length()));
            out.append(spelling);
        }

        private String pick(String... choices) {
            return choices[random.nextInt(choices.length)];
        }
    }
}
