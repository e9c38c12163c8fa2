package io.e3fx.app.ui.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.text.TimedPattern.Case;
import io.e3fx.app.ui.text.TimedPattern.Kind;
import io.e3fx.client.Bytes;
import io.e3fx.keyspace.syntax.Format;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;
import org.xml.sax.InputSource;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/**
 * For any replacement in JSON, YAML or XML, a value without a doubt reads back as the literal replacement.
 *
 * <p>The properties {@code e3fx.replace.seed} and {@code e3fx.replace.cases} repeat or extend a run.
 */
class ReplacementPropertyTest {
    private static final long SEED = Long.getLong("e3fx.replace.seed", 1);
    private static final int CASES = Integer.getInteger("e3fx.replace.cases", 600);

    private static final List<String> OLD = List.of("hunter2", "p#ss", "x-y:z", "k!9*");
    private static final List<String> AROUND = List.of("%s", "%s", "%s", "use %s now", "pg://app:%s@db", "none");
    private static final List<String> PIECES = List.of(
            "Kq7", "b", "北", "0", "12", "null", "true", "-", ".", "_", " ", "#", "&", "*", "!", "@", "%", "|", ">", "<",
            ":", ": ", ",", "'", "\"", "\\", "\\t", "[", "]", "{", "}", "?", "~", "$", "&amp;", "&#65;", "]]>", "<b/>");

    @ParameterizedTest
    @EnumSource(names = {"JSON", "YAML", "XML"})
    void selectedValueReadsBackAsTheLiteralReplacement(Format format) throws Exception {
        Random random = new Random(SEED);
        int selectedCount = 0;
        for (int i = 0; i < CASES; i++) {
            String old = pick(OLD, random);
            String by = String.join(
                    "",
                    IntStream.range(0, random.nextInt(4))
                            .mapToObj(_ -> pick(PIECES, random))
                            .toList());
            Bytes before = Bytes.of(document(format, old, random));
            Replacement replacement = new Replacement(old, Case.EXACT, Kind.WORDS, by, false);
            if (!(replacement.in(before, UTF_8) instanceof Replacement.Result.Replaced replaced)
                    || !replacement.doubts(before, UTF_8, replaced).isEmpty()) {
                continue;
            }
            selectedCount++;
            List<String> expected = read(format, before.text()).stream()
                    .map(item -> item.replace(old, by))
                    .toList();
            assertThat(read(format, replaced.value().text()))
                    .as("seed %d: %s -> %s in %s", SEED, old, by, before.text())
                    .isEqualTo(expected);
        }
        assertThat(selectedCount).as("seed %d", SEED).isGreaterThan(CASES / 4);
    }

    private static String document(Format format, String old, Random random) {
        String first = pick(AROUND, random).formatted(old);
        String second = pick(AROUND, random).formatted(old);
        List<String> layouts = switch (format) {
            case JSON ->
                List.of(
                        "{\"a\":\"%s\",\"b\":[1,\"%s\"]}",
                        "{\n  \"a\": \"%s\",\n  \"\\u5317\": {\"b\\/\": \"%s\"}\n}\n",
                        "[{\"%s\":null},\"\\u003c\",\"%s\"]");
            case YAML ->
                List.of(
                        "a: %s\nb:\n  - %s\n",
                        "a: '%s' # note\nb: \"%s\"\n",
                        "a: |\n  %s\nb: >-\n  %s\n  more\n",
                        "a: [%s, 1]\nb: {c: %s}",
                        "a: &first %s\nb: *first\nc:\n  %s: 1\n");
            case XML ->
                List.of(
                        "<a><b>%s</b><c d=\"%s\"/></a>",
                        "<?xml version=\"1.0\"?>\n<a b='%s'>\n  <![CDATA[%s]]>\n</a>\n",
                        "<a>&lt;<b/>%s<!-- %s --></a>");
            case SETTINGS, PLAIN -> throw new IllegalArgumentException(format.name());
        };
        return pick(layouts, random).formatted(first, second);
    }

    /** Returns what a program gets from the value, each item with its type. */
    private static List<String> read(Format format, String text) throws Exception {
        List<String> items = new ArrayList<>();
        switch (format) {
            case JSON -> {
                try (JsonParser in = new JsonFactory().createParser(ObjectReadContext.empty(), text)) {
                    while (in.nextToken() != null) {
                        items.add(in.currentToken() + " " + in.getString());
                    }
                }
            }
            case YAML -> {
                LoadSettings settings =
                        LoadSettings.builder().setSchema(new CoreSchema()).build();
                addYaml(new Load(settings).loadFromString(text), items);
            }
            case XML ->
                addXml(
                        DocumentBuilderFactory.newDefaultInstance()
                                .newDocumentBuilder()
                                .parse(new InputSource(new StringReader(text)))
                                .getDocumentElement(),
                        items);
            case SETTINGS, PLAIN -> throw new IllegalArgumentException(format.name());
        }
        return items;
    }

    private static void addYaml(Object node, List<String> items) {
        switch (node) {
            case null -> items.add("null");
            case Map<?, ?> mapping -> {
                items.add("mapping of " + mapping.size());
                mapping.forEach((key, value) -> {
                    addYaml(key, items);
                    addYaml(value, items);
                });
            }
            case List<?> sequence -> {
                items.add("sequence of " + sequence.size());
                sequence.forEach(item -> addYaml(item, items));
            }
            default -> items.add(node.getClass().getSimpleName() + " " + node);
        }
    }

    private static void addXml(Node element, List<String> items) {
        items.add("element " + element.getNodeName() + " " + element.getTextContent());
        for (int i = 0; i < element.getAttributes().getLength(); i++) {
            Node attribute = element.getAttributes().item(i);
            items.add("attribute " + attribute.getNodeName() + " " + attribute.getNodeValue());
        }
        NodeList children = element.getChildNodes();
        for (int i = 0; i < children.getLength(); i++) {
            if (children.item(i).getNodeType() == Node.ELEMENT_NODE) {
                addXml(children.item(i), items);
            }
        }
    }

    private static String pick(List<String> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }
}
