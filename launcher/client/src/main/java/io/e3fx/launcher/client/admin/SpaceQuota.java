package io.e3fx.launcher.client.admin;

import java.util.List;

/**
 * The size of a member's v3 store, history included.
 *
 * @param usedBytes what it takes
 * @param quotaBytes what it may take
 * @param alarms the active alarms by etcd's names, such as NOSPACE
 */
public record SpaceQuota(long usedBytes, long quotaBytes, List<String> alarms) {
    public SpaceQuota {
        alarms = List.copyOf(alarms);
    }
}
