package io.e3fx.launcher.cli.ctl.v3;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;

/** All flags, with etcdctl's names: {@link #WRITE_OUT} is {@code --write-out}. */
enum V3Flag {
    // Flags of every command; each has a variable ETCDCTL_NAME, too.
    ENDPOINTS("URL[,URL]", "127.0.0.1:2379", "The members to ask"),
    WRITE_OUT("FORMAT", "simple", "simple, fields, json or table"),
    HEX("Print keys and values as hexadecimal numbers"),
    DIAL_TIMEOUT("TIME", "2s", "How long a connection may take"),
    COMMAND_TIMEOUT("TIME", "5s", "How long an answer may take; watches are exempt"),
    CACERT("FILE", "", "PEM certificates that the members' must lead to"),
    CERT("FILE", "", "PEM certificate to show to the members"),
    KEY("FILE", "", "PEM key of that certificate"),
    USER("NAME[:PASSWORD]", "", "Who asks; a missing password is asked for"),
    PASSWORD("PASSWORD", "", "The password of --user"),

    PREFIX("All keys that begin with KEY"),
    FROM_KEY("All keys from KEY on"),
    PREV_KV("Print the key as it was before, too"),
    REV("REVISION", "0", "As it was at this revision; of a watch: where it begins"),
    CONSISTENCY("l|s", "l", "l: as new as the cluster, s: what the member knows"),
    LIMIT("COUNT", "0", "No more keys than this"),
    SORT_BY("FIELD", "", "CREATE, KEY, MODIFY, VALUE or VERSION"),
    ORDER("ORDER", "", "ASCEND or DESCEND"),
    KEYS_ONLY("Print no values"),
    COUNT_ONLY("Print no keys, only their number; as fields or json"),
    PRINT_VALUE_ONLY("Print no keys"),
    LEASE("ID", "0", "The lease that the key ends with"),
    IGNORE_VALUE("Keep the value"),
    IGNORE_LEASE("Keep the lease"),
    INTERACTIVE("Say what is expected"),
    PHYSICAL("Wait until the room is free"),
    KEYS("List the keys of the lease, too"),
    ONCE("Renew it once"),
    PEER_URLS("URL[,URL]", "", "Where the other members reach it"),
    LEARNER("It learns, and does not vote yet"),
    CLUSTER("Ask all members of the cluster"),
    DETAIL("Print the rights of the roles, too"),
    NEW_USER_PASSWORD("PASSWORD", "", "The password"),
    NO_PASSWORD("Only a certificate can log in");

    /** The flags of every command. */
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

    String defaultValue() {
        return defaultValue;
    }

    /** The flag for picocli; {@link V3Arguments} reads the value. */
    OptionSpec spec(boolean isHidden) {
        String[] names = switch (this) {
            case WRITE_OUT -> new String[] {"-w", option()};
            case INTERACTIVE -> new String[] {"-i", option()};
            default -> new String[] {option()};
        };
        boolean isSwitch = label.isEmpty();
        boolean hasDefault = !isSwitch && !defaultValue.isEmpty() && !defaultValue.equals("0");
        String usual = hasDefault ? " (default: " + defaultValue + ")." : ".";
        OptionSpec.Builder spec = OptionSpec.builder(names).hidden(isHidden).description(description + usual);
        return isSwitch
                ? spec.type(Boolean.class).build()
                : spec.type(String.class).arity("1").paramLabel(label).build();
    }
}
