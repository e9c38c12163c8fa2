package io.e3fx.launcher.cluster;

import io.e3fx.client.admin.ClientFault;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.owner.FaultFile;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Executes the commands that need only the members' admin APIs, and so no ownership of the cluster.
 *
 * @param status the cluster's current state
 */
record AdminCommands(ClusterStatus status, MemberAdmins admins, Consumer<ClusterEvent> events) {

    String execute(ClusterCommand.Admin command) throws ClusterException, InterruptedException {
        return switch (command) {
            case ClusterCommand.Lead(var member) -> {
                admin(member).takeLeadership();
                yield member + " is the leader";
            }
            case ClusterCommand.Isolate(var member, var duration) -> {
                target(member, command).isolate(duration);
                events.accept(new ClusterEvent.Isolated(member, duration));
                yield member + " is isolated for " + TimeSpan.format(duration);
            }
            case ClusterCommand.Slow(var member, var by, var duration) -> {
                target(member, command).slow(by, duration);
                events.accept(new ClusterEvent.Slowed(member, by, duration));
                yield member + " is slowed by " + TimeSpan.format(by) + " for " + TimeSpan.format(duration);
            }
            case ClusterCommand.Inject inject -> inject(inject);
            case ClusterCommand.Heal(var member) -> member.isPresent() ? heal(member.get()) : healAll();
        };
    }

    private String inject(ClusterCommand.Inject command) throws ClusterException, InterruptedException {
        List<String> targets = command.member()
                .map(List::of)
                .orElseGet(() -> status.awake().stream().map(MemberLayout::name).toList());
        List<String> results = new ArrayList<>();
        boolean hasFailed = false;
        for (String member : targets) {
            try {
                String result = admin(member).inject(command.fault(), command.duration());
                events.accept(new ClusterEvent.Injected(member, result));
                if (command.fault().kind() == ClientFault.Kind.EXPIRE_LEASES) {
                    // Leases belong to the cluster, so one member is enough.
                    return result;
                }
                results.add(member + ": " + result);
            } catch (ClusterException e) {
                hasFailed = true;
                results.add(e.getMessage());
            }
        }
        if (hasFailed || targets.isEmpty()) {
            throw new ClusterException(hasFailed ? String.join("; ", results) : "all members are stopped or paused");
        }
        return String.join("; ", results);
    }

    private String heal(String member) throws ClusterException, InterruptedException {
        admin(member).heal();
        new FaultFile(status.layout().folder(), member).clear();
        events.accept(new ClusterEvent.Healed(member));
        return member + " is healed";
    }

    private String healAll() throws ClusterException, InterruptedException {
        List<String> problems = new ArrayList<>();
        boolean isAnyHealed = false;
        for (ClusterStatus.ObservedMember observed : status.members()) {
            if (observed.state().processId().isPresent()) {
                try {
                    var _ = heal(observed.member().name());
                    isAnyHealed = true;
                } catch (ClusterException e) {
                    problems.add(e.getMessage());
                }
            }
        }
        if (!problems.isEmpty()) {
            throw new ClusterException(
                    String.join("; ", problems) + (isAnyHealed ? "; the other members are healed" : ""));
        }
        return "all members are healed";
    }

    /** Returns the member that a fault acts on, and records the command as its last fault. */
    private MemberAdmin target(String name, ClusterCommand fault) throws ClusterException {
        MemberAdmin admin = admin(name);
        status.require(name)
                .state()
                .processId()
                .ifPresent(pid -> new FaultFile(status.layout().folder(), name).write(pid, fault));
        return admin;
    }

    private MemberAdmin admin(String name) throws ClusterException {
        ClusterStatus.ObservedMember observed = status.require(name);
        return switch (observed.state()) {
            case ProcessState.Up _ -> MemberAdmin.of(observed.member(), admins);
            case ProcessState.Paused _ ->
                throw new ClusterException(name + " is paused: resume it with 'resume " + name + "'");
            case ProcessState.Stopped _, ProcessState.Failed _ -> throw NodeProcess.notRunning(name);
        };
    }
}
