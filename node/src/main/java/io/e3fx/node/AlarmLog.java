package io.e3fx.node;

import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.v3.Alarm;
import java.util.EnumSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs when an alarm is raised, with the remedy, and when it is cleared. */
final class AlarmLog implements StateListener {
    private static final Logger log = LoggerFactory.getLogger(AlarmLog.class);

    private volatile Set<Alarm.Kind> active = Set.of();

    @Override
    public void changed(Applied applied, Changes changes) {
        replaced(applied);
    }

    @Override
    public void replaced(Applied applied) {
        State state = applied.state();
        if (active.isEmpty() && state.v3().spaceQuota().alarms().isEmpty()) {
            return;
        }
        Set<Alarm.Kind> now = EnumSet.noneOf(Alarm.Kind.class);
        state.v3().spaceQuota().alarms().forEach(alarm -> now.add(alarm.kind()));
        for (Alarm.Kind kind : Alarm.Kind.values()) {
            if (now.contains(kind) && !active.contains(kind)) {
                log.warn(
                        "alarm raised alarm={} usedBytes={} quotaBytes={}: {}",
                        kind,
                        state.v3().bytes(),
                        state.v3QuotaBytes(),
                        remedy(kind));
            } else if (!now.contains(kind) && active.contains(kind)) {
                log.info("alarm cleared alarm={}", kind);
            }
        }
        active = now;
    }

    private static String remedy(Alarm.Kind kind) {
        return switch (kind) {
            case NOSPACE ->
                "v3 rejects writes that need space. Delete keys and compact, or raise the quota (e3fx up --memory,"
                        + " or -Xmx and --quota-backend-bytes); then run 'etcdctl alarm disarm'";
            case CORRUPT ->
                "v3 rejects requests. Compare the members with 'etcdctl endpoint hashkv --cluster' and replace one"
                        + " that differs; then run 'etcdctl alarm disarm'";
        };
    }
}
