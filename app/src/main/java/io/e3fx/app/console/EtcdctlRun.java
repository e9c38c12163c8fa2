package io.e3fx.app.console;

import com.google.protobuf.Message;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.requests.CommandCalls;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.Reply;
import io.e3fx.client.TooLargeException;
import io.e3fx.client.http.RawRequest;
import io.e3fx.client.members.Hosts;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v3.rpc.GrpcResponse;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.client.v3.rpc.V3Stream;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.undo.JournaledKeys;
import io.e3fx.launcher.cli.eject.Quoting;
import io.e3fx.launcher.cli.etcdctl.v3.EmbeddedCommand;
import io.e3fx.launcher.cli.etcdctl.v3.V3Connection;
import io.e3fx.messages.MessageJson;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.RangeRequest;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An etcdctl command that runs on a tab's connection. The tab's safeguards apply to it, and the tab's undo journal
 * records its key changes. Immutable.
 */
record EtcdctlRun(
        Page page, CommandCalls calls, ObservedCluster cluster, EtcdctlParser.Line line, EmbeddedCommand.Planned plan) {

    /** Returns the kind of write access that this command needs, or empty if the command only reads. */
    Optional<Need> need() {
        List<Message> operations = CommandCalls.operations(plan.request());
        return switch (plan.name()) {
            case "put", "del", "txn", "lease revoke" ->
                Optional.of(operations.stream().anyMatch(PutRequest.class::isInstance) ? Need.PUT : Need.DELETE)
                        .filter(_ -> !operations.stream().allMatch(RangeRequest.class::isInstance));
            case "alarm disarm", "lease keep-alive" -> Optional.of(Need.MAINTAIN);
            default -> Optional.of(Need.MAINTAIN).filter(_ -> !plan.method().isRead());
        };
    }

    /** Returns why the app does not run this command; empty if it may run. */
    Optional<String> rejection() {

        if (plan.hasUnreadInput() || (need().isPresent() && line.isRedirected())) {
            return Optional.of(text("oneCommand"));
        }
        return rules().rejection()
                .or(() -> need().filter(_ -> namesOtherCluster()).map(_ -> text("otherCluster", plan.endpoints())));
    }

    Stream<String> notes() {
        return Stream.of(
                        need().isEmpty() ? text("replay.read") : text(writesKeys() ? "writesKeys" : "noUndo"),
                        plan.endpoints().isEmpty() ? "" : text("note.ENDPOINTS", plan.endpoints()),
                        plan.hasLogin() ? text("note.LOGIN") : "",
                        line.isRedirected() ? text("note.PIPE") : "")
                .filter(note -> !note.isEmpty());
    }

    RawRequest request() {
        return raw(plan.method(), plan.request());
    }

    /**
     * Whether the user can stop the command. A write cannot be stopped, because its outcome would be unknown and it
     * could not be undone.
     */
    boolean isStoppable() {
        return need().isEmpty() || plan.name().equals("lease keep-alive");
    }

    RequestRules rules() {
        boolean isSecret = plan.hasPassword() || plan.name().equals("user add");
        String what = isSecret
                ? plan.name()
                : RequestRunDialog.shorten(
                        line.command().words().stream().map(Quoting::sh).collect(Collectors.joining(" ")));
        return new RequestRules(page, plan.name(), what, request(), need().isPresent());
    }

    /** Runs the command and describes its outcome. Blocks. */
    String run(JournaledKeys keys, OutputStream out) {
        List<String> remarks = new ArrayList<>();
        int status = line.command().run(new Connection(keys, remarks), out);
        remarks.addFirst(text(status == 0 ? "done" : "failed", status));
        return page.context().texts().join(remarks.stream().distinct());
    }

    private boolean writesKeys() {
        return plan.name().matches("put|del|txn");
    }

    private boolean namesOtherCluster() {
        try {
            return !plan.endpoints().isEmpty()
                    && Endpoint.parseList(plan.endpoints()).stream()
                            .anyMatch(named -> addresses().noneMatch(own -> Hosts.isSame(own, named)));
        } catch (IllegalArgumentException _) {
            return true;
        }
    }

    /**
     * Returns the member addresses that this tab actually uses. Other URLs that the members advertise are excluded,
     * because from this machine they may lead to another cluster.
     */
    private Stream<Endpoint> addresses() {
        return Stream.concat(
                page.session().access().endpoints().stream(),
                cluster.members().stream().flatMap(member -> member.clientUrl().map(Endpoint::new).stream()));
    }

    private static RawRequest raw(V3Method<?> method, Message request) {
        return RawRequest.parse("POST", method.gatewayPath(), Optional.of(MessageJson.text(request)));
    }

    private String text(String name, Object... arguments) {
        return page.text("run." + name, arguments);
    }

    private final class Connection implements V3Connection {
        private final JournaledKeys keys;
        private final List<String> remarks;

        Connection(JournaledKeys keys, List<String> remarks) {
            this.keys = keys.asOneEntry(new TaskLabel(TaskLabel.Activity.REQUEST, ""));
            this.remarks = remarks;
        }

        @Override
        public List<String> endpoints(boolean isCluster) {
            if (isCluster && cluster.members().isEmpty()) {
                throw new IllegalArgumentException(text("noMembers"));
            }
            return isCluster
                    ? cluster.members().stream()
                            .map(one -> one.clientUrl()
                                    .map(url -> new Endpoint(url).toString())
                                    .orElse(one.name()))
                            .toList()
                    : page.session().access().endpoints().stream()
                            .map(Endpoint::toString)
                            .toList();
        }

        @Override
        public <A extends Message> A send(Optional<String> endpoint, V3Method<A> method, Message request)
                throws EtcdException, InterruptedException {
            if (endpoint.isPresent()) {
                Endpoint member = addresses()
                        .filter(own -> own.toString().equals(endpoint.get()))
                        .findFirst()
                        .orElseThrow(() -> new ClientException(EtcdException.Reason.UNREACHABLE, text("noAddress")));
                return calls.calls().via(member).call(method, request).value();
            }
            try {
                A response = (need().isEmpty() ? calls.send(method.asRead(), request) : write(method, request)).value();
                List<Integer> cut = CommandCalls.truncatedAt(request, response);
                if (!cut.isEmpty()) {
                    remarks.add(cut.size() == 1 ? text("limited", cut.getFirst()) : text("limitedRanges", cut.size()));
                }
                return response;
            } catch (TooLargeException large) {
                throw new ClientException(
                        large.reason(),
                        text(
                                "tooMany",
                                large.count(),
                                CommandCalls.MAX_LOADED_KEYS,
                                CommandCalls.MAX_LOADED_BYTES >> 20));
            } catch (EtcdException failure) {
                if (failure.is(EtcdException.Reason.OUTCOME_UNKNOWN)) {
                    remarks.add(text("unknown"));
                } else if (failure instanceof RejectedException rejected
                        && rejected.error().message().startsWith(GrpcResponse.TOO_LARGE)) {
                    remarks.add(text("narrow"));
                }
                throw failure;
            }
        }

        private <A extends Message> Reply<A> write(V3Method<A> method, Message request)
                throws EtcdException, InterruptedException {
            RawRequest raw = raw(method, request);
            page.cluster().kubernetesGuard().check(raw);
            Reply<A> reply = keys.run(raw, () -> calls.send(method, request), CommandCalls::raw);
            if (JournaledKeys.isWrittenByV3(raw, CommandCalls.raw(reply))) {
                remarks.add(text(keys.isUndoable(keys.entryNumber()) ? "undoable" : "noUndo"));
            }
            return reply;
        }

        @Override
        public <A extends Message> V3Stream<A> open(V3Method<A> method, Message request)
                throws EtcdException, InterruptedException {
            return calls.calls().stream(method, request);
        }
    }
}
