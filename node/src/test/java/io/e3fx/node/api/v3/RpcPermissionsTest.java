package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.api.http.rpc.ResponseStream;
import io.e3fx.node.api.http.rpc.Rpc;
import io.e3fx.node.lease.Lessor;
import io.e3fx.node.machine.Command;
import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2PasswordHash;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.node.v3.V3Request;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** The permission that each RPC requires, as in etcd 3.5.30. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class RpcPermissionsTest {
    /**
     * The expected permissions. Each row has four columns: the method, who may call it if v3 auth is enabled, who may
     * call it if only v2 auth is enabled, and the request.
     *
     * <p>The test roles grant access to the keys that start with "a". The key "ae/7" is attached to lease 7, and is the
     * leader key of the election "ae". The Status row differs from etcd 3.5.30, which requires root for that method
     * (docs/members.md).
     */
    private static final String TABLE = """
            KV/Range                   | READ      | ANYONE | key: "a"
            KV/Range                   | ROOT      | ANYONE | key: "a" range_end: "c"
            KV/RangeStream             | READ      | ANYONE | key: "a"
            KV/RangeStream             | ROOT      | ANYONE | key: "a" range_end: "c"
            KV/Put                     | WRITE     | ANYONE | key: "a"
            KV/Put                     | READWRITE | ANYONE | key: "a" prev_kv: true
            KV/Put                     | WRITE     | ANYONE | key: "a" lease: 7
            KV/Put                     | ROOT      | ANYONE | key: "a" lease: 8
            KV/DeleteRange             | WRITE     | ANYONE | key: "a"
            KV/DeleteRange             | READWRITE | ANYONE | key: "a" prev_kv: true
            KV/Txn                     | READ      | ANYONE | compare { key: "a" }
            KV/Txn                     | READ      | ANYONE | success { request_range { key: "a" } }
            KV/Txn                     | WRITE     | ANYONE | failure { request_put { key: "a" } }
            KV/Txn                     | READWRITE | ANYONE | success { request_put { key: "a" prev_kv: true } }
            KV/Txn                     | ROOT      | ANYONE | success { request_put { key: "a" lease: 8 } }
            KV/Txn                     | WRITE     | ANYONE | failure { request_txn { failure { request_delete_range { key: "a" } } } }
            KV/Compact                 | ROOT      | ANYONE | revision: 1
            Watch/Watch                | READ      | ANYONE | create_request { key: "a" }
            Lease/LeaseGrant           | USER      | ANYONE | TTL: 60
            Lease/LeaseRevoke          | WRITE     | ANYONE | ID: 7
            Lease/LeaseKeepAlive       | WRITE     | ANYONE | ID: 7
            Lease/LeaseTimeToLive      | USER      | ANYONE | ID: 7
            Lease/LeaseTimeToLive      | READ      | ANYONE | ID: 7 keys: true
            Lease/LeaseLeases          | ROOT      | ANYONE |
            Cluster/MemberList         | USER      | ANYONE |
            Cluster/MemberAdd          | ROOT      | ROOT   | peerURLs: "http://127.0.0.1:1"
            Cluster/MemberRemove       | ROOT      | ROOT   | ID: 1
            Cluster/MemberUpdate       | ROOT      | ROOT   | ID: 1 peerURLs: "http://127.0.0.1:1"
            Cluster/MemberPromote      | ROOT      | ROOT   | ID: 1
            Maintenance/Alarm          | USER      | ANYONE | action: GET
            Maintenance/Alarm          | ROOT      | ROOT   | action: ACTIVATE alarm: NOSPACE memberID: 1
            Maintenance/Alarm          | ROOT      | ROOT   | action: DEACTIVATE alarm: NOSPACE memberID: 1
            Maintenance/Alarm          | ROOT      | ROOT   | action: ACTIVATE
            Maintenance/Status         | USER      | ANYONE |
            Maintenance/Defragment     | ROOT      | ROOT   |
            Maintenance/Hash           | ROOT      | ANYONE |
            Maintenance/HashKV         | ROOT      | ANYONE |
            Maintenance/Snapshot       | ROOT      | ROOT   |
            Maintenance/MoveLeader     | ROOT      | ROOT   | targetID: 1
            Maintenance/Downgrade      | ROOT      | ROOT   | version: "3.4"
            Auth/Authenticate          | ANYONE    | ANYONE | name: "unknown"
            Auth/AuthEnable            | ROOT      | ROOT   |
            Auth/AuthDisable           | ROOT      | ROOT   |
            Auth/AuthStatus            | ROOT      | ANYONE |
            Auth/UserAdd               | ROOT      | ROOT   | name: "new" password: "p"
            Auth/UserAdd               | ROOT      | ROOT   | name: "new" options { no_password: true }
            Auth/UserGet               | WRITER    | ANYONE | name: "WRITE"
            Auth/UserList              | ROOT      | ANYONE |
            Auth/UserDelete            | ROOT      | ROOT   | name: "READ"
            Auth/UserChangePassword    | ROOT      | ROOT   | name: "READ" password: "p"
            Auth/UserGrantRole         | ROOT      | ROOT   | user: "READ" role: "root"
            Auth/UserRevokeRole        | ROOT      | ROOT   | name: "READ" role: "READ"
            Auth/RoleAdd               | ROOT      | ROOT   | name: "new"
            Auth/RoleGet               | WRITER    | ANYONE | role: "WRITE"
            Auth/RoleList              | ROOT      | ANYONE |
            Auth/RoleDelete            | ROOT      | ROOT   | role: "READ"
            Auth/RoleGrantPermission   | ROOT      | ROOT   | name: "READ" perm { key: "b" }
            Auth/RoleRevokePermission  | ROOT      | ROOT   | role: "READ" key: "a" range_end: "b"
            Lock/Lock                  | READWRITE | ANYONE | name: "al" lease: 7
            Lock/Unlock                | WRITE     | ANYONE | key: "ae/7"
            Election/Campaign          | READWRITE | ANYONE | name: "ac" lease: 7
            Election/Proclaim          | READWRITE | ANYONE | leader { key: "ae/7" rev: 2 lease: 7 }
            Election/Leader            | READ      | ANYONE | name: "ae"
            Election/Observe           | READ      | ANYONE | name: "ae"
            Election/Resign            | READWRITE | ANYONE | leader { key: "ae/7" rev: 2 lease: 7 }
            Health/Check               | ANYONE    | ANYONE |
            Health/Watch               | ANYONE    | ANYONE |
            """;

    private static final String ANONYMOUS = "";

    /**
     * The users who call each method. READ, WRITE and READWRITE are named after the permission that they hold. Each
     * holds it through a role of the same name.
     */
    private static final List<String> CALLERS = List.of(ANONYMOUS, "roleless", "READ", "WRITE", "READWRITE", "root");

    private static final V2PasswordHash V2_HASH = new V2PasswordHash(BCrypt.hashpw("p", BCrypt.gensalt("$2b", 4)));

    enum Required {
        ANYONE,
        USER,
        READ,
        WRITE,
        READWRITE,
        /** The request is about the user WRITE or that user's role, so only that user and root may send it. */
        WRITER,
        ROOT;

        List<String> callers() {
            return switch (this) {
                case ANYONE -> CALLERS;
                case USER -> CALLERS.subList(1, CALLERS.size());
                case READ -> List.of("READ", "READWRITE", "root");
                case WRITE -> List.of("WRITE", "READWRITE", "root");
                case READWRITE -> List.of("READWRITE", "root");
                case WRITER -> List.of("WRITE", "root");
                case ROOT -> List.of("root");
            };
        }
    }

    record Row(String method, Required withV3Auth, Required withV2Auth, String request) {}

    static Stream<Row> rows() {
        return TABLE.lines()
                .map(line -> line.split(" *\\| *", -1))
                .map(cells -> new Row(cells[0], Required.valueOf(cells[1]), Required.valueOf(cells[2]), cells[3]));
    }

    @Test
    void permissionTableCoversEveryMethod() {
        assertThat(methods(new ServedMethods()).map(RpcPermissionsTest::name))
                .hasSameElementsAs(rows().map(Row::method).toList());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void permitsOnlyExpectedCallersWithV3Auth(Row row) {
        Command<?> enable = command(new V3AuthChange.Enable());

        assertThat(CALLERS.stream().filter(caller -> isPermitted(row, caller, enable)))
                .containsExactlyElementsOf(row.withV3Auth().callers());
    }

    @ParameterizedTest
    @MethodSource("rows")
    void permitsOnlyExpectedCallersWithOnlyV2Auth(Row row) {
        Command<?> enable = new Command.ChangeAuth(new V2AuthChange.Enable(), Instant.EPOCH);

        assertThat(CALLERS.stream().filter(caller -> isPermitted(row, caller, enable)))
                .containsExactlyElementsOf(row.withV2Auth().callers());
    }

    private static boolean isPermitted(Row row, String caller, Command<?> enable) {
        ServedMethods served = populated();
        served.consensus.propose(enable).join();
        Rpc<?, ?> method = methods(served)
                .filter(rpc -> name(rpc).equals(row.method()))
                .findAny()
                .orElseThrow();
        Optional<String> user = Optional.of(caller).filter(name -> !name.equals(ANONYMOUS));
        String error = switch (ServedMethods.first(method, request(method, row), user)) {
            case ResponseStream.Next.End<?>(var status) -> status.message();
            case ResponseStream.Next.Response<?>(WatchResponse watch) -> watch.getCancelReason();
            case ResponseStream.Next.Response<?> _, ResponseStream.Next.Nothing<?> _ -> "";
        };
        return !error.contains("permission denied") && !error.contains("user name is empty");
    }

    private static Message request(Rpc<?, ?> method, Row row) {
        try {
            return TextFormat.parse(row.request(), method.emptyRequest().getClass());
        } catch (TextFormat.ParseException e) {
            throw new AssertionError(row.toString(), e);
        }
    }

    private static String name(Rpc<?, ?> method) {
        return method.path().substring(method.path().lastIndexOf('.') + 1);
    }

    private static Stream<Rpc<?, ?>> methods(ServedMethods served) {
        Lessor lessor = new Lessor(served.consensus, served.member.clock(), System::nanoTime);
        lessor.tick();
        return V3Api.rpcs(
                served.member,
                change -> served.consensus.propose(change).thenApply(done -> done.outcome()),
                served.feed,
                lessor,
                V3Limits.DEFAULT,
                WatchSettings.DEFAULT,
                V3Server.CHEAP_HASHES)
                .stream();
    }

    private static ServedMethods populated() {
        ServedMethods served = new ServedMethods();
        Stream.Builder<Command<?>> commands = Stream.builder();
        Stream.<V3Request<?>>of(
                        new V3Request.LeaseGrant(7, 60),
                        new V3Request.LeaseGrant(8, 60),
                        new V3Request.Put(ByteString.of("ae/7"), ByteString.EMPTY, 7, Set.of()),
                        new V3Request.Put(ByteString.of("z"), ByteString.EMPTY, 8, Set.of()))
                .forEach(request -> commands.add(new Command.V3Operation<>(request, Instant.EPOCH)));
        for (String user : Required.USER.callers()) {
            commands.add(command(new V3AuthChange.AddUser(user, Optional.empty())));
            commands.add(new Command.ChangeAuth(
                    new V2AuthChange.PutUser(user, Optional.of(V2_HASH), TextList.ABSENT), Instant.EPOCH));
        }
        commands.add(command(new V3AuthChange.GrantRole("root", "root")));
        KeyRange keys = new KeyRange(ByteString.of("a"), ByteString.of("b"));
        for (V3Permission.Type type : V3Permission.Type.values()) {
            String name = type.name();
            commands.add(command(new V3AuthChange.AddRole(name)));
            commands.add(command(new V3AuthChange.GrantPermission(name, new V3Permission(type, keys))));
            commands.add(command(new V3AuthChange.GrantRole(name, name)));
        }
        commands.build().forEach(command -> served.consensus.propose(command).join());
        return served;
    }

    private static Command<?> command(V3AuthChange change) {
        return new Command.ChangeV3Auth(change, new Caller.Member(), Instant.EPOCH);
    }
}
