package io.e3fx.launcher.cli.cluster;

import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The startup progress of a cluster: one line per member and one for the leader election. Not thread-safe. */
final class Checklist {

    private enum Step {
        WAITING("·", AnsiColours.Tone.FAINT),
        IN_PROGRESS("…", AnsiColours.Tone.WARNING),
        DONE("✔", AnsiColours.Tone.GOOD),
        FAILED("✘", AnsiColours.Tone.BAD);

        private final String mark;
        private final AnsiColours.Tone tone;

        Step(String mark, AnsiColours.Tone tone) {
            this.mark = mark;
            this.tone = tone;
        }
    }

    private record Item(Step step, String text) {}

    private final SequencedMap<String, Item> items = new LinkedHashMap<>();
    private final List<String> notes = new ArrayList<>();
    private Item leader = new Item(Step.WAITING, "leader election");

    /** Adds a line in the waiting state for each member that is not listed yet. */
    void begin(ClusterLayout layout) {
        for (MemberLayout member : layout.members()) {
            items.putIfAbsent(member.name(), new Item(Step.WAITING, member.name()));
        }
    }

    void onEvent(ClusterEvent event) {
        switch (event) {
            case ClusterEvent.PortShifted _, ClusterEvent.PortsOwnedByOtherCluster _ -> notes.add(EventText.of(event));
            case ClusterEvent.PortsAssigned(var member, var ports) -> put(member, Step.WAITING, EventText.ports(ports));
            case ClusterEvent.ProcessStarted(var member, var pid) ->
                put(member, Step.IN_PROGRESS, "starting, PID " + pid);
            case ClusterEvent.ProcessFound(var member, var pid) ->
                put(member, Step.IN_PROGRESS, "already running, PID " + pid);
            case ClusterEvent.Listening(var member, var endpoint) ->
                put(member, Step.IN_PROGRESS, "listening at " + endpoint);
            case ClusterEvent.Ready(var member, var endpoint) -> put(member, Step.DONE, "ready at " + endpoint);
            case ClusterEvent.LeaderKnown(var member) -> leader = new Item(Step.DONE, member + " is the leader");
            case ClusterEvent.Paused(var member) -> put(member, Step.IN_PROGRESS, "paused");
            case ClusterEvent.Resumed(var member) -> put(member, Step.IN_PROGRESS, "resumed");
            case ClusterEvent.Stopped(var member) -> put(member, Step.FAILED, "stopped");
            case ClusterEvent.StillStarting(var member) ->
                put(member, Step.IN_PROGRESS, "not ready yet, still waiting");
            case ClusterEvent.Died(var member, var _, var _) -> put(member, Step.FAILED, "exited");
            case ClusterEvent.Added(var member, var _) -> put(member, Step.WAITING, "added");
            case ClusterEvent.Wiped(var member) -> put(member, Step.WAITING, "wiped");
            case ClusterEvent.Removed(var member) -> items.remove(member);
            case ClusterEvent.Isolated _,
                    ClusterEvent.Slowed _,
                    ClusterEvent.Injected _,
                    ClusterEvent.Healed _,
                    ClusterEvent.ChangeUnfinished _ -> notes.add(EventText.of(event));
            case ClusterEvent.WaitingForSpace(var member, var _) -> put(member, Step.FAILED, "waiting for disk space");
        }
    }

    List<String> lines(AnsiColours colours) {
        List<String> lines = new ArrayList<>();
        notes.forEach(note -> lines.add("  " + colours.paint(AnsiColours.Tone.WARNING, "!") + " " + note));
        items.values().forEach(item -> lines.add(line(item, colours)));
        lines.add(line(leader, colours));
        return lines;
    }

    private void put(String member, Step step, String text) {
        items.put(member, new Item(step, member + "  " + text));
    }

    private static String line(Item item, AnsiColours colours) {
        return "  " + colours.paint(item.step().tone, item.step().mark) + " " + item.text();
    }
}
