package io.e3fx.client.v2;

import java.util.List;

/**
 * A v2 role and its permissions. Immutable.
 *
 * @param name the role's name; the role named {@code guest} applies to unauthenticated requests
 * @param read the readable keys; a trailing {@code *} matches a prefix
 * @param write the writable keys, in the same syntax
 */
public record AuthRole(String name, List<String> read, List<String> write) {

    public AuthRole {
        read = List.copyOf(read);
        write = List.copyOf(write);
    }
}
