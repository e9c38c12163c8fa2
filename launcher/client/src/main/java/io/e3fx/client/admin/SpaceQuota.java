package io.e3fx.client.admin;

import java.util.List;

/**
 * The size of a member's v3 store, including history, and its quota.
 *
 * @param historyBytes what a compaction can free; all of the size if the member is too old to report it
 * @param alarms etcd's names of the active alarms, such as NOSPACE
 */
public record SpaceQuota(long usedBytes, long historyBytes, long quotaBytes, List<String> alarms) {
    public SpaceQuota {
        alarms = List.copyOf(alarms);
    }
}
