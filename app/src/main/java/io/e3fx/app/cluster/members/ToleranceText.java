package io.e3fx.app.cluster.members;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.FaultTolerance;
import io.e3fx.client.members.ObservedCluster;

/** Says whether a cluster that lacks a voter would survive another failure. The texts are empty for any other. */
public record ToleranceText(ObservedCluster cluster, Texts texts) {

    public String headline() {
        return FaultTolerance.ifReduced(cluster).map(this::headline).orElse("");
    }

    /** The headline with the numbers behind it. */
    public String sentence() {
        return FaultTolerance.ifReduced(cluster)
                .map(left -> texts.get("tolerance.why", headline(left), left.working(), left.voters(), left.quorum()))
                .orElse("");
    }

    private String headline(FaultTolerance left) {
        if (left.spareVoters() > 0) {
            return texts.get("tolerance.some", left.spareVoters());
        }
        return texts.get(left.isExhausted() ? "tolerance.none" : "tolerance.unknown");
    }
}
