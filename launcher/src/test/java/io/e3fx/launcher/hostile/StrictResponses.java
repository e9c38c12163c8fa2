package io.e3fx.launcher.hostile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A strict HTTP/1.1 parser for everything that a server sent on one connection. Confined to one thread. */
final class StrictResponses {
    private static final Pattern STATUS_LINE = Pattern.compile("HTTP/1\\.[01] ([1-5]\\d\\d) [ -~]*");
    private static final Pattern HEADER =
            Pattern.compile("([!#$%&'*+.^_`|~0-9A-Za-z-]+): ?((?:[!-~](?:[ -~]*[!-~])?)?)");
    private static final Pattern CHUNK = Pattern.compile("[0-9A-Fa-f]{1,8}");

    private final byte[] bytes;
    private final boolean endsWithConnection;
    private int at;

    /** A response, with header names in lower case. */
    record Response(int status, Map<String, String> headers, byte[] body) {
        String text() {
            return new String(body, ISO_8859_1);
        }
    }

    /**
     * Everything received on a connection.
     *
     * @param responses the complete responses
     * @param isTruncated whether a truncated response follows them
     */
    record All(List<Response> responses, boolean isTruncated) {}

    /** The input ends in the middle of a response. */
    private static final class TruncatedException extends Exception {
        private static final long serialVersionUID = 1;
    }

    /** The server's output is not valid HTTP. */
    static final class NotHttpException extends Exception {
        private static final long serialVersionUID = 1;

        NotHttpException(String message) {
            super(message);
        }
    }

    private StrictResponses(byte[] bytes, boolean endsWithConnection) {
        this.bytes = bytes;
        this.endsWithConnection = endsWithConnection;
    }

    /**
     * Parses the final responses, skipping interim (1xx) ones.
     *
     * @param methods the method of each request, in order
     * @param endsWithConnection whether a body may be delimited by closing the connection, as for an HTTP/1.0 client
     */
    static All read(byte[] bytes, List<String> methods, boolean endsWithConnection) throws NotHttpException {
        StrictResponses reader = new StrictResponses(bytes, endsWithConnection);
        List<Response> responses = new ArrayList<>();
        while (reader.at < bytes.length) {
            if (responses.size() == methods.size()) {
                throw new NotHttpException("more responses than requests");
            }
            try {
                Response response = reader.response(methods.get(responses.size()));
                if (response.status() >= 200) {
                    responses.add(response);
                }
            } catch (TruncatedException _) {
                return new All(responses, true);
            }
        }
        return new All(responses, false);
    }

    private Response response(String method) throws NotHttpException, TruncatedException {
        String statusLine = line();
        Matcher matcher = STATUS_LINE.matcher(statusLine);
        if (!matcher.matches()) {
            throw new NotHttpException("status line: " + statusLine);
        }
        int status = Integer.parseInt(matcher.group(1));
        Map<String, String> headers = headers();
        boolean isChunked = headers.getOrDefault("transfer-encoding", "").equals("chunked");
        boolean hasLength = headers.containsKey("content-length");
        if (isChunked && hasLength) {
            throw new NotHttpException("both a length and chunks");
        }
        if (method.equals("HEAD") || status < 200 || status == 204 || status == 304) {
            return new Response(status, headers, new byte[0]);
        }
        if (isChunked) {
            return new Response(status, headers, chunks());
        }
        if (hasLength) {
            return new Response(status, headers, take(length(headers.get("content-length"))));
        }
        if (!endsWithConnection && !headers.getOrDefault("connection", "").equals("close")) {
            throw new NotHttpException("a body without an end");
        }
        return new Response(status, headers, take(bytes.length - at));
    }

    private static int length(String text) throws NotHttpException {
        if (!text.matches("\\d{1,9}")) {
            throw new NotHttpException("length: " + text);
        }
        return Integer.parseInt(text);
    }

    private Map<String, String> headers() throws NotHttpException, TruncatedException {
        Map<String, String> headers = new TreeMap<>();
        for (String line = line(); !line.isEmpty(); line = line()) {
            Matcher header = HEADER.matcher(line);
            if (!header.matches()) {
                throw new NotHttpException("header: " + line);
            }
            String name = header.group(1).toLowerCase(Locale.ROOT);
            if (headers.put(name, header.group(2)) != null) {
                throw new NotHttpException("header twice: " + name);
            }
        }
        return headers;
    }

    private byte[] chunks() throws NotHttpException, TruncatedException {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        while (true) {
            String size = line();
            if (!CHUNK.matcher(size).matches()) {
                throw new NotHttpException("chunk: " + size);
            }
            byte[] chunk = take(Integer.parseInt(size, 16));
            body.writeBytes(chunk);
            if (!line().isEmpty()) {
                throw new NotHttpException("no line end behind a chunk");
            }
            if (chunk.length == 0) {
                return body.toByteArray();
            }
        }
    }

    private byte[] take(int count) throws TruncatedException {
        if (count > bytes.length - at) {
            throw new TruncatedException();
        }
        byte[] taken = Arrays.copyOfRange(bytes, at, at + count);
        at += count;
        return taken;
    }

    private String line() throws NotHttpException, TruncatedException {
        int end = at;
        while (end < bytes.length && bytes[end] != '\n') {
            end++;
        }
        if (end == bytes.length) {
            throw new TruncatedException();
        }
        if (end == at || bytes[end - 1] != '\r') {
            throw new NotHttpException("a line does not end with CR LF");
        }
        String line = new String(bytes, at, end - 1 - at, ISO_8859_1);
        at = end + 1;
        return line;
    }
}
