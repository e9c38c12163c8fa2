package io.e3fx.node.api.v2;

import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2Permissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JsonParser;

/**
 * The body of a PUT request for a role. Immutable.
 *
 * @param name empty if absent
 * @param permissions the permissions of a new role
 * @param grant key patterns to grant
 * @param revoke key patterns to revoke
 */
record RoleRequest(
        String name, V2Permissions permissions, Optional<V2Permissions> grant, Optional<V2Permissions> revoke) {

    static RoleRequest read(byte[] body) throws GoJson.MismatchException {
        Draft draft = new Draft();
        GoJson.read(
                body,
                Map.of(
                        "role", GoJson.text(text -> draft.name = text),
                        "permissions", draft.permissions,
                        "grant", draft.grant,
                        "revoke", draft.revoke));
        return new RoleRequest(draft.name, draft.permissions.value, draft.grant.ifGiven(), draft.revoke.ifGiven());
    }

    /** Returns whether the request updates an existing role instead of creating one. */
    boolean isUpdate() {
        return isNonEmpty(grant) || isNonEmpty(revoke);
    }

    private static boolean isNonEmpty(Optional<V2Permissions> permissions) {
        return permissions.isPresent() && !permissions.get().isEmpty();
    }

    private static final class Draft {
        private String name = "";
        private final PermissionsDraft permissions = new PermissionsDraft();
        private final PermissionsDraft grant = new PermissionsDraft();
        private final PermissionsDraft revoke = new PermissionsDraft();
    }

    /**
     * Reads {@code {"kv":{"read":[...],"write":[...]}}}. If the JSON field occurs more than once, its objects are
     * merged.
     */
    private static final class PermissionsDraft implements GoJson.Field {
        private final GoJson.Field object = GoJson.object(Map.of(
                "kv",
                GoJson.object(Map.of(
                        "read", GoJson.texts(this::setRead),
                        "write", GoJson.texts(this::setWrite)))));
        private V2Permissions value = V2Permissions.ABSENT;
        private boolean given;

        @Override
        public void read(JsonParser parser) throws GoJson.MismatchException {
            given = !GoJson.isNull(parser);
            object.read(parser);
        }

        Optional<V2Permissions> ifGiven() {
            return given ? Optional.of(value) : Optional.empty();
        }

        private void setRead(Optional<List<String>> texts) {
            value = new V2Permissions(list(texts), value.write());
        }

        private void setWrite(Optional<List<String>> texts) {
            value = new V2Permissions(value.read(), list(texts));
        }

        private static TextList list(Optional<List<String>> texts) {
            return texts.map(TextList::of).orElse(TextList.ABSENT);
        }
    }
}
