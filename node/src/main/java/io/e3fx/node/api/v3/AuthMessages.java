package io.e3fx.node.api.v3;

import io.e3fx.messages.AuthRoleGrantPermissionRequest;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.node.v3.V3Role;
import java.util.List;
import java.util.Optional;

/** Converts permissions to and from protobuf messages. */
final class AuthMessages {
    /** The permission that etcd reports for the root role. */
    private static final V3Permission ROOT_PERMISSION = new V3Permission(V3Permission.Type.READWRITE, KeyRange.ALL);

    private AuthMessages() {}

    /** Returns the permission to grant; empty if it is missing or has an unknown type. */
    static Optional<V3Permission> permission(AuthRoleGrantPermissionRequest request) {
        io.e3fx.messages.Permission message = request.getPerm();
        KeyRange keys = KvMessages.keys(message.getKey(), message.getRangeEnd());
        return !request.hasPerm()
                ? Optional.empty()
                : switch (message.getPermType()) {
                    case READ -> Optional.of(new V3Permission(V3Permission.Type.READ, keys));
                    case WRITE -> Optional.of(new V3Permission(V3Permission.Type.WRITE, keys));
                    case READWRITE -> Optional.of(new V3Permission(V3Permission.Type.READWRITE, keys));
                    case UNRECOGNIZED -> Optional.empty();
                };
    }

    static List<io.e3fx.messages.Permission> permissions(V3Role role) {
        return role.name().equals(V3Role.ROOT)
                ? List.of(message(ROOT_PERMISSION))
                : role.permissions().entrySet().stream()
                        .map(each -> message(new V3Permission(each.getValue(), each.getKey())))
                        .toList();
    }

    private static io.e3fx.messages.Permission message(V3Permission permission) {
        io.e3fx.messages.Permission.Type type = switch (permission.type()) {
            case READ -> io.e3fx.messages.Permission.Type.READ;
            case WRITE -> io.e3fx.messages.Permission.Type.WRITE;
            case READWRITE -> io.e3fx.messages.Permission.Type.READWRITE;
        };
        return io.e3fx.messages.Permission.newBuilder()
                .setPermType(type)
                .setKey(KvMessages.message(permission.keys().key()))
                .setRangeEnd(KvMessages.message(permission.keys().rangeEnd()))
                .build();
    }
}
