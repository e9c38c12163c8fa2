package io.e3fx.launcher.cli.etcdctl.v2.session;

import io.e3fx.client.Bytes;
import io.e3fx.client.Reply;
import io.e3fx.client.v2.Action;
import io.e3fx.client.v2.V2Node;
import io.e3fx.client.v2.V2Response;
import io.e3fx.launcher.cli.terminal.Console;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/**
 * Prints the responses to key requests in one of etcdctl's formats. As in etcdctl, an unknown format is an error only
 * when there is something to print.
 *
 * @param format {@code simple}, {@code extended} or {@code json}
 */
public record Output(Console console, String format) {

    static final String SIMPLE = "simple";

    boolean isSimple() {
        return format.equals(SIMPLE);
    }

    public void printNode(Reply<V2Node> reply) {
        printChange(reply.map(node -> new V2Response(Action.GET, node, Optional.empty())));
    }

    /** Prints a change. The simple format omits changes to directories. */
    public void printKeyChange(Reply<V2Response> reply) {
        if (!isSimple() || !reply.value().node().isDirectory()) {
            printChange(reply);
        }
    }

    /** Prints the response to a directory write. The simple format prints nothing for it. */
    public void printDirectoryChange(Reply<V2Response> reply) {
        if (!isSimple()) {
            printChange(reply);
        }
    }

    /** Prints all keys under a directory, or the key itself if the node is not a directory. */
    public void printListing(Reply<V2Node> reply, Slash slash) {
        if (!isSimple()) {
            printNode(reply);
            return;
        }
        PrintStream out = console.bufferedRawOut();
        V2Node root = reply.value();
        Deque<V2Node> next = new ArrayDeque<>();
        if (root.isDirectory()) {
            root.nodes().reversed().forEach(next::push);
        } else {
            out.println(key(root));
        }
        while (!next.isEmpty()) {
            V2Node node = next.pop();
            boolean hasSlash = node.isDirectory() && slash == Slash.AFTER_DIRECTORIES;
            out.println(hasSlash ? key(node) + "/" : key(node));
            node.nodes().reversed().forEach(next::push);
        }
        out.flush();
    }

    /** Whether listings mark directories. */
    public enum Slash {
        NONE,
        AFTER_DIRECTORIES
    }

    /** Returns the key as etcdctl prints it, which is empty for the root. */
    public static String key(V2Node node) {
        return node.key().bytes().text();
    }

    /** The value; empty for a directory. */
    public static String value(V2Node node) {
        return node.value().map(Bytes::text).orElse("");
    }

    public void printChange(Reply<V2Response> reply) {
        switch (format) {
            case SIMPLE -> printSimple(reply.value());
            case "extended" -> printExtended(reply);
            case "json" -> console.rawOut().println(JsonOutput.response(reply.value()));
            default -> console.err().println("Unsupported output format: " + format);
        }
    }

    private void printSimple(V2Response event) {
        console.rawOut()
                .println(event.action() == Action.DELETE ? "PrevNode.Value: " + prevValue(event) : value(event.node()));
    }

    private void printExtended(Reply<V2Response> reply) {
        V2Response event = reply.value();
        V2Node node = event.node();
        StringBuilder text = new StringBuilder();
        text.append("Key: ").append(key(node)).append('\n');
        text.append("Created-Index: ").append(node.createRevision()).append('\n');
        text.append("Modified-Index: ").append(node.modRevision()).append('\n');
        if (event.prevNode().isPresent()) {
            text.append("PrevNode.Value: ").append(prevValue(event)).append('\n');
        }
        text.append("TTL: ")
                .append(node.ttl().map(t -> t.toSeconds()).orElse(0L))
                .append('\n');
        text.append("Index: ").append(reply.etcdIndex().orElse(0)).append('\n');
        if (event.action() != Action.DELETE) {
            text.append('\n').append(value(node)).append('\n');
        }
        console.rawOut().print(text);
        console.rawOut().flush();
    }

    private static String prevValue(V2Response event) {
        return event.prevNode().map(Output::value).orElse("");
    }
}
