package io.e3fx.launcher.cluster.files;

import io.e3fx.json.JsonObject;
import io.e3fx.json.JsonStyle;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterFlagValues;
import io.e3fx.launcher.cluster.spec.ClusterRecord;
import io.e3fx.launcher.cluster.spec.ClusterRecord.Unfinished;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.MemberLayout.Origin;
import io.e3fx.launcher.cluster.spec.MemberPorts;
import java.io.IOException;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;

/** Converts a {@link ClusterRecord} to and from JSON that can be repaired by hand. */
final class ClusterRecordCodec {

    /** Format 2 has added TLS, auth and member flags, 3 the listen address and server-only TLS, 4 moves, and 5 learners. */
    private static final int FORMAT = 5;

    private static final String INITIAL_ORIGIN = "founder";
    private static final String JOINED_ORIGIN = "joined";
    private static final String LEARNER_ORIGIN = "learner";

    private ClusterRecordCodec() {}

    static String render(ClusterRecord cluster) {
        JsonObject json = JsonObject.EMPTY
                .with("format", FORMAT)
                .with("basePort", cluster.basePort())
                .with("token", cluster.settings().token())
                .withAll(cluster.settings().values().toJson())
                .with(
                        "initialPeerPorts",
                        cluster.settings().hasMoved()
                                ? new JsonObject(
                                        new TreeMap<>(cluster.settings().initialPeerPorts()))
                                : JsonObject.NULL)
                .with(
                        "members",
                        cluster.members().stream().map(ClusterRecordCodec::json).toList());
        return JsonStyle.PLAIN.write(json.withoutNulls()) + "\n";
    }

    private static JsonObject json(ClusterRecord.Entry member) {
        boolean isPortImplied = !member.isPortShifted()
                && member.preferredClientPort() == ClusterSpec.preferredClientPort(member.ports());
        JsonObject json = JsonObject.EMPTY
                .with("name", member.name())
                .with("clientPort", member.ports().clientPort())
                .with("ownClientPort", isPortImplied ? JsonObject.NULL : member.preferredClientPort())
                .with("peerPort", member.ports().peerPort())
                .with(
                        "origin",
                        switch (member.origin()) {
                            case INITIAL -> INITIAL_ORIGIN;
                            case JOINED -> JOINED_ORIGIN;
                            case LEARNER -> LEARNER_ORIGIN;
                        })
                .withoutNulls();
        return switch (member.unfinished().orElse(null)) {
            case null -> json;
            case Unfinished.Joining() -> json.with("unfinished", "joining");
            case Unfinished.Leaving(var id) ->
                json.with("unfinished", "leaving").with("id", id);
            case Unfinished.Wiping(var id) -> json.with("unfinished", "wiping").with("id", id);
        };
    }

    /**
     * Parses the output of {@link #render}. Throws {@link IOException} or {@link IllegalArgumentException} if the text
     * is malformed.
     *
     * @throws ClusterException if a newer version wrote the text
     */
    static ClusterRecord parse(String text) throws IOException, ClusterException {
        JsonObject json = JsonObject.parse(text);
        if (json.get("format", Integer.class).orElse(FORMAT) > FORMAT) {
            throw new ClusterException("this cluster was created by a newer version of e3fx: upgrade to use it");
        }
        return new ClusterRecord(
                json.list("members", JsonObject.class).stream()
                        .map(ClusterRecordCodec::member)
                        .toList(),
                json.get("basePort", Integer.class).map(OptionalInt::of).orElseGet(OptionalInt::empty),
                new ClusterSettings(
                        json.get("token", String.class),
                        ClusterFlagValues.fromJson(json),
                        initialPeerPorts(json.object("initialPeerPorts"))));
    }

    private static Map<String, Integer> initialPeerPorts(JsonObject json) {
        Map<String, Integer> ports = new TreeMap<>();
        json.fields().keySet().forEach(name -> ports.put(name, json.require(name, Integer.class)));
        return ports;
    }

    private static ClusterRecord.Entry member(JsonObject json) {
        MemberPorts ports =
                new MemberPorts(json.require("clientPort", Integer.class), json.require("peerPort", Integer.class));
        Optional<Unfinished> unfinished = switch (json.get("unfinished", String.class)
                .orElse("")) {
            case "" -> Optional.empty();
            case "joining" -> Optional.of(new Unfinished.Joining());
            case "leaving" -> Optional.of(new Unfinished.Leaving(json.text("id")));
            case "wiping" -> Optional.of(new Unfinished.Wiping(json.text("id")));
            case String other -> throw new IllegalArgumentException("unknown membership change '" + other + "'");
        };
        Origin origin =
                switch (json.get("origin", String.class).orElse(INITIAL_ORIGIN).toLowerCase(Locale.ROOT)) {
                    case INITIAL_ORIGIN -> Origin.INITIAL;
                    case JOINED_ORIGIN -> Origin.JOINED;
                    case LEARNER_ORIGIN -> Origin.LEARNER;
                    case String other -> throw new IllegalArgumentException("unknown member origin '" + other + "'");
                };
        return new ClusterRecord.Entry(
                json.text("name"),
                ports,
                json.get("ownClientPort", Integer.class).orElseGet(() -> ClusterSpec.preferredClientPort(ports)),
                origin,
                unfinished);
    }
}
