package io.e3fx.launcher.cluster.spec;

import java.util.regex.Pattern;

/** The rules for the names of local clusters and their members. */
public final class ClusterName {
    /** The cluster that a command uses when no name is given. */
    public static final String DEFAULT = "default";

    private static final Pattern VALID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,63}");

    private ClusterName() {}

    public static boolean isValid(String name) {
        return VALID.matcher(name).matches();
    }

    /** Returns the command line that runs a command on the named cluster; the default name is omitted. */
    public static String commandLine(String command, String name) {
        return "e3fx " + command + (name.equals(DEFAULT) ? "" : " " + name);
    }

    /** Like {@link #commandLine}, for the commands that select the cluster with {@code -c}. */
    public static String optionCommandLine(String command, String name) {
        return "e3fx " + command + (name.equals(DEFAULT) ? "" : " -c " + name);
    }
}
