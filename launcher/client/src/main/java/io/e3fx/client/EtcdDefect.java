package io.e3fx.client;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The defects of etcd releases that e3fx works around, each with the first patch release of 3.4, 3.5 and 3.6 without
 * it.
 *
 * <p>etcd's changelogs list further defects, which e3fx does not check for:
 * <ul>
 * <li>Defragmenting: a crash can leave members at different revisions (fixed in 3.5.6), an error makes the member
 *     panic (3.4.35, 3.5.17), and a concurrent Raft snapshot can corrupt data (3.4.38, 3.5.23, 3.6.5).
 * <li>Watching: events can go back in time after a Raft snapshot (3.4.25, 3.5.8), or be lost after a compaction
 *     (3.4.31, 3.5.13). A watch at the compacted revision misses a delete (3.4.36, 3.5.18), and one on a future
 *     revision can receive older events (3.4.38, 3.5.22, 3.6.2).
 * <li>A revoked lease can be renewed (3.4.38, 3.5.23, 3.6.5).
 * </ul>
 */
public enum EtcdDefect {
    /** The member panics if a read-only transaction is cancelled (etcd issue 14110, pull requests 14899 and 14900). */
    READ_ONLY_TXN_PANICS(23, 7, 0),
    /** A database over its quota rejects even a transaction that only reads or deletes (pull requests 14254 and 14884). */
    FULL_DATABASE_REJECTS_TXN(20, 7, 0),
    /** A requested progress notification can overtake the pending events of a watch, or never arrive (pull requests 17566 and 17567). */
    UNORDERED_PROGRESS(31, 13, 0),
    /** A learner is listed as a voter once its peer URLs have changed (pull request 21737). */
    UPDATE_PROMOTES_LEARNER(Integer.MAX_VALUE, 31, 12);

    private static final Pattern RELEASE = Pattern.compile("(\\d{1,4})\\.(\\d{1,4})\\.(\\d{1,4})");

    /** The first release of each line that denies Status to users without the root role (CVE-2026-33413). */
    private static final List<String> FIRST_TO_DENY_STATUS = List.of("3.4.42", "3.5.28", "3.6.0");

    private final int patchOf34;
    private final int patchOf35;
    private final int patchOf36;

    EtcdDefect(int patchOf34, int patchOf35, int patchOf36) {
        this.patchOf34 = patchOf34;
        this.patchOf35 = patchOf35;
        this.patchOf36 = patchOf36;
    }

    /**
     * Whether this is 3.5.3 or 3.5.4, where listing the alarms does not advance the consistent index. If a Raft snapshot
     * follows, and the member is killed before the next write, it does not start again (etcd issue 14382).
     */
    public static boolean isAlarmListUnsafeIn(String version) {
        return version.matches("3\\.5\\.[34](\\D.*)?");
    }

    /** Whether every release that denies Status to a signed-in user has the fix. */
    boolean isFixedIfStatusIsDenied() {
        return FIRST_TO_DENY_STATUS.stream().allMatch(this::isFixedIn);
    }

    /** Whether a server that reports this version is known to have the fix. A pre-release or an empty version is not. */
    public boolean isFixedIn(String version) {
        Matcher release = RELEASE.matcher(version);
        if (!release.matches()) {
            return false;
        }
        int major = Integer.parseInt(release.group(1));
        int minor = Integer.parseInt(release.group(2));
        int patch = Integer.parseInt(release.group(3));
        if (major != 3) {
            return major > 3;
        }
        return switch (minor) {
            case 4 -> patch >= patchOf34;
            case 5 -> patch >= patchOf35;
            case 6 -> patch >= patchOf36;
            default -> minor > 6;
        };
    }
}
