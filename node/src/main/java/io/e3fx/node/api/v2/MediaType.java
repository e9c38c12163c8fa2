package io.e3fx.node.api.v2;

import io.e3fx.node.v2.V2ErrorCode;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Parses a {@code Content-Type} as etcd does, and reports error 210 with etcd's messages (recorded case
 * form-content-type-bad).
 */
final class MediaType {
    static final String FORM = "application/x-www-form-urlencoded";
    private static final String SEPARATORS = "()<>@,;:\\\"/[]?=";

    private final String text;
    private int at;

    private MediaType(String text) {
        this.text = text;
    }

    /**
     * Returns the type without its parameters, in lower case.
     *
     * @throws MalformedRequestException with error 210 if the header is not a valid media type
     */
    static String of(String contentType) throws MalformedRequestException {
        if (contentType.equals(FORM)) {
            return FORM;
        }
        int semicolon = contentType.indexOf(';');
        String type = semicolon < 0 ? contentType : contentType.substring(0, semicolon);
        MediaType media = new MediaType(type.strip().toLowerCase(Locale.ROOT));
        media.checkType();
        if (semicolon >= 0) {
            new MediaType(contentType.substring(semicolon)).checkParameters();
        }
        return media.text;
    }

    private void checkType() throws MalformedRequestException {
        if (token().isEmpty()) {
            throw malformed("mime: no media type");
        }
        if (at == text.length()) {
            return;
        }
        if (!skip('/')) {
            throw malformed("mime: expected slash after first token");
        }
        if (token().isEmpty()) {
            throw malformed("mime: expected token after slash");
        }
        if (at < text.length()) {
            throw malformed("mime: unexpected content after media subtype");
        }
    }

    private void checkParameters() throws MalformedRequestException {
        Set<String> seen = new HashSet<>();
        skipWhitespace();
        while (at < text.length()) {
            if (text.substring(at).strip().equals(";")) {
                return; // a trailing semicolon is ignored
            }
            boolean separated = skip(';');
            skipWhitespace();
            String name = token().toLowerCase(Locale.ROOT);
            skipWhitespace();
            if (!separated || name.isEmpty() || !skip('=')) {
                throw malformed("mime: invalid media parameter");
            }
            skipWhitespace();
            readValue();
            if (!seen.add(name)) {
                throw malformed("mime: duplicate parameter name");
            }
            skipWhitespace();
        }
    }

    private void readValue() throws MalformedRequestException {
        if (!skip('"')) {
            if (token().isEmpty()) {
                throw malformed("mime: invalid media parameter");
            }
            return;
        }
        while (at < text.length()) {
            char next = text.charAt(at++);
            if (next == '"') {
                return;
            }
            boolean isEscape = next == '\\' && at < text.length() && SEPARATORS.indexOf(text.charAt(at)) >= 0;
            at += isEscape ? 1 : 0;
        }
        throw malformed("mime: invalid media parameter");
    }

    private String token() {
        int start = at;
        while (at < text.length() && isToken(text.charAt(at))) {
            at++;
        }
        return text.substring(start, at);
    }

    private static boolean isToken(char letter) {
        return letter > ' ' && letter < 0x7f && SEPARATORS.indexOf(letter) < 0;
    }

    private boolean skip(char expected) {
        boolean isPresent = at < text.length() && text.charAt(at) == expected;
        at += isPresent ? 1 : 0;
        return isPresent;
    }

    private void skipWhitespace() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
    }

    private static MalformedRequestException malformed(String cause) {
        return new MalformedRequestException(V2ErrorCode.INVALID_FORM, cause);
    }
}
