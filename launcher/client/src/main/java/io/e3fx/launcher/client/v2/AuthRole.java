package io.e3fx.launcher.client.v2;

import java.util.List;

/**
 * A role: what its users may do. Immutable.
 *
 * @param name its name; {@code guest} is the role of requests without a user
 * @param read the keys that may be read: whole, or with a {@code *} at the end all that begin so
 * @param write those that may be written
 */
public record AuthRole(String name, List<String> read, List<String> write) {

    public AuthRole {
        read = List.copyOf(read);
        write = List.copyOf(write);
    }
}
