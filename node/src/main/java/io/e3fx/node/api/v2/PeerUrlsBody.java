package io.e3fx.node.api.v2;

import io.e3fx.node.api.http.GoSyntax;
import io.e3fx.node.api.http.GoText;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.text.GoFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The {@code {"peerURLs":[...]}} body of a request to add or update a member. Error messages match etcd's (recorded
 * cases members-post-bad, members-post-bad-json).
 */
final class PeerUrlsBody {
    private static final String NAME = "peerURLs";
    private static final String STRUCT = "struct { PeerURLs []string \"json:\\\"peerURLs\\\"\" }";

    /** Matches a URL that has a colon in its first segment but no scheme, such as {@code 127.0.0.1:2380}. */
    private static final Pattern WITHOUT_SCHEME = Pattern.compile("(?s)(?![A-Za-z][A-Za-z0-9+.-]*:)[^:/?#]*:.*");

    private final JsonParser json;
    private final List<String> urls = new ArrayList<>();
    private Optional<String> firstMismatch = Optional.empty();

    private PeerUrlsBody(JsonParser json) {
        this.json = json;
    }

    /**
     * Parses the document.
     *
     * @return at least one URL
     * @throws MalformedException if the document or one of its URLs is invalid
     */
    static List<MemberUrl> read(byte[] document) throws MalformedException {
        Optional<String> problem = GoSyntax.problem(document);
        if (problem.isPresent()) {
            throw new MalformedException(problem.get());
        }
        List<String> texts;
        try (JsonParser json = GoJson.parser(document)) {
            texts = new PeerUrlsBody(json).read();
        }
        if (texts.isEmpty()) {
            throw new MalformedException("no valid URLs given");
        }
        for (String text : texts) {
            problem = parseError(text.strip()).or(() -> MemberUrl.problem(text));
            if (problem.isPresent()) {
                throw new MalformedException(problem.get());
            }
        }
        return texts.stream().map(MemberUrl::new).toList();
    }

    /**
     * Returns Go's parse error for a URL with a colon but no scheme. This error takes precedence over all other URL
     * errors.
     */
    private static Optional<String> parseError(String text) {
        if (!WITHOUT_SCHEME.matcher(text).matches()) {
            return Optional.empty();
        }
        String reason =
                text.startsWith(":") ? "missing protocol scheme" : "first path segment in URL cannot contain colon";
        return Optional.of("parse " + GoFormat.quoted(text) + ": " + reason);
    }

    private List<String> read() throws MalformedException {
        JsonToken first = json.nextToken();
        if (first == JsonToken.START_OBJECT) {
            while (json.nextToken() == JsonToken.PROPERTY_NAME) {
                property(json.currentName());
            }
        } else if (first != JsonToken.VALUE_NULL) {
            throw new MalformedException(
                    "json: cannot unmarshal %s into Go value of type %s".formatted(kind(first), STRUCT));
        }
        if (firstMismatch.isPresent()) {
            throw new MalformedException(firstMismatch.get());
        }
        return urls;
    }

    private void property(String name) {
        JsonToken value = json.nextToken();
        if (!GoJson.equalsIgnoreCase(name, NAME)) {
            json.skipChildren();
        } else if (value == JsonToken.START_ARRAY) {
            urls.clear();
            while (json.nextToken() != JsonToken.END_ARRAY) {
                element(json.currentToken());
            }
        } else if (value == JsonToken.VALUE_NULL) {
            urls.clear();
        } else {
            mismatch(value, "[]string");
        }
    }

    private void element(JsonToken value) {
        if (value == JsonToken.VALUE_STRING) {
            urls.add(GoText.replaceLoneSurrogates(json.getString()));
        } else if (value == JsonToken.VALUE_NULL) {
            urls.add("");
        } else {
            mismatch(value, "string");
        }
    }

    /** Records the first type mismatch, which is reported after parsing. */
    private void mismatch(JsonToken value, String type) {
        json.skipChildren();
        if (firstMismatch.isEmpty()) {
            firstMismatch = Optional.of(
                    "json: cannot unmarshal %s into Go struct field .%s of type %s".formatted(kind(value), NAME, type));
        }
    }

    private static String kind(JsonToken value) {
        return switch (value) {
            case START_OBJECT -> "object";
            case START_ARRAY -> "array";
            case VALUE_STRING -> "string";
            case VALUE_TRUE, VALUE_FALSE -> "bool";
            default -> "number";
        };
    }

    /** The document is invalid; the message says why. */
    static final class MalformedException extends Exception {
        MalformedException(String message) {
            super(message);
        }

        String text() {
            return String.valueOf(getMessage());
        }
    }
}
