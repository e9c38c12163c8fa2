package io.e3fx.client.transport;

/** Thrown for a text that is not a client URL. The message is for the user of a command. */
public final class InvalidUrlException extends IllegalArgumentException {

    /** What is wrong with the URL. */
    public enum Problem {
        EMPTY("URL is empty"),
        SYNTAX("invalid URL: %s"),
        SCHEME("URL scheme must be http or https: %s"),
        USER("URL must not contain a user"),
        HOST("URL has no valid host: %s"),
        BRACKETS("an IPv6 address needs brackets, as in [::1]:2379: %s"),
        PATH("URL must end after the port: %s");

        private final String message;

        Problem(String message) {
            this.message = message;
        }
    }

    private final Problem problem;
    private final String url;

    InvalidUrlException(Problem problem, String url) {
        super(problem.message.replace("%s", url));
        this.problem = problem;
        this.url = url;
    }

    public Problem problem() {
        return problem;
    }

    /** The URL; empty if it has a user, who may have a password. */
    public String url() {
        return url;
    }
}
