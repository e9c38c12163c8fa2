package io.e3fx.node.v2;

/**
 * A request's access to a key, which is checked against the user's permissions.
 *
 * @param path the part of the URL path after {@code /v2/keys}, as sent, with one character per byte. A trailing slash
 *     is significant. The path may be empty, which denotes the root.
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
