package io.e3fx.client.v2;

import io.e3fx.client.Bytes;
import io.e3fx.client.http.JsonBody;
import io.e3fx.client.http.MalformedException;
import io.e3fx.client.tree.TreePath;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Reads the bodies of {@code /v2/keys}. */
public final class KeysCodec {

    private KeysCodec() {}

    /** Parses a response or a watch event: {@code {"action":..,"node":{..},"prevNode":{..}}}. */
    static V2Response response(JsonParser parser) throws IOException {
        var draft = new Object() {
            @Nullable
            Action action;

            @Nullable
            V2Node node;

            @Nullable
            V2Node prevNode;
        };
        JsonBody.object(parser, (name, p) -> {
            switch (name) {
                case "action" -> {
                    String word = JsonBody.string(p);
                    draft.action = Action.ofWireName(word)
                            .orElseThrow(() -> new MalformedException("unknown action: " + word));
                }
                case "node" -> draft.node = node(p);
                case "prevNode" -> draft.prevNode = node(p);
                default -> p.skipChildren();
            }
        });
        if (draft.action == null || draft.node == null) {
            throw new MalformedException("invalid v2 API response: missing action or node");
        }
        return new V2Response(draft.action, draft.node, Optional.ofNullable(draft.prevNode));
    }

    /** Parses a directory listing, streaming the children instead of retaining them. */
    static V2Node listing(JsonParser parser, Consumer<V2Node> children) throws IOException {
        var draft = new Object() {
            @Nullable
            V2Node node;
        };
        JsonBody.object(parser, (name, p) -> {
            if (name.equals("node")) {
                draft.node = node(p, children);
            } else {
                p.skipChildren();
            }
        });
        if (draft.node == null) {
            throw new MalformedException("invalid v2 API response: missing node");
        }
        return draft.node;
    }

    /** Parses a node with all its descendants. */
    static V2Node node(JsonParser parser) throws IOException {
        List<V2Node> children = new ArrayList<>();
        V2Node node = node(parser, children::add);
        return new V2Node(
                node.key(),
                node.value(),
                node.isDirectory(),
                node.expiration(),
                node.ttl(),
                children,
                node.modRevision(),
                node.createRevision());
    }

    /**
     * Parses a node and passes each of its children to the consumer. Avoids recursion, because a deep tree could
     * overflow the stack.
     */
    private static V2Node node(JsonParser parser, Consumer<V2Node> children) throws IOException {
        JsonBody.expect(parser, JsonToken.START_OBJECT);
        Deque<Draft> open = new ArrayDeque<>();
        Draft draft = new Draft();
        while (true) {
            switch (parser.nextToken()) {
                case PROPERTY_NAME -> draft.field(parser);
                case START_OBJECT -> {
                    open.push(draft);
                    draft = new Draft();
                }
                case END_OBJECT -> {
                    V2Node node = draft.build();
                    if (open.isEmpty()) {
                        return node;
                    }
                    draft = open.pop();
                    if (open.isEmpty()) {
                        children.accept(node);
                    } else {
                        draft.nodes.add(node);
                    }
                }
                case END_ARRAY -> {}
                case null -> throw new MalformedException("unexpected end of JSON input");
                default -> throw new MalformedException("invalid v2 API response: malformed node");
            }
        }
    }

    private static Instant instant(String text) throws MalformedException {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new MalformedException("invalid timestamp: " + text, e);
        }
    }

    /** A node whose fields are being read. */
    private static final class Draft {
        private String key = "/";
        private Optional<String> value = Optional.empty();
        private boolean directory;
        private Optional<Instant> expiration = Optional.empty();
        private Optional<Duration> ttl = Optional.empty();
        private final List<V2Node> nodes = new ArrayList<>();
        private long modRevision;
        private long createRevision;

        /** Reads one field. For the array of child nodes, consumes only the opening bracket. */
        void field(JsonParser parser) throws IOException {
            String name = parser.currentName();
            JsonToken first = parser.nextToken();
            switch (name) {
                case "key" -> key = JsonBody.string(parser);
                case "value" -> value = Optional.of(JsonBody.string(parser));
                case "dir" -> directory = first == JsonToken.VALUE_TRUE;
                case "expiration" -> expiration = Optional.of(instant(JsonBody.string(parser)));
                case "ttl" -> ttl = Optional.of(Duration.ofSeconds(JsonBody.number(parser)));
                case "modifiedIndex" -> modRevision = JsonBody.number(parser);
                case "createdIndex" -> createRevision = JsonBody.number(parser);
                case "nodes" -> {
                    if (first != JsonToken.VALUE_NULL) {
                        JsonBody.expect(parser, JsonToken.START_ARRAY);
                    }
                }
                default -> parser.skipChildren();
            }
        }

        V2Node build() {
            return new V2Node(
                    TreePath.of(key),
                    value.map(Bytes::of),
                    directory,
                    expiration,
                    ttl,
                    nodes,
                    modRevision,
                    createRevision);
        }
    }
}
