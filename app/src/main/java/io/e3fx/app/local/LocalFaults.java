package io.e3fx.app.local;

import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.ui.Background;
import io.e3fx.client.admin.MemberFault;
import io.e3fx.client.admin.MemberFaults;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * Caches the injected faults of a local cluster. The cache is refreshed after each cluster event, and also at long
 * intervals to pick up faults injected through the admin API. Confined to the FX thread.
 */
final class LocalFaults {

    private static final Duration MAX_AGE = Duration.ofSeconds(10);
    private static final Duration RECENT = Duration.ofMinutes(1);

    private final Supplier<List<InjectedFault>> read;
    private final Background background;
    private final InstantSource clock;
    private List<InjectedFault> faults = List.of();
    private Instant nextRead = Instant.MIN;
    private boolean isReading;

    LocalFaults(Supplier<List<InjectedFault>> read, Background background, InstantSource clock) {
        this.read = read;
        this.background = background;
        this.clock = clock;
    }

    static List<InjectedFault> of(String member, MemberFaults reported, Instant now) {
        List<InjectedFault> all = new ArrayList<>();
        reported.faults().forEach(fault -> all.add(of(member, fault, now)));
        reported.clientFaults()
                .forEach(one -> all.add(new InjectedFault(member, one.fault(), now.plus(one.remaining()))));
        reported.pastFaults().forEach(one -> all.add(new InjectedFault(member, one.fault(), one.at())));
        return all;
    }

    private static InjectedFault of(String member, MemberFault fault, Instant now) {
        Duration delay = fault.effect() instanceof MemberFault.Effect.Delay(Duration by) ? by : Duration.ZERO;
        return new InjectedFault(
                member,
                delay.isZero() ? InjectedFault.Kind.PARTITION : InjectedFault.Kind.DELAY,
                fault.peerId().stream().toList(),
                fault.direction() != MemberFault.Direction.BOTH,
                delay,
                now.plus(fault.remaining()));
    }

    /**
     * Returns the active faults and the recent one-time faults from the cache. Starts a refresh if the cache is stale.
     */
    List<InjectedFault> current() {
        Instant now = clock.instant();
        if (!isReading && now.isAfter(nextRead)) {
            isReading = true;
            nextRead = now.plus(MAX_AGE);
            background.poll(read::get, () -> isReading = false, found -> faults = found, _ -> {});
        }
        return faults.stream()
                .filter(fault -> fault.endsAt().isAfter(fault.hasDuration() ? now : now.minus(RECENT)))
                .toList();
    }

    /** Makes the next call to {@link #current} refresh the cache. */
    void invalidate() {
        nextRead = Instant.MIN;
    }
}
