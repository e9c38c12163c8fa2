package io.e3fx.app.local;

import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.util.ArrayList;
import java.util.List;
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

    String message(ClusterRejection rejection) {
        return texts.get("rejection." + rejection.reason(), rejection.values().toArray());
    }

    /** Describes why a member's process crashed or failed to start; empty if it was killed. */
    Optional<String> failure(ClusterStatus.ObservedMember observed) {
        if (!(observed.state() instanceof ProcessState.Failed failed)) {
            return Optional.empty();
        }
        MemberLayout member = observed.member();
        if (failed.blocker().isPresent()) {
            return Optional.of(texts.get(
                    "local.notStarted", member.name(), message(failed.blocker().get())));
        }
        return failed.failureMessage().map(words -> texts.get("local.ended", member.name(), words, member.logFile()));
    }

    List<String> failures(LocalState state) {
        return state.members().stream()
                .flatMap(member -> failure(member).stream())
                .toList();
    }

    /** Describes the failed members, and the ports at which clients reach another program. */
    List<String> warnings(LocalState state) {
        List<String> lines = new ArrayList<>(failures(state));
        if (state instanceof LocalState.Present present) {
            for (ClusterEvent.PortShifted shift : present.movedPorts()) {
                lines.add(texts.get(
                        "local.portMoved",
                        Integer.toString(shift.wantedPort()),
                        shift.holder().orElseGet(() -> texts.get("local.otherProgram")),
                        shift.member(),
                        Integer.toString(shift.assignedPort())));
            }
        }
        return lines;
    }
}
