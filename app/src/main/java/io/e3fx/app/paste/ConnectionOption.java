package io.e3fx.app.paste;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** A connection option of etcdctl, with its names in v3 and v2. */
public enum ConnectionOption {
    ENDPOINTS("endpoints|endpoint|peers|C"),
    CACERT("cacert|ca-file"),
    CERT("cert|cert-file"),
    KEY("key|key-file"),
    USER("user|username|u"),
    PASSWORD("password"),
    SKIP_VERIFY("insecure-skip-tls-verify"),
    SERVER_NAME("tls-server-name"),
    API("api"),
    DISCOVERY("discovery-srv|d|D");

    private final String names;

    ConnectionOption(String names) {
        this.names = names;
    }

    static Optional<ConnectionOption> ofFlag(String flag) {
        return flag.startsWith("-") ? named(flag.replaceFirst("^--?", "")) : Optional.empty();
    }

    public static Optional<ConnectionOption> ofVariable(String name) {
        return name.startsWith("ETCDCTL_")
                ? named(name.substring("ETCDCTL_".length()).replace('_', '-').toLowerCase(Locale.ROOT))
                : Optional.empty();
    }

    private static Optional<ConnectionOption> named(String name) {
        return Stream.of(values()).filter(option -> name.matches(option.names)).findFirst();
    }
}
