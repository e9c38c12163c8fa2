package io.e3fx.app.ui;

import java.time.Duration;

/**
 * The time left on a lease, as it is shown.
 *
 * @param isRenewed whether a client is renewing the lease
 */
public record TimeLeft(Duration remaining, Duration grantedTtl, boolean isRenewed) {

    public String text(Texts texts) {
        String time = texts.duration(remaining);
        return isRenewed ? texts.get("leases.renewed", time) : time;
    }

    /** The share of the granted TTL that is left, from 0 to 1. */
    public double share() {
        return Math.min(1, (double) remaining.toSeconds() / Math.max(1, grantedTtl.toSeconds()));
    }
}
