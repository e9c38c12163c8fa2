package io.e3fx.node.config;

import io.e3fx.node.config.Flag.Group;
import io.e3fx.node.config.Flag.Treatment;
import io.e3fx.node.config.Flag.Treatment.Rejected;
import io.e3fx.node.config.Flag.Treatment.Used;
import io.e3fx.node.config.Flag.Treatment.WithoutEffect;

/** The texts of {@code --help} and {@code --version}. */
public final class Usage {
    /** The command that starts a node. */
    static final String COMMAND = "e3fx node";

    private static final int WIDTH = 80;

    private Usage() {}

    /** {@return the help text, with the defaults of supported flags and a trailing newline} */
    public static String help() {
        var help = new StringBuilder("Usage:\n\n  ")
                .append(COMMAND)
                .append(" [flags]\n    Run one member of a cluster until it is stopped.\n");
        for (Group group : Group.values()) {
            help.append('\n').append(group.title()).append(":\n");
            for (Flag<?> flag : Flags.ALL) {
                if (flag.treatment() instanceof Used used && used.group() == group) {
                    help.append("  --")
                            .append(flag.name())
                            .append(" '")
                            .append(flag.defaultText())
                            .append("'\n    ");
                    help.append(used.help()).append('\n');
                }
            }
        }
        appendNames(help, "Accepted with a warning, but ignored", WithoutEffect.class);
        appendNames(help, "Rejected unless set to their default", Rejected.class);
        return help.append('\n')
                .append("Flags take one or two dashes, as '--flag value' or '--flag=value'; a boolean flag"
                        + " needs no value.\n")
                .append("--some-flag can also be set as ETCD_SOME_FLAG, but not both at once.\n")
                .toString();
    }

    private static void appendNames(StringBuilder help, String title, Class<? extends Treatment> treatment) {
        help.append('\n').append(title).append(":\n");
        var line = new StringBuilder(" ");
        for (Flag<?> flag : Flags.ALL) {
            if (!treatment.isInstance(flag.treatment())) {
                continue;
            }
            if (line.length() + flag.name().length() + 3 > WIDTH) {
                help.append(line).append('\n');
                line = new StringBuilder(" ");
            }
            line.append(" --").append(flag.name());
        }
        help.append(line).append('\n');
    }

    /** Returns two newline-terminated version lines. The etcd version comes first, because scripts expect it there. */
    public static String version(String etcdVersion, String productVersion) {
        return "etcd Version: %s\ne3fx Version: %s\n".formatted(etcdVersion, productVersion);
    }
}
