package io.e3fx.testkit;

import io.e3fx.node.api.v3.V3Limits;

/**
 * The configuration of a {@link TestCluster}'s members.
 *
 * @param quotaBytes 0 for the default
 */
public record MemberFlags(boolean servesV2, int maxTxnOps, long quotaBytes, EtcdRelease version) {

    public static final MemberFlags DEFAULT = new MemberFlags(true, V3Limits.DEFAULT.maxTxnOps(), 0, EtcdRelease.V3_5);

    public static final MemberFlags ETCD_3_5_0 = new MemberFlags(false, DEFAULT.maxTxnOps, 0, EtcdRelease.V3_5_0);
    public static final MemberFlags ETCD_3_5_4 = new MemberFlags(false, DEFAULT.maxTxnOps, 0, EtcdRelease.V3_5_4);
    public static final MemberFlags NOT_ROOT = new MemberFlags(false, DEFAULT.maxTxnOps, 0, EtcdRelease.V3_5_NOT_ROOT);
    public static final MemberFlags ETCD_3_7 = new MemberFlags(false, DEFAULT.maxTxnOps, 0, EtcdRelease.V3_7);

    public MemberFlags withoutV2() {
        return new MemberFlags(false, maxTxnOps, quotaBytes, version);
    }

    public MemberFlags withMaxTxnOps(int count) {
        return new MemberFlags(servesV2, count, quotaBytes, version);
    }

    public MemberFlags withQuotaBytes(long bytes) {
        return new MemberFlags(servesV2, maxTxnOps, bytes, version);
    }
}
