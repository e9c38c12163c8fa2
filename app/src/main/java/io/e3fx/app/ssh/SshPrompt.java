package io.e3fx.app.ssh;

import java.util.Optional;

/**
 * An ssh prompt to trust a host key, or to enter a password, passphrase or one-time code.
 *
 * @param host the tunnel's host, even if the prompt is about a jump host
 * @param text the prompt as ssh wrote it
 */
public record SshPrompt(SshHost host, String text) {

    /** The reply that accepts a host key. */
    public static final String YES = "yes";

    /** Shows prompts to the user. */
    public interface Handler {

        /**
         * Shows the prompt and waits for the user's reply; returns empty if the user cancels. Interrupting the thread
         * closes the prompt.
         */
        Optional<String> ask(SshPrompt prompt) throws InterruptedException;

        /** Reports that a login that has prompted has succeeded or failed, and will not ask again. */
        default void loginEnded(SshHost host) {}
    }

    /**
     * Whether this prompt asks to confirm a host key. A prompt that starts with "(user@host)" comes from the server
     * rather than from ssh itself, so it is never treated as a host key prompt.
     */
    public boolean isHostKey() {
        return !text.startsWith("(") && text.contains("(yes/no");
    }

    /** The text without the instruction to type yes or no. */
    public String message() {
        return (isHostKey() ? text.replaceFirst("Are you sure you want to continue connecting.*", "") : text).strip();
    }
}
