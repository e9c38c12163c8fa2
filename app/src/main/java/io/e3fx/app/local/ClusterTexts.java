package io.e3fx.app.local;

import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.Quorum;
import java.util.Optional;

/** Describes local cluster failures in the user's language. Immutable. */
public record ClusterTexts(Texts texts) {

    /** Describes a failed operation. Rare failures fall back to the command line's message. */
    public String message(ClusterException failure) {
        return failure.rejection().map(this::message).orElseGet(() -> String.valueOf(failure.getMessage()));
    }

    /** Describes an operation that a defect has ended. */
    String describe(EtcdException defect) {
        return new FailureMessages(texts).apply(defect);
    }

    private String message(ClusterRejection rejection) {
        return texts.get("rejection." + rejection.reason(), rejection.values().toArray());
    }

    /** Describes why a member's process crashed or failed to start; empty if it was killed. */
    Optional<String> message(MemberLayout member, ProcessState.Failed failed) {
        if (failed.blocker().isPresent()) {
            return Optional.of(texts.get(
                    "local.notStarted", member.name(), message(failed.blocker().get())));
        }
        return failed.failureMessage().map(words -> texts.get("local.ended", member.name(), words, member.logFile()));
    }

    /** Describes the loss of quorum. */
    String message(Quorum quorum) {
        return texts.get("local.noQuorum", quorum.running(), quorum.members());
    }
}
