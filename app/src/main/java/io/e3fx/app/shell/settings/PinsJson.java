package io.e3fx.app.shell.settings;

import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.MemberAddresses;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.json.JsonObject;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts {@link ClusterPins} to and from their two lists in the settings. Pure. */
final class PinsJson {

    private PinsJson() {}

    static List<JsonObject> ids(ClusterPins pins) {
        return pins.all().stream()
                .map(pin -> json(pin.connection(), pin.clusterId()))
                .toList();
    }

    static List<JsonObject> members(ClusterPins pins) {
        List<JsonObject> all = new ArrayList<>();
        pins.members().forEach((connection, known) -> {
            List<JsonObject> members = new ArrayList<>();
            known.byMemberId()
                    .forEach((id, url) ->
                            members.add(JsonObject.EMPTY.with("id", id).with("url", url.toString())));
            all.add(json(connection, known.clusterId())
                    .with("members", members)
                    .with("listed", known.listed().stream().map(PinsJson::json).toList()));
        });
        return all;
    }

    private static JsonObject json(Member member) {
        return JsonObject.EMPTY
                .with("id", member.id())
                .with("name", member.name())
                .with("peerUrls", member.peerUrls().stream().map(URI::toString).toList())
                .with(
                        "clientUrls",
                        member.clientUrls().stream().map(URI::toString).toList())
                .with("learner", member.isLearner());
    }

    private static JsonObject json(Origin connection, String clusterId) {
        return JsonObject.EMPTY
                .with("connection", connection.name())
                .with("addresses", Address.texts(connection.addresses()))
                .with("cluster", clusterId);
    }

    static ClusterPins parse(List<JsonObject> ids, List<JsonObject> members) {
        Map<Origin, MemberAddresses> found = new LinkedHashMap<>();
        members.forEach(each -> found.put(origin(each), addresses(each)));
        return new ClusterPins(
                ids.stream()
                        .map(each -> new ClusterPins.Pin(origin(each), each.text("cluster")))
                        .toList(),
                found);
    }

    private static Origin origin(JsonObject json) {
        return new Origin(json.text("connection"), Address.ofTexts(json.texts("addresses")));
    }

    private static MemberAddresses addresses(JsonObject json) {
        Map<String, Endpoint> byMemberId = new LinkedHashMap<>();
        for (JsonObject member : json.objects("members")) {
            new Address(member.text("url")).endpoint().ifPresent(url -> byMemberId.put(member.text("id"), url));
        }
        return new MemberAddresses(json.text("cluster"), byMemberId, listed(json));
    }

    /** The list is only a cache, so one that cannot be read is dropped. */
    private static List<Member> listed(JsonObject json) {
        try {
            return json.objects("listed").stream()
                    .map(member -> new Member(
                            member.text("id"),
                            member.text("name"),
                            member.texts("peerUrls").stream().map(URI::create).toList(),
                            member.texts("clientUrls").stream().map(URI::create).toList(),
                            member.isTrue("learner")))
                    .toList();
        } catch (IllegalArgumentException _) {
            return List.of();
        }
    }
}
