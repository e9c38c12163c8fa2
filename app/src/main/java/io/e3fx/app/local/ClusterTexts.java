package io.e3fx.app.local;

import io.e3fx.app.fx.Texts;
import io.e3fx.launcher.cluster.ClusterException;
import io.e3fx.launcher.cluster.MemberLayout;
import io.e3fx.launcher.cluster.ProcessState;
import io.e3fx.launcher.cluster.Quorum;
import io.e3fx.launcher.cluster.Refusal;
import java.util.Optional;

/** Describes local cluster failures in the user's language. Immutable. */
public record ClusterTexts(Texts texts) {

    /** Describes a failed operation. Rare failures fall back to the command line's message. */
    public String sentence(ClusterException failure) {
        return failure.refusal().map(this::sentence).orElseGet(() -> String.valueOf(failure.getMessage()));
    }

    private String sentence(Refusal refusal) {
        return texts.get("refusal." + refusal.reason(), refusal.values().toArray());
    }

    /** Describes why a member's process crashed or failed to start; empty if it was killed. */
    Optional<String> sentence(MemberLayout member, ProcessState.Failed failed) {
        if (failed.obstacle().isPresent()) {
            return Optional.of(texts.get(
                    "local.notStarted",
                    member.name(),
                    sentence(failed.obstacle().get())));
        }
        return failed.lastWords().map(words -> texts.get("local.ended", member.name(), words, member.logFile()));
    }

    /** Describes the loss of quorum. */
    String sentence(Quorum quorum) {
        return texts.get("local.noQuorum", quorum.running(), quorum.members());
    }
}
