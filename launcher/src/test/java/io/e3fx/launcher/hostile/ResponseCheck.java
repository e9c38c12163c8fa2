package io.e3fx.launcher.hostile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.e3fx.launcher.hostile.StrictResponses.NotHttpException;
import io.e3fx.launcher.hostile.StrictResponses.Response;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The result of validating everything that a member sent on one connection. Immutable.
 *
 * @param responses the complete responses
 * @param findings the problems found, if any
 */
record ResponseCheck(List<Response> responses, List<String> findings) {
    /** The server may reject an unsupported HTTP version (505) or transfer encoding (501). */
    private static final List<Integer> ALLOWED_SERVER_ERRORS = List.of(501, 505);

    /**
     * The body of the 500 response that etcd sends if a request to list users or roles has a malformed query string.
     */
    private static final String ADMINISTRATION_ERROR = "{\"message\":\"Internal Server Error\"}";

    private static final Pattern KEYS_ERROR =
            Pattern.compile("\\{\"errorCode\":\\d{3},\"message\":\"[^\"]+\",\"cause\":\"[^\n]*\",\"index\":\\d+}\n");
    private static final Pattern OTHER_ERROR = Pattern.compile("\\{\"message\":\"[^\n]*\"}");
    private static final Pattern PLAIN_ERROR = Pattern.compile("[ -~\n]*");

    private static final Pattern CHANGED =
            Pattern.compile("\\{\"action\":\"(set|create|update|delete|compareAnd\\w+)\"");
    private static final List<String> READS = List.of("GET", "HEAD", "OPTIONS");

    static ResponseCheck of(FuzzedRequest request, byte[] received) {
        List<String> findings = new ArrayList<>();
        if (request.isHttp2() && !startsWith(received, "HTTP/1")) {
            return new ResponseCheck(
                    List.of(), hasOnlyCompleteFrames(received) ? List.of() : List.of("truncated frame"));
        }
        StrictResponses.All all;
        try {
            all = StrictResponses.read(received, request.methods(), request.mayBeHttp10());
        } catch (NotHttpException e) {
            return new ResponseCheck(List.of(), List.of(e.getMessage()));
        }
        if (all.isTruncated() && !request.mayWait()) {
            findings.add("truncated response");
        }
        all.responses().forEach(response -> check(response, findings));
        if (!request.contained().isEmpty()
                && all.responses().stream()
                        .noneMatch(response -> response.text().contains(request.contained()))) {
            findings.add("not the response to this request");
        }
        return new ResponseCheck(all.responses(), findings);
    }

    private static void check(Response response, List<String> findings) {
        String text = response.text();
        if (response.status() >= 500 && !isAllowed(response)) {
            findings.add("server error");
        }
        if (response.status() >= 400 && !text.isEmpty() && !hasFormOfAnError(response.headers(), text)) {
            findings.add("error body is neither etcd JSON nor plain text");
        }
        if (text.contains("Exception") || text.contains("\tat ")) {
            findings.add("leaks internal details");
        }
    }

    private static boolean isAllowed(Response response) {
        return ALLOWED_SERVER_ERRORS.contains(response.status())
                || response.status() == 500 && response.text().equals(ADMINISTRATION_ERROR);
    }

    private static boolean hasFormOfAnError(Map<String, String> headers, String text) {
        return switch (headers.getOrDefault("content-type", "")) {
            case "application/json" ->
                KEYS_ERROR.matcher(text).matches() || OTHER_ERROR.matcher(text).matches();
            case "text/plain; charset=utf-8" -> PLAIN_ERROR.matcher(text).matches();
            default -> false;
        };
    }

    /** Returns the number of key changes that the responses acknowledge. */
    long changes(List<String> methods) {
        long changes = 0;
        for (int i = 0; i < responses.size(); i++) {
            if (!READS.contains(methods.get(i))
                    && CHANGED.matcher(responses.get(i).text()).lookingAt()) {
                changes++;
            }
        }
        return changes;
    }

    private static boolean startsWith(byte[] bytes, String text) {
        return new String(bytes, ISO_8859_1).startsWith(text);
    }

    /**
     * Whether the bytes consist of complete HTTP/2 frames. Each frame has a nine-byte header, whose first three bytes
     * are the payload length.
     */
    private static boolean hasOnlyCompleteFrames(byte[] bytes) {
        ByteBuffer left = ByteBuffer.wrap(bytes);
        while (left.remaining() >= 9) {
            int length = left.getInt(left.position()) >>> 8;
            if (length > left.remaining() - 9) {
                return false;
            }
            left.position(left.position() + 9 + length);
        }
        return !left.hasRemaining();
    }
}
