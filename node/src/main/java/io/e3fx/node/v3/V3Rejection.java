package io.e3fx.node.v3;

/** The reasons for rejecting a v3 request. Clients identify these errors by their messages. */
public enum V3Rejection {
    KEY_NOT_PROVIDED("key is not provided"),
    KEY_NOT_FOUND("key not found"),
    VALUE_PROVIDED("value is provided"),
    LEASE_PROVIDED("lease is provided"),
    TOO_MANY_OPERATIONS("too many operations in txn request"),
    DUPLICATE_KEY("duplicate key given in txn request"),
    COMPACTED("mvcc: required revision has been compacted"),
    FUTURE_REVISION("mvcc: required revision is a future revision"),
    LEASE_NOT_FOUND("requested lease not found"),
    LEASE_EXISTS("lease already exists"),
    LEASE_TTL_TOO_LARGE("too large lease TTL"),
    NO_SPACE("mvcc: database space exceeded"),
    CORRUPT("corrupt cluster"),

    PERMISSION_DENIED("permission denied"),
    INVALID_AUTH_TOKEN("invalid auth token"),
    AUTH_REVISION_OLD("revision of auth store is old"),
    AUTH_NOT_ENABLED("authentication is not enabled"),
    AUTH_FAILED("authentication failed, invalid user ID or password"),

    /** This is the only message that does not have the "etcdserver" prefix. */
    NO_PASSWORD_USER("auth", "authentication failed, password was given for no password user"),
    INVALID_AUTH_MANAGEMENT("invalid auth management"),
    ROOT_USER_MISSING("root user does not exist"),
    ROOT_ROLE_MISSING("root user does not have root role"),
    USER_EMPTY("user name is empty"),
    USER_EXISTS("user name already exists"),
    USER_NOT_FOUND("user name not found"),
    ROLE_EMPTY("role name is empty"),
    ROLE_EXISTS("role name already exists"),
    ROLE_NOT_FOUND("role name not found"),
    ROLE_NOT_GRANTED("role is not granted to the user"),
    PERMISSION_NOT_GIVEN("permission not given"),
    PERMISSION_NOT_GRANTED("permission is not granted to the role");

    private final String text;

    V3Rejection(String text) {
        this("etcdserver", text);
    }

    V3Rejection(String source, String text) {
        this.text = source + ": " + text;
    }

    /** Returns etcd's error message. */
    public String text() {
        return text;
    }
}
