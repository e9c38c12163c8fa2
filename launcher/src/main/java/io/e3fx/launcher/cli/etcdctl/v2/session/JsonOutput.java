package io.e3fx.launcher.cli.etcdctl.v2.session;

import io.e3fx.client.v2.V2Node;
import io.e3fx.client.v2.V2Response;
import io.e3fx.json.JsonStyle;
import io.e3fx.text.GoFormat;
import java.util.Optional;

/** The output of {@code -o json}. The fields and their order are etcdctl's, regardless of what the member sent. */
final class JsonOutput {

    private JsonOutput() {}

    static String response(V2Response event) {
        StringBuilder json = new StringBuilder();
        json.append("{\"action\":").append(JsonStyle.GO.write(event.action().wireName()));
        json.append(",\"node\":");
        node(event.node(), json);
        json.append(",\"prevNode\":");
        Optional<V2Node> prevNode = event.prevNode();
        if (prevNode.isPresent()) {
            node(prevNode.get(), json);
        } else {
            json.append("null");
        }
        return json.append('}').toString();
    }

    // The recursion cannot overflow the stack: a key must fit into a 4 KB request line, so a tree has at most 2,000
    // levels.
    private static void node(V2Node node, StringBuilder json) {
        json.append("{\"key\":").append(JsonStyle.GO.write(Output.key(node)));
        if (node.isDirectory()) {
            json.append(",\"dir\":true");
        }
        json.append(",\"value\":").append(JsonStyle.GO.write(Output.value(node)));
        json.append(",\"nodes\":");
        if (node.nodes().isEmpty()) {
            json.append("null");
        } else {
            char separator = '[';
            for (V2Node child : node.nodes()) {
                json.append(separator);
                node(child, json);
                separator = ',';
            }
            json.append(']');
        }
        json.append(",\"createdIndex\":").append(node.createRevision());
        json.append(",\"modifiedIndex\":").append(node.modRevision());
        node.expiration()
                .ifPresent(time -> json.append(",\"expiration\":\"")
                        .append(GoFormat.time(time))
                        .append('"'));
        node.ttl()
                .filter(ttl -> !ttl.isZero())
                .ifPresent(ttl -> json.append(",\"ttl\":").append(ttl.toSeconds()));
        json.append('}');
    }
}
