package io.e3fx.node.api.v2;

import io.e3fx.node.v2.TextList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The body of a PUT request for a user. Immutable.
 *
 * @param name empty if absent
 * @param password plain text, empty if absent; never printed
 * @param roles the roles of a new user
 * @param grant roles to grant
 * @param revoke roles to revoke
 */
record UserRequest(String name, String password, TextList roles, List<String> grant, List<String> revoke) {

    static UserRequest read(byte[] body) throws GoJson.MismatchException {
        Draft draft = new Draft();
        GoJson.read(
                body,
                Map.of(
                        "user", GoJson.text(text -> draft.name = text),
                        "password", GoJson.text(text -> draft.password = text),
                        "roles", GoJson.texts(texts -> draft.roles = texts),
                        "grant", GoJson.texts(texts -> draft.grant = texts),
                        "revoke", GoJson.texts(texts -> draft.revoke = texts)));
        return new UserRequest(
                draft.name,
                draft.password,
                draft.roles.map(TextList::of).orElse(TextList.ABSENT),
                draft.grant.orElse(List.of()),
                draft.revoke.orElse(List.of()));
    }

    /** Returns whether the request grants or revokes roles, and therefore cannot create a user. */
    boolean isUpdate() {
        return !grant.isEmpty() || !revoke.isEmpty();
    }

    private static final class Draft {
        private String name = "";
        private String password = "";
        private Optional<List<String>> roles = Optional.empty();
        private Optional<List<String>> grant = Optional.empty();
        private Optional<List<String>> revoke = Optional.empty();
    }

    @Override
    public String toString() {
        return "UserRequest[" + name + "]";
    }
}
