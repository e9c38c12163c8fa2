package io.e3fx.node.v2;

/**
 * A key access to authorize.
 *
 * @param path the path after {@code /v2/keys} as sent, one character per byte; a trailing slash is significant, and the
 *     root may be empty
 * @param depth whether the key's descendants are included
 */
public record AccessRequest(String path, Kind kind, Depth depth) {
    /** GET and HEAD are reads; all other methods are writes. */
    public enum Kind {
        READ,
        WRITE
    }

    /** Whether the request has {@code recursive=true}. */
    public enum Depth {
        NODE,
        RECURSIVE
    }

    AccessRequest withoutDepth() {
        return new AccessRequest(path, kind, Depth.NODE);
    }
}
