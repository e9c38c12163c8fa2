package io.e3fx.testkit;

import io.e3fx.node.api.v2.V2Api.Availability;
import io.e3fx.node.api.v3.V3Limits;

/**
 * The configuration of a {@link TestCluster}'s members.
 *
 * @param quotaBytes 0 for the default
 */
public record MemberFlags(Availability v2, int maxTxnOps, long quotaBytes, EtcdRelease version) {

    public static final MemberFlags DEFAULT =
            new MemberFlags(Availability.OPEN, V3Limits.DEFAULT.maxTxnOps(), 0, EtcdRelease.V3_5);

    public static final MemberFlags ETCD_3_5_0 =
            new MemberFlags(Availability.OFF, DEFAULT.maxTxnOps, 0, EtcdRelease.V3_5_0);
    public static final MemberFlags ETCD_3_5_4 =
            new MemberFlags(Availability.OFF, DEFAULT.maxTxnOps, 0, EtcdRelease.V3_5_4);
    public static final MemberFlags NOT_ROOT =
            new MemberFlags(Availability.OFF, DEFAULT.maxTxnOps, 0, EtcdRelease.V3_5_NOT_ROOT);
    public static final MemberFlags ETCD_3_7 =
            new MemberFlags(Availability.OFF, DEFAULT.maxTxnOps, 0, EtcdRelease.V3_7);

    public MemberFlags withoutV2() {
        return new MemberFlags(Availability.OFF, maxTxnOps, quotaBytes, version);
    }

    /** Returns the default of e3fx's members, where {@link #DEFAULT} is etcd with {@code --enable-v2}. */
    public MemberFlags withV2BehindV3Auth() {
        return new MemberFlags(Availability.SERVED, maxTxnOps, quotaBytes, version);
    }

    public MemberFlags withMaxTxnOps(int count) {
        return new MemberFlags(v2, count, quotaBytes, version);
    }

    public MemberFlags withQuotaBytes(long bytes) {
        return new MemberFlags(v2, maxTxnOps, bytes, version);
    }
}
