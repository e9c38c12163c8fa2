package io.e3fx.app.connect;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.Function;

/**
 * The texts of a connection that the settings and export files store. Each may be empty. A constant here is all that
 * storing a field takes; the compiler then asks for its input in the dialog and its value in an open connection.
 */
public enum FormText {
    /** Client URLs, separated by commas. */
    ADDRESSES("addresses", Spaces.KEPT),
    /** The SSH host. */
    SSH("ssh", Spaces.STRIPPED),
    /** The private key file for the SSH host. */
    SSH_KEY("sshKey", Spaces.STRIPPED),
    /** The tunnel command. */
    COMMAND("command", Spaces.STRIPPED),
    /** The URL of a separate metrics listener. */
    METRICS("metrics", Spaces.STRIPPED),
    USER("user", Spaces.KEPT),
    /** A PEM file with the trusted CA certificates. */
    CA("ca", Spaces.KEPT),
    /** A PEM or PKCS #12 file with the client certificate. */
    CERTIFICATE("certificate", Spaces.KEPT),
    /** A PEM file with the client's private key. */
    KEY("key", Spaces.KEPT),
    /** The name that the server's certificate must have, instead of the URL's host. */
    SERVER_NAME("serverName", Spaces.STRIPPED),
    /** Lines of {@code advertised = reachable}. */
    MAPPING("mapping", Spaces.KEPT),
    /** The directory to show. */
    START("start", Spaces.KEPT);

    /** What happens to the white space around a text. */
    private enum Spaces {
        KEPT,
        STRIPPED
    }

    final String jsonName;
    private final Spaces spaces;

    FormText(String jsonName, Spaces spaces) {
        this.jsonName = jsonName;
        this.spaces = spaces;
    }

    /** Returns a value for each field. */
    static Map<FormText, String> collect(Function<FormText, String> values) {
        Map<FormText, String> texts = new EnumMap<>(FormText.class);
        for (FormText field : values()) {
            texts.put(field, values.apply(field));
        }
        return texts;
    }

    String normalize(String text) {
        return spaces == Spaces.STRIPPED ? text.strip() : text;
    }
}
