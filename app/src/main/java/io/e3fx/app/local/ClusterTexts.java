package io.e3fx.app.local;

import io.e3fx.app.fx.Texts;
import io.e3fx.launcher.cluster.ClusterException;
import io.e3fx.launcher.cluster.MemberLayout;
import io.e3fx.launcher.cluster.ProcessState;
import io.e3fx.launcher.cluster.Quorum;
import io.e3fx.launcher.cluster.Refusal;
import java.util.Optional;

/**
 * What goes wrong with a local cluster, in the words of the window. Immutable.
 *
 * @param texts of the window
 */
public record ClusterTexts(Texts texts) {

    /** Why it cannot do what was asked; rare reasons have the words of the command line. */
    public String sentence(ClusterException failure) {
        return failure.refusal().map(this::sentence).orElseGet(() -> String.valueOf(failure.getMessage()));
    }

    private String sentence(Refusal refusal) {
        return texts.get("refusal." + refusal.reason(), refusal.values().toArray());
    }

    /** Why a member's process ended by itself or could not be started; absent when it was killed. */
    Optional<String> sentence(MemberLayout member, ProcessState.Failed failed) {
        if (failed.obstacle().isPresent()) {
            return Optional.of(texts.get(
                    "local.notStarted",
                    member.name(),
                    sentence(failed.obstacle().get())));
        }
        return failed.lastWords().map(words -> texts.get("local.ended", member.name(), words, member.logFile()));
    }

    /** Says that too few members run. */
    String sentence(Quorum quorum) {
        return texts.get("local.noQuorum", quorum.running(), quorum.members());
    }
}
