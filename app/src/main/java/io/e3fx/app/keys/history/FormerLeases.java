package io.e3fx.app.keys.history;

import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Revisions;
import io.e3fx.keyspace.plan.RestoredLease;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Finds out which leases of a dialog's old versions still exist, asking once for each. Confined to the FX thread. */
final class FormerLeases {

    private final Revisions revisions;
    private final Latest lookup;
    private final Set<Long> checked = new HashSet<>(Set.of(0L));
    private final Set<Long> live = new HashSet<>();

    FormerLeases(Page page) {
        revisions = page.cluster().access().revisions().orElseThrow();
        lookup = new Latest(page.context().background());
    }

    /** Cancels the previous check, and looks up the leases that are not known yet. Calls back only if there are any. */
    void check(LongStream leases, Runnable done, Consumer<EtcdException> failed) {
        cancel();
        Set<Long> unknown =
                leases.boxed().filter(lease -> !checked.contains(lease)).collect(Collectors.toSet());
        if (!unknown.isEmpty()) {
            lookup.request(
                    () -> revisions.liveLeases(unknown),
                    found -> {
                        checked.addAll(unknown);
                        live.addAll(found);
                        done.run();
                    },
                    failed);
        }
    }

    /** Returns what a restore does, or empty if the former lease has not been checked yet. */
    Optional<RestoredLease> restored(long former, long current) {
        return checked.contains(former)
                ? Optional.of(RestoredLease.of(former, Optional.empty(), current, live))
                : Optional.empty();
    }

    Set<Long> live() {
        return Set.copyOf(live);
    }

    void cancel() {
        lookup.cancel();
    }
}
