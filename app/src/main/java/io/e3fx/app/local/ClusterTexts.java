package io.e3fx.app.local;

import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.os.ExitCause;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Describes local cluster failures in the user's language. Immutable. */
public record ClusterTexts(Texts texts) {

    /** Describes a failed operation. Rare failures fall back to the command line's message. */
    public String message(ClusterException failure) {
        ShownErrors.logCause(failure);
        return failure.rejection().map(this::message).orElseGet(() -> String.valueOf(failure.getMessage()));
    }

    /** Says where other computers reach the cluster; empty if they cannot. */
    Optional<String> exposure(ClusterSettings settings) {
        return settings.exposedAddress()
                .map(address -> texts.join(
                        address.isWildcard()
                                ? texts.get("local.fact.shared")
                                : texts.get("local.fact.exposed", address.toString()),
                        settings.security().isOpen() ? texts.get("local.fact.insecure") : ""));
    }

    /** Describes an operation that a defect has ended. */
    String describe(EtcdException defect) {
        return new FailureMessages(texts).apply(defect);
    }

    String message(ClusterRejection rejection) {
        ShownErrors.logCause(rejection.reason());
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
        if (!failed.isKilled()) {
            ShownErrors.logCause(failed.cause());
        }
        if (failed.cause() == ExitCause.DISK_FULL) {
            return Optional.of(texts.get("local.diskFull"));
        }
        return failed.failureMessage().map(words -> texts.get("local.ended", member.name(), words, member.logFile()));
    }

    /** Describes the failed members, with the remedies that {@code e3fx status} suggests. */
    List<String> failures(LocalState state) {
        return state.status().map(this::failures).orElse(List.of());
    }

    private List<String> failures(ClusterStatus status) {
        Set<String> lines = new LinkedHashSet<>();
        for (ClusterStatus.ObservedMember observed : status.members()) {
            failure(observed).ifPresent(lines::add);
            if (observed.state() instanceof ProcessState.Failed failed && failed.isRepairedByWipe(status.quorum())) {
                lines.add(texts.get("local.wipeAdvice", observed.member().name()));
            }
        }
        return List.copyOf(lines);
    }

    /** Explains a cluster that {@linkplain LocalState#hasCrashed has crashed}. */
    List<String> crashCauses(LocalState state) {
        List<String> causes = new ArrayList<>(failures(state));
        List<ClusterStatus.ObservedMember> crashed =
                state.status().map(ClusterStatus::startable).orElse(List.of());
        if (crashed.stream().anyMatch(member -> failure(member).isPresent())) {
            return causes;
        }
        boolean wereKilled = crashed.stream()
                .allMatch(member -> member.state() instanceof ProcessState.Failed failed && failed.isKilled());
        causes.addFirst(texts.get(wereKilled ? "local.killed" : "local.noCause"));
        return causes;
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
