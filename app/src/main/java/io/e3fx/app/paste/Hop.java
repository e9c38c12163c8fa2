package io.e3fx.app.paste;

import java.util.List;
import java.util.Optional;

/** A wrapper that runs its command somewhere else. Addresses and files in that command are not this machine's. */
public sealed interface Hop {

    /** The program and its target, for messages. */
    String label();

    /**
     * A login with ssh.
     *
     * @param destination {@code [user@]host[:port]}
     * @param keyFile the value of {@code -i}; may be empty
     * @param otherOption the first option that the destination cannot express, such as a jump host
     */
    record Ssh(Word destination, Word keyFile, Optional<String> otherOption) implements Hop {
        @Override
        public String label() {
            return destination.text() + " (ssh)";
        }
    }

    /**
     * A container or a pod.
     *
     * @param portForward a command that forwards a port of the pod, without the ports; empty if there is none
     */
    record Container(String tool, String name, List<String> portForward) implements Hop {
        @Override
        public String label() {
            return name + " (" + tool + ")";
        }
    }

    /** A program that e3fx does not know. It may run its arguments anywhere, or not at all. */
    record Unknown(String label) implements Hop {}
}
