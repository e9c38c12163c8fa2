package io.e3fx.launcher.hostile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.e3fx.launcher.hostile.RawConnection.CloseMode;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.regex.Pattern;

/**
 * The data that the fuzzer sends on one connection. Immutable.
 *
 * @param kind a label for failure reports
 * @param pieces the bytes, sent with a short pause between pieces
 * @param methods the HTTP method of each request, in order; at most one response is expected for each
 * @param contained text that the response must contain; empty to accept any response
 * @param ending how the client closes the connection
 */
record FuzzedRequest(String kind, List<byte[]> pieces, List<String> methods, String contained, CloseMode ending) {
    /** The HTTP/2 client connection preface. */
    static final String PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n";

    private static final int SHOWN = 1000;
    private static final Pattern WAITS = Pattern.compile("[?&]wait=(true|1|T|%74rue)");

    /** Returns whether the request may be a watch, whose response ends only when the client disconnects. */
    boolean mayWait() {
        return WAITS.matcher(new String(bytes(), ISO_8859_1)).find();
    }

    /** Returns whether the data may contain an HTTP/1.0 request. */
    boolean mayBeHttp10() {
        return new String(bytes(), ISO_8859_1).contains("HTTP/1.0");
    }

    /** Returns whether the data starts with the HTTP/2 preface. */
    boolean isHttp2() {
        return new String(bytes(), ISO_8859_1).startsWith(PREFACE);
    }

    byte[] bytes() {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        pieces.forEach(all::writeBytes);
        return all.toByteArray();
    }

    /** Returns a truncated, printable form. */
    @Override
    public String toString() {
        return kind + " (" + ending + ", " + pieces.size() + " pieces) " + readable(bytes());
    }

    static String readable(byte[] bytes) {
        StringBuilder text = new StringBuilder();
        for (char c : new String(bytes, ISO_8859_1).toCharArray()) {
            if (text.length() > SHOWN) {
                return text + "... (" + bytes.length + " bytes)";
            }
            switch (c) {
                case '\r' -> text.append("\\r");
                case '\n' -> text.append("\\n");
                default -> text.append(c >= ' ' && c <= '~' ? "" + c : "\\x%02x".formatted((int) c));
            }
        }
        return text.toString();
    }
}
