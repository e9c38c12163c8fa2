package io.e3fx.node.config;

import io.e3fx.files.UserFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.Optional;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.events.CollectionEndEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.parser.Parser;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import org.snakeyaml.engine.v2.schema.CoreSchema;

/** The node tree of a YAML file. No objects are constructed, so tags have no effect and aliases are never expanded. */
final class YamlNodes {
    /** The maximum file size, far more than any member list needs. */
    static final int MAX_BYTES = 256 * 1024;

    /** Nesting is limited because the reader recurses once per level. Valid settings need only three levels. */
    static final int MAX_DEPTH = 16;

    private final Path path;
    private final Optional<Node> top;

    private YamlNodes(Path path, Optional<Node> top) {
        this.path = path;
        this.top = top;
    }

    /**
     * Reads a file.
     *
     * @throws ConfigException with exit status 1 if it is unreadable, too large, or not a single UTF-8 YAML document
     */
    static YamlNodes read(Path path) throws ConfigException {
        return parse(path, contents(path));
    }

    static YamlNodes parse(Path path, String contents) throws ConfigException {
        LoadSettings settings = LoadSettings.builder()
                .setSchema(new CoreSchema())
                .setAllowNonScalarKeys(true)
                .build();
        try {
            Iterator<Node> documents = new Composer(
                    settings, new ShallowParser(new ParserImpl(settings, new StreamReader(settings, contents))));
            var top = documents.hasNext() ? Optional.of(documents.next()) : Optional.<Node>empty();
            if (documents.hasNext()) {
                throw invalid(path, "more than one document");
            }
            return new YamlNodes(path, top);
        } catch (MarkedYamlEngineException e) {
            throw invalid(path, line(e.getProblemMark()) + e.getProblem());
        } catch (YamlEngineException e) {
            throw invalid(path, String.valueOf(e.getMessage()));
        }
    }

    /** Returns the root node, or empty if the file is empty. */
    Optional<Node> top() {
        return top;
    }

    Path path() {
        return path;
    }

    /** Creates an error that includes the node's line number. */
    ConfigException errorAt(Node node, String message) {
        return invalid(path, line(node.getStartMark()) + message);
    }

    private static String contents(Path path) throws ConfigException {
        byte[] bytes;
        try {
            bytes = UserFile.read(path, MAX_BYTES);
        } catch (IOException e) {
            throw ConfigException.invalid(e.getMessage() + ".");
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw invalid(path, "not valid UTF-8");
        }
    }

    private static String line(Optional<Mark> mark) {
        return mark.map(at -> "line " + (at.getLine() + 1) + ": ").orElse("");
    }

    private static ConfigException invalid(Path path, String message) {
        return ConfigException.invalid(path + ": " + message + ".");
    }

    /** Limits the nesting depth to prevent a stack overflow. */
    private static final class ShallowParser implements Parser {
        private final Parser parser;
        private int depth;

        ShallowParser(Parser parser) {
            this.parser = parser;
        }

        @Override
        public boolean checkEvent(Event.ID id) {
            return parser.checkEvent(id);
        }

        @Override
        public Event peekEvent() {
            return parser.peekEvent();
        }

        @Override
        public boolean hasNext() {
            return parser.hasNext();
        }

        @Override
        public Event next() {
            Event event = parser.next();
            if (event instanceof CollectionStartEvent && ++depth > MAX_DEPTH) {
                throw new YamlEngineException("nested deeper than " + MAX_DEPTH + " levels");
            }
            if (event instanceof CollectionEndEvent) {
                depth--;
            }
            return event;
        }
    }
}
