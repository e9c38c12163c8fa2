package io.e3fx.app.session;

import io.e3fx.app.session.members.MemberData;
import io.e3fx.client.tree.KeyAccess;

/** The source of the keys that a page displays. It is used only for reads. */
public sealed interface KeySource {

    /** The cluster's current keys, which watch events keep up to date. */
    record Live(KeyAccess keys) implements KeySource {}

    /** One member's keys, while the cluster has no quorum. */
    record Member(MemberData data) implements KeySource {
        @Override
        public KeyAccess keys() {
            return data.keys();
        }
    }

    /** The keys at one revision. Watch events do not apply to them. */
    record Past(long revision, KeyAccess keys) implements KeySource {}

    KeyAccess keys();

    default boolean isPast() {
        return this instanceof Past;
    }
}
