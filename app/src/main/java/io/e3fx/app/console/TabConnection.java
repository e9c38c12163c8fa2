package io.e3fx.app.console;

import com.google.protobuf.Message;
import io.e3fx.app.paste.TabAddresses;
import io.e3fx.app.session.requests.CommandCalls;
import io.e3fx.app.session.requests.RequestSender;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.launcher.cli.etcdctl.v3.EmbeddedCommand;
import io.e3fx.launcher.cli.etcdctl.v3.V3Connection;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lets one etcdctl command use a tab's connection. Confined to one thread. */
final class TabConnection implements V3Connection {

    private final Texts texts;
    private final RequestSender sender;
    private final V3Calls calls;
    private final List<Endpoint> entered;
    private final ObservedCluster cluster;
    private final RequestEffect approved;
    private final RequestLogLine line;
    private final List<String> remarks = new ArrayList<>();

    /**
     * Creates the connection.
     *
     * @param entered the addresses with which the tab was opened
     * @param approved the effect that the user was shown
     */
    TabConnection(
            Texts texts,
            RequestSender sender,
            List<Endpoint> entered,
            ObservedCluster cluster,
            RequestEffect approved,
            RequestLogLine line) {
        this.texts = texts;
        this.sender = sender;
        this.calls = sender.calls().orElseThrow().calls();
        this.entered = entered;
        this.cluster = cluster;
        this.approved = approved;
        this.line = line;
    }

    /** Runs the command and describes its outcome. Blocks. */
    List<String> run(EmbeddedCommand command, OutputStream out) {
        int status = command.run(this, out);
        remarks.addFirst(text(status == 0 ? "done" : "failed", status));
        return remarks;
    }

    @Override
    public List<Target> endpoints(boolean isCluster) {
        if (isCluster && cluster.members().isEmpty()) {
            throw new IllegalArgumentException(text("noMembers"));
        }
        return isCluster
                ? cluster.members().stream()
                        .map(one -> new Target(
                                one.clientUrl().map(Object::toString).orElse(one.name()), Optional.of(one.id())))
                        .toList()
                : entered.stream().map(url -> new Target(url.toString())).toList();
    }

    @Override
    public <A extends Message> A send(Optional<Target> endpoint, V3Method<A> method, Message request)
            throws EtcdException, InterruptedException {
        requireApproved(method, request);
        if (endpoint.isPresent()) {
            Endpoint member = TabAddresses.of(entered, cluster).endpoints().stream()
                    .filter(own -> own.toString().equals(endpoint.get().url()))
                    .findFirst()
                    .orElseThrow(() -> new ClientException(EtcdException.Reason.UNREACHABLE, text("noAddress")));
            return calls.via(endpoint.get().at(member)).call(method, request).value();
        }
        try {
            A response = sender.send(method, request).value();
            line.responded(new GatewayCall(method, request), response);
            List<Integer> cut = CommandCalls.truncatedAt(request, response);
            if (!cut.isEmpty()) {
                remarks.add(cut.size() == 1 ? text("limited", cut.getFirst()) : text("limitedRanges", cut.size()));
            }
            if (GatewayCall.writtenAt(response).isPresent() && !sender.isUndoable()) {
                remarks.add(text("noUndo"));
            }
            return response;
        } catch (TooLargeException large) {
            line.failed(large);
            throw new ClientException(large.reason(), tooMany(texts, large));
        } catch (EtcdException failure) {
            line.failed(failure);
            if (failure.is(EtcdException.Reason.OUTCOME_UNKNOWN)) {
                remarks.add(text("unknown"));
            } else if (failure.is(FailureCause.RESPONSE_TOO_LARGE)) {
                remarks.add(text("narrow"));
            }
            throw failure;
        }
    }

    @Override
    public V3Calls callsFor(V3Method<?> method, Message request) {
        requireApproved(method, request);
        return calls;
    }

    static String tooMany(Texts texts, TooLargeException large) {
        return texts.get(
                "run.tooMany", large.count(), CommandCalls.MAX_LOADED_KEYS, CommandCalls.MAX_LOADED_BYTES >> 20);
    }

    /** A command is previewed by one request. This stops it if a later one does more than the user was shown. */
    private void requireApproved(V3Method<?> method, Message request) {
        RequestEffect effect = RequestEffect.of(new GatewayCall(method, request));
        // "auth enable" creates and grants the root role if it is missing.
        boolean isPreparation = approved == RequestEffect.ENABLE_AUTH && effect == RequestEffect.OTHER_CHANGE;
        // A grant revokes the entries that etcd would not replace.
        boolean isReplacement = approved == RequestEffect.OTHER_CHANGE && method.equals(V3Method.REVOKE_PERMISSION);
        if (effect != RequestEffect.READ && effect != approved && !isPreparation && !isReplacement) {
            throw new IllegalArgumentException(text("unannounced", method.gatewayPath()));
        }
    }

    private String text(String name, Object... arguments) {
        return texts.get("run." + name, arguments);
    }
}
