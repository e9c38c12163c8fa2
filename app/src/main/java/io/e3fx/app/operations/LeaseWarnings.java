package io.e3fx.app.operations;

import io.e3fx.app.fx.Texts;

/** What a preview says about the leases that a plan does not keep. */
public final class LeaseWarnings {

    private LeaseWarnings() {}

    /** The warnings as one paragraph; empty if there are none. */
    public static String of(TransferPlan plan, Texts texts) {
        int unrenewed = plan.unrenewedCount();
        int detached = plan.detachedCount();
        return texts.join(
                unrenewed == 0
                        ? ""
                        : texts.get(
                                plan.kind() == Transfer.Kind.FROM_SNAPSHOT ? "snapshot.leasesGone" : "plan.unrenewed",
                                unrenewed),
                detached == 0 ? "" : texts.get("plan.detached", detached));
    }
}
