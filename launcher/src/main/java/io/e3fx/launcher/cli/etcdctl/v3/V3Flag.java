package io.e3fx.launcher.cli.etcdctl.v3;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;

/** All flags, with etcdctl's names: {@link #WRITE_OUT} is {@code --write-out}. */
enum V3Flag {
    // Global flags, which can also be set with ETCDCTL_* environment variables.
    ENDPOINTS("URL[,URL]", "127.0.0.1:2379", "Client URLs of the members"),
    WRITE_OUT("FORMAT", "simple", "simple, fields, json or table"),
    HEX("Print keys and values in hexadecimal"),
    DIAL_TIMEOUT("TIME", "2s", "Timeout for establishing a connection"),
    COMMAND_TIMEOUT("TIME", "5s", "Timeout for a response, except for watches"),
    CACERT("FILE", "", "CA certificates in PEM format for verifying the members"),
    CERT("FILE", "", "Client certificate in PEM format"),
    KEY("FILE", "", "Private key of the client certificate in PEM format"),
    TLS_SERVER_NAME("NAME", "", "Name that the members' certificates must have, instead of their hosts"),
    INSECURE_SKIP_TLS_VERIFY("Do not verify the members' certificates; for testing only"),
    INSECURE_TRANSPORT("With =false, use TLS for addresses without a scheme"),
    USER("NAME[:PASSWORD]", "", "User to authenticate as; prompts if the password is omitted"),
    PASSWORD("PASSWORD", "", "Password for --user"),

    PREFIX("All keys with the prefix KEY"),
    FROM_KEY("All keys greater than or equal to KEY"),
    PREV_KV("Also print the previous key-value pair"),
    REV("REVISION", "0", "Revision to read at, or to start watching from"),
    CONSISTENCY("l|s", "l", "l for linearizable, s for serializable"),
    LIMIT("COUNT", "0", "Maximum number of keys"),
    SORT_BY("FIELD", "", "CREATE, KEY, MODIFY, VALUE or VERSION"),
    ORDER("ORDER", "", "ASCEND or DESCEND"),
    KEYS_ONLY("Print only the keys"),
    COUNT_ONLY("Print only the number of keys; requires the fields or json format"),
    PRINT_VALUE_ONLY("Print only the values"),
    LEASE("ID", "0", "ID of the lease to attach the key to"),
    IGNORE_VALUE("Keep the current value"),
    IGNORE_LEASE("Keep the current lease"),
    INTERACTIVE("Prompt for input"),
    PROGRESS_NOTIFY("Also print the member's periodic progress notifications"),
    TTL("SECONDS", "10", "TTL of the lease that keeps the lock"),
    LISTEN("Print the leaders instead of campaigning"),
    PHYSICAL("Wait until the compacted revisions are physically removed"),
    KEYS("Also list the keys attached to the lease"),
    ONCE("Renew the lease once and exit"),
    PEER_URLS("URL[,URL]", "", "Peer URLs of the member"),
    LEARNER("Add the member as a non-voting learner"),
    CLUSTER("Use the endpoints of all cluster members"),
    DETAIL("Also print the permissions of the user's roles"),
    NEW_USER_PASSWORD("PASSWORD", "", "Password for the new user"),
    NO_PASSWORD("Create a user that can authenticate only with a certificate");

    /** The flags that every command accepts. */
    static final Set<V3Flag> GLOBAL = EnumSet.range(ENDPOINTS, PASSWORD);

    private final String label;
    private final String defaultValue;
    private final String description;

    V3Flag(String description) {
        this("", "false", description);
    }

    V3Flag(String label, String defaultValue, String description) {
        this.label = label;
        this.defaultValue = defaultValue;
        this.description = description;
    }

    /** The flag, as the user types it. */
    String option() {
        return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    boolean isSwitch() {
        return label.isEmpty();
    }

    String defaultValue() {
        return defaultValue;
    }

    /** Returns the picocli option for this flag. {@link V3Arguments} reads its value. */
    OptionSpec spec(boolean isHidden) {
        String[] names = switch (this) {
            case WRITE_OUT -> new String[] {"-w", option()};
            case INTERACTIVE -> new String[] {"-i", option()};
            case LISTEN -> new String[] {"-l", option()};
            default -> new String[] {option()};
        };
        boolean hasDefault = !isSwitch() && !defaultValue.isEmpty() && !defaultValue.equals("0");
        String usual = hasDefault ? " (default: " + defaultValue + ")." : ".";
        OptionSpec.Builder spec = OptionSpec.builder(names).hidden(isHidden).description(description + usual);
        return isSwitch()
                ? spec.type(Boolean.class).build()
                : spec.type(String.class).arity("1").paramLabel(label).build();
    }
}
