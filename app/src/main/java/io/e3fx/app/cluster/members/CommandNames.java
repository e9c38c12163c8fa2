package io.e3fx.app.cluster.members;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.admin.ClientFault;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import java.util.Optional;

/** Names a command for a local cluster as its menu does, with the member. Immutable. */
public record CommandNames(Texts texts) {

    public String of(ClusterCommand command) {
        return switch (command) {
            case ClusterCommand.Start start -> of(MemberCommand.START, String.join(", ", start.members()));
            case ClusterCommand.Stop stop -> of(MemberCommand.STOP, stop.member());
            case ClusterCommand.Kill kill -> of(MemberCommand.KILL, kill.member());
            case ClusterCommand.Pause pause -> of(MemberCommand.PAUSE, pause.member());
            case ClusterCommand.Resume resume -> of(MemberCommand.RESUME, resume.member());
            case ClusterCommand.Lead lead -> of(MemberCommand.LEAD, lead.member());
            case ClusterCommand.Isolate isolate -> of(MemberCommand.ISOLATE, isolate.member());
            case ClusterCommand.Slow slow -> of(MemberCommand.SLOW, slow.member());
            case ClusterCommand.Heal heal -> of(MemberCommand.HEAL, orAll(heal.member()));
            case ClusterCommand.Promote promote -> of(MemberCommand.PROMOTE, promote.member());
            case ClusterCommand.Remove remove -> of(MemberCommand.REMOVE, remove.member());
            case ClusterCommand.Wipe wipe -> of(MemberCommand.WIPE, wipe.member());
            case ClusterCommand.Inject inject -> at(orAll(inject.member()), fault(inject.fault()));
            case ClusterCommand.Add add -> {
                String name = texts.get(add.isLearner() ? "addMember.logged.learner" : "addMember.action");
                yield add.name().map(member -> at(member, name)).orElse(name);
            }
            case ClusterCommand.StartAfter start -> of(MemberCommand.START, start.member());
            case ClusterCommand.Reset _ -> texts.get("localLog.reset");
            case ClusterCommand.Down _ -> texts.get("menu.stopLocal");
        };
    }

    private String of(MemberCommand command, String member) {
        return at(member, texts.get("member." + command).replace("…", ""));
    }

    private String fault(ClientFault fault) {
        String name = InjectedFault.name(fault, texts);
        return fault.lease().isEmpty() ? name : name + " (" + texts.get("clientFault.oneLease", fault.lease()) + ")";
    }

    private String orAll(Optional<String> member) {
        return member.orElseGet(() -> texts.get("clientFault.allMembers"));
    }

    private String at(String member, String name) {
        return texts.get("production.memberCommand", member, name);
    }
}
