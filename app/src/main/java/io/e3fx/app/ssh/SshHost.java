package io.e3fx.app.ssh;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The SSH host of a tunnel. The user and host names must not start with a dash or contain shell metacharacters, because
 * ssh substitutes them into configured commands such as {@code ProxyCommand}.
 *
 * @param text {@code [user@]host[:port]}; the host may be an alias from {@code ~/.ssh/config}, or an IPv6 address in
 *     brackets
 * @param keyFile the private key to log in with; empty to leave the choice to ssh, which also expands {@code ~/}
 */
public record SshHost(String text, String keyFile) {

    private static final Pattern FORM = Pattern.compile("(?:(?<user>\\w[\\w.@-]{0,254})@)?"
            + "(?:(?<name>\\w[\\w.-]{0,254})|\\[(?<ipv6>[0-9A-Fa-f:.]{2,45})])(?::(?<port>[1-9][0-9]{0,4}))?");
    private static final int MAX_PORT = 65_535;

    /** Throws {@link IllegalArgumentException} unless the text has the form {@code [user@]host[:port]}. */
    public SshHost {
        if (!isValid(text)) {
            throw new IllegalArgumentException(text);
        }
    }

    public SshHost(String text) {
        this(text, "");
    }

    public static boolean isValid(String text) {
        Matcher parts = FORM.matcher(text);
        return parts.matches() && (parts.group("port") == null || Integer.parseInt(parts.group("port")) <= MAX_PORT);
    }

    /** The ssh arguments that name the key and the destination. They must come last. */
    List<String> arguments() {
        Matcher parts = FORM.matcher(text);
        var _ = parts.matches();
        List<String> arguments = new ArrayList<>();
        if (!keyFile.isEmpty()) {
            // Otherwise ssh tries the agent's keys first, which can use up the host's login attempts.
            arguments.addAll(List.of("-i", keyFile, "-o", "IdentitiesOnly=yes"));
        }
        if (parts.group("user") != null) {
            arguments.addAll(List.of("-l", parts.group("user")));
        }
        if (parts.group("port") != null) {
            arguments.addAll(List.of("-p", parts.group("port")));
        }
        arguments.addAll(List.of("--", parts.group(parts.group("name") == null ? "ipv6" : "name")));
        return arguments;
    }

    /** Returns a digest of 16 hex digits, which identifies the host in stored IDs and file names. */
    public String digest() {
        return digest(text);
    }

    static String digest(String text) {
        return "%016x"
                .formatted(UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8))
                        .getMostSignificantBits());
    }

    @Override
    public String toString() {
        return text;
    }
}
