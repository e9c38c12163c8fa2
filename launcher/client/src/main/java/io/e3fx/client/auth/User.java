package io.e3fx.client.auth;

import java.util.List;

/**
 * A user of the cluster. Immutable.
 *
 * @param name the user name; the user {@code root} has all permissions
 * @param roles the sorted role names; a user listing omits roles that no longer exist
 */
public record User(String name, List<String> roles) {

    public User {
        roles = List.copyOf(roles);
    }
}
