package io.e3fx.app.shell.settings;

import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.MemberAddresses;
import io.e3fx.app.session.connection.Origin;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.json.JsonObject;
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
            all.add(json(connection, known.clusterId()).with("members", members));
        });
        return all;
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
        return new MemberAddresses(json.text("cluster"), byMemberId);
    }
}
