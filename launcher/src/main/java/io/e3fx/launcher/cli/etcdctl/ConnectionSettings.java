package io.e3fx.launcher.cli.etcdctl;

import io.e3fx.client.Credentials;
import io.e3fx.client.tls.TlsContext;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.pem.PasswordRequiredException;
import io.e3fx.text.GoFormat;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The meaning of etcdctl's TLS and login flags, for every command that takes them.
 *
 * @param flags returns the value of a flag such as {@code --cacert}, from the command line or else from its variable
 */
public record ConnectionSettings(Function<String, Optional<String>> flags) {

    /** The variable with the private key's password. It is no {@code ETCDCTL_*} one, because etcdctl prints those that it does not know. */
    public static final String KEY_PASSWORD = "E3FX_KEY_PASSWORD";

    /** Asks the user for a password. */
    @FunctionalInterface
    public interface PasswordPrompt {
        String read(String prompt) throws IOException;
    }

    /** Returns the TLS settings, with the files of {@code fallback} for the flags that are not set. */
    public TlsFiles tlsFiles(TlsFiles fallback) {
        return new TlsFiles(
                text("--cacert").map(Path::of).or(fallback::trustedCa),
                text("--cert").map(Path::of).or(fallback::certificate),
                text("--key").map(Path::of).or(fallback::key),
                isEnabled("--insecure-skip-tls-verify").orElse(false) ? TlsFiles.Check.OFF : TlsFiles.Check.ON,
                text("--tls-server-name"),
                TlsFiles.Source.LOCAL);
    }

    public TlsFiles tlsFiles() {
        return tlsFiles(TlsFiles.none());
    }

    /** Reads the TLS files. The password of an encrypted key comes from {@link #KEY_PASSWORD}, or else from the prompt. */
    public static TlsContext tlsContext(TlsFiles files, Map<String, String> environment, PasswordPrompt prompt)
            throws IOException {
        try {
            return files.context();
        } catch (PasswordRequiredException _) {
            String password = environment.getOrDefault(KEY_PASSWORD, "");
            return files.context(password.isEmpty() ? prompt.read("Private key password: ") : password);
        }
    }

    /**
     * Parses comma-separated addresses. One without a scheme uses https if there is a TLS file or server name, or the transport must be
     * secure. As in etcdctl, skipping verification does not ask for TLS.
     *
     * @throws IllegalArgumentException with a message for the user
     */
    public List<Endpoint> endpoints(String urls) {
        return Endpoint.parseList(
                urls,
                Stream.of("--cacert", "--cert", "--key", "--tls-server-name")
                                .anyMatch(flag -> text(flag).isPresent())
                        || !isEnabled("--insecure-transport").orElse(true));
    }

    /** Returns the login, if there is a user. With {@code --password}, a colon is part of the user's name. */
    public Optional<Credentials> credentials(PasswordPrompt prompt) throws IOException {
        Optional<String> user = text("--user");
        if (user.isEmpty()) {
            return Optional.empty();
        }
        Optional<String> password = text("--password");
        String[] parts = user.get().split(":", 2);
        if (password.isEmpty() && parts.length == 2) {
            return Optional.of(new Credentials(parts[0], parts[1]));
        }
        return Optional.of(
                new Credentials(user.get(), password.isPresent() ? password.get() : prompt.read("Password: ")));
    }

    private Optional<Boolean> isEnabled(String flag) {
        return text(flag)
                .map(value -> GoFormat.parseBoolean(value)
                        .orElseThrow(() ->
                                new IllegalArgumentException(flag + " must be true or false, not '" + value + "'")));
    }

    private Optional<String> text(String flag) {
        return flags.apply(flag).filter(value -> !value.isEmpty());
    }
}
