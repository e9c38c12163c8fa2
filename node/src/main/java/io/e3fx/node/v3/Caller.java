package io.e3fx.node.v3;

/** The caller of a request, in a form that can be stored in the Raft log. */
public sealed interface Caller {
    /**
     * An authenticated user.
     *
     * @param authRevision the auth store's revision when the user authenticated; if the store is now at a later
     *     revision, the user's account may have changed
     */
    record User(String name, long authRevision) implements Caller {}

    /** An unauthenticated caller. */
    record Anonymous() implements Caller {}

    /** A member making an internal request, such as a lease expiry. Has all permissions. */
    record Member() implements Caller {}
}
