package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.admin.ClientFault;
import io.e3fx.client.admin.MemberFault;
import io.e3fx.client.admin.MemberFault.Effect;
import io.e3fx.client.admin.MemberFaults;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cluster.MemberAdmin;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Formats a member's injected faults for listings. */
final class FaultText {

    private FaultText() {}

    /** Returns text such as {@code isolated for 58s, clock 5s behind}, or an empty string if there are no faults. */
    static String of(Optional<MemberFaults> reported) {
        return reported.map(FaultText::describe).orElse(List.of()).stream().collect(Collectors.joining(", "));
    }

    private static List<String> describe(MemberFaults reported) {
        List<String> words = reported.faults().stream()
                .map(FaultText::describe)
                .collect(Collectors.toCollection(java.util.ArrayList::new));
        reported.clientFaults()
                .forEach(one -> words.add(MemberAdmin.describe(one.fault(), wholeSeconds(one.remaining()))));
        Duration shift = reported.clockShift();
        if (!shift.isZero()) {
            words.add("clock " + TimeSpan.format(shift.abs()) + (shift.isNegative() ? " behind" : " ahead"));
        }
        return words;
    }

    private static String describe(MemberFault fault) {
        String what = switch (fault.effect()) {
            case Effect.Drop() -> fault.isTotal() ? "isolated" : "partially isolated";
            case Effect.Refuse() -> fault.isTotal() ? "peer calls rejected" : "some peer calls rejected";
            case Effect.Delay(Duration by) ->
                (fault.isTotal() ? "delayed by " : "partially delayed by ") + TimeSpan.format(by);
        };
        return what + " for " + TimeSpan.format(wholeSeconds(fault.remaining()));
    }

    private static Duration wholeSeconds(Duration remaining) {
        return Duration.ofSeconds(Math.max(1, remaining.toSeconds()));
    }

    /**
     * Returns the JSON fields {@code faults}, {@code clientFaults} and {@code clockShiftMillis}. Their values are null
     * if the member did not respond.
     */
    static JsonObject json(Optional<MemberFaults> reported) {
        return JsonObject.EMPTY
                .with(
                        "faults",
                        reported.map(all ->
                                all.faults().stream().map(FaultText::json).toList()))
                .with(
                        "clientFaults",
                        reported.map(all ->
                                all.clientFaults().stream().map(FaultText::json).toList()))
                .with("clockShiftMillis", reported.map(all -> all.clockShift().toMillis()));
    }

    private static JsonObject json(MemberFault fault) {
        String effect = switch (fault.effect()) {
            case Effect.Drop() -> "drop";
            case Effect.Refuse() -> "refuse";
            case Effect.Delay _ -> "delay";
        };
        return JsonObject.EMPTY
                .with("effect", effect)
                .with("delayMillis", fault.effect() instanceof Effect.Delay(var by) ? by.toMillis() : JsonObject.NULL)
                .with("peer", fault.peerId())
                .with("direction", fault.direction())
                .with("remainingMillis", fault.remaining().toMillis());
    }

    private static JsonObject json(MemberFaults.Active active) {
        return JsonObject.EMPTY
                .with("kind", active.fault().kind().toString())
                .with("prefix", active.fault().prefix())
                .with("delayMillis", active.fault().delay().toMillis())
                .with("remainingMillis", active.remaining().toMillis())
                .with("remainingCount", active.fault().count().map(ClientFault.Count::requests));
    }
}
