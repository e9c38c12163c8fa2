package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v3.kv.LeaseKeeper;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.json.JsonObject;
import io.e3fx.messages.LeaseGrantRequest;
import io.e3fx.messages.LeaseGrantResponse;
import io.e3fx.messages.LeaseKeepAliveResponse;
import io.e3fx.messages.LeaseLeasesRequest;
import io.e3fx.messages.LeaseLeasesResponse;
import io.e3fx.messages.LeaseRevokeRequest;
import io.e3fx.messages.LeaseRevokeResponse;
import io.e3fx.messages.LeaseStatus;
import io.e3fx.messages.LeaseTimeToLiveRequest;
import io.e3fx.messages.LeaseTimeToLiveResponse;
import io.e3fx.messages.ResponseHeader;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;

/** {@code lease}: grants, renews, shows and revokes leases. */
final class V3LeaseCommands {

    private static final String NOT_FOUND = "etcdserver: requested lease not found";
    private static final String BAD_ID = "bad lease ID arg (%s), expecting ID in Hex";

    /** The fields common to all responses about a single lease. */
    private record Lease(ResponseHeader header, long id, long ttlSeconds) {}

    private V3LeaseCommands() {}

    /**
     * Parses a hexadecimal lease ID.
     *
     * @param problem the error message, with {@code %s} for the cause
     */
    static long id(String text, String problem) throws V3CommandException {
        try {
            return Long.parseLong(text, 16);
        } catch (NumberFormatException _) {
            throw V3CommandException.badArguments(String.format(problem, syntaxError("ParseInt", text)));
        }
    }

    static String syntaxError(String function, String text) {
        return "strconv." + function + ": parsing \"" + text + "\": invalid syntax";
    }

    static void grant(V3Session session) throws V3CommandException, InterruptedException {
        String ttl = session.arguments().positional("lease grant command needs TTL argument");
        if (!ttl.matches("-?[0-9]{1,18}")) {
            throw V3CommandException.badArguments("bad TTL (" + syntaxError("ParseInt", ttl) + ")");
        }
        LeaseGrantResponse response;
        try {
            response =
                    session.send(V3Method.GRANT, LeaseGrantRequest.newBuilder().setTTL(Long.parseLong(ttl)));
        } catch (EtcdException e) {
            throw new V3CommandException("failed to grant lease (" + V3Session.problem(e) + ")");
        }
        show(
                session,
                new Lease(response.getHeader(), response.getID(), response.getTTL()),
                ByteString.copyFromUtf8(
                        "lease " + hex(response.getID()) + " granted with TTL(" + response.getTTL() + "s)"),
                header -> header.with("ID", response.getID())
                        .with("TTL", response.getTTL())
                        .with("Error", ""));
    }

    static void revoke(V3Session session) throws V3CommandException, InterruptedException {
        long id = id(session, "lease revoke command needs 1 argument");
        try {
            LeaseRevokeResponse response = session.send(
                    V3Method.REVOKE, LeaseRevokeRequest.newBuilder().setID(id));
            session.output().printResult(response, "lease " + hex(id) + " revoked");
        } catch (EtcdException e) {
            throw new V3CommandException("failed to revoke lease (" + V3Session.problem(e) + ")");
        }
    }

    static void timeToLive(V3Session session) throws V3CommandException, InterruptedException {
        long id = id(session, "lease timetolive command needs lease ID as argument");
        boolean hasKeys = session.arguments().isEnabled(V3Flag.KEYS);
        LeaseTimeToLiveResponse response = send(
                session,
                V3Method.TIME_TO_LIVE,
                LeaseTimeToLiveRequest.newBuilder().setID(id).setKeys(hasKeys));
        long ttl = response.getTTL();
        long granted = response.getGrantedTTL();
        List<ByteString> keys = response.getKeysList();
        ByteString message = ByteString.copyFromUtf8(
                        "lease " + hex(id) + " granted with TTL(" + granted + "s), remaining(" + ttl + "s)")
                .concat(hasKeys ? attached(keys) : ByteString.EMPTY);
        show(
                session,
                new Lease(response.getHeader(), response.getID(), ttl),
                ttl < 0 && granted == 0 ? ByteString.copyFromUtf8("lease " + hex(id) + " already expired") : message,
                header -> header.with("id", id)
                        .with("ttl", ttl)
                        .with("granted-ttl", granted)
                        .with("keys", V3Output.toJson(response).fields().getOrDefault("keys", JsonObject.NULL)));
        if (session.output().format() == V3Output.Format.FIELDS) {
            session.output().field("GrantedTTL", granted);
            keys.forEach(key -> session.output().bytesField("Key", key));
        }
    }

    private static ByteString attached(List<ByteString> keys) {
        ByteString list = keys.stream()
                .reduce((left, right) ->
                        left.concat(ByteString.copyFromUtf8(" ")).concat(right))
                .orElse(ByteString.EMPTY);
        return ByteString.copyFromUtf8(", attached keys([").concat(list).concat(ByteString.copyFromUtf8("])"));
    }

    static void list(V3Session session) throws V3CommandException, InterruptedException {
        LeaseLeasesResponse response = send(session, V3Method.LEASES, LeaseLeasesRequest.newBuilder());
        List<Long> ids =
                response.getLeasesList().stream().map(LeaseStatus::getID).toList();
        V3Output output = session.output();
        switch (output.format()) {
            case SIMPLE -> {
                output.line("found " + ids.size() + " leases");
                ids.forEach(id -> output.line(hex(id)));
            }
            case FIELDS -> {
                output.header(response.getHeader());
                ids.forEach(id -> output.field("ID", id));
            }
            case JSON ->
                output.json(V3Output.toJson(response.getHeader())
                        .with(
                                "leases",
                                ids.stream()
                                        .map(id -> JsonObject.EMPTY.with("id", id))
                                        .toList()));
            case TABLE -> throw output.unsupported();
        }
    }

    /**
     * Renews the lease at intervals of a third of its TTL, until it expires or is revoked. With {@code --once}, renews
     * it a single time.
     */
    static void keepAlive(V3Session session) throws V3CommandException, InterruptedException {
        long id = id(session, "lease keep-alive command needs lease ID as argument");
        try {
            printRenewals(session, id);
        } catch (EtcdException e) {
            throw new V3CommandException(V3CommandException.NO_CONNECTION, V3Session.problem(e));
        }
    }

    private static void printRenewals(V3Session session, long id)
            throws EtcdException, V3CommandException, InterruptedException {
        LeaseKeeper keeper = session.keeper(id);
        boolean isOnce = session.arguments().isEnabled(V3Flag.ONCE);
        while (true) {
            LeaseKeepAliveResponse response = keeper.next();
            long ttl = response.getTTL();
            if (ttl <= 0) {
                if (isOnce) {
                    throw new V3CommandException(V3CommandException.NO_CONNECTION, NOT_FOUND);
                }
                if (session.output().isSimple()) {
                    session.output().line("lease " + hex(id) + " expired or revoked.");
                }
                return;
            }
            show(
                    session,
                    new Lease(response.getHeader(), id, ttl),
                    ByteString.copyFromUtf8("lease " + hex(id) + " keepalived with TTL(" + ttl + ")"),
                    header -> header.with("ID", id).with("TTL", ttl));
            if (isOnce || session.console().isOutputClosed()) {
                return;
            }
        }
    }

    /**
     * Prints a response about one lease.
     *
     * @param json adds the response's fields to a JSON object that already has the header's fields, because etcdctl
     *     prints both in one flat object
     */
    private static void show(V3Session session, Lease lease, ByteString message, UnaryOperator<JsonObject> json)
            throws V3CommandException {
        V3Output output = session.output();
        switch (output.format()) {
            case SIMPLE -> output.line(message);
            case FIELDS -> {
                output.header(lease.header());
                output.field("ID", lease.id());
                output.field("TTL", lease.ttlSeconds());
            }
            case JSON -> output.json(json.apply(V3Output.toJson(lease.header())));
            case TABLE -> throw output.unsupported();
        }
    }

    private static <A extends Message> A send(V3Session session, V3Method<A> method, Message.Builder request)
            throws V3CommandException, InterruptedException {
        try {
            return session.send(method, request);
        } catch (EtcdException e) {
            throw new V3CommandException(V3CommandException.NO_CONNECTION, V3Session.problem(e));
        }
    }

    private static long id(V3Session session, String problem) throws V3CommandException {
        return id(session.arguments().positional(problem), BAD_ID);
    }

    private static String hex(long id) {
        return HexFormat.of().toHexDigits(id);
    }
}
