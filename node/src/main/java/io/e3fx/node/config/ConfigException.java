package io.e3fx.node.config;

/** The configuration is invalid. Carries the message for standard error and the process exit status. */
public final class ConfigException extends Exception {
    private static final int STATUS_UNPARSABLE = 2;
    private static final int STATUS_OTHER = 1;
    private static final String SEE_HELP = " See '" + Usage.COMMAND + " --help'.";

    private final int exitStatus;

    private ConfigException(String message, int exitStatus) {
        super(FlagTexts.onOneLine(message));
        this.exitStatus = exitStatus;
    }

    /** Creates an error for a flag that cannot be parsed. */
    static ConfigException unparsable(String message) {
        return new ConfigException(message + "." + SEE_HELP, STATUS_UNPARSABLE);
    }

    /** Creates an error for flags that conflict or are not supported. */
    static ConfigException invalid(String reason) {
        return new ConfigException("error verifying flags, " + reason + SEE_HELP, STATUS_OTHER);
    }

    /** Creates an error that etcd prints without the "error verifying flags" prefix. */
    static ConfigException plain(String message) {
        return new ConfigException(message, STATUS_OTHER);
    }

    /** {@return the exit status: 2 if a flag cannot be parsed, otherwise 1} */
    public int exitStatus() {
        return exitStatus;
    }

    /** {@return the one line to print on standard error} */
    public String line() {
        return String.valueOf(getMessage());
    }
}
