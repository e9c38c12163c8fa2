package io.e3fx.app.session;

/** Shows without a request whether users or roles have changed, because etcd commits each v3 read of them. */
public sealed interface AccountsVersion {

    /** Differs after each change, except that of enabling authentication. */
    record Known(long authRevision) implements AccountsVersion {}

    /** No member's metrics have the auth revision. */
    record Unknown() implements AccountsVersion {}

    /** Reads add no Raft entry, so they can be repeated instead. */
    record Unneeded() implements AccountsVersion {}
}
