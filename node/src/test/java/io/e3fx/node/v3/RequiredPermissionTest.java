package io.e3fx.node.v3;

import static io.e3fx.node.v3.V3AuthRun.addUser;
import static io.e3fx.node.v3.V3AuthRun.grant;
import static io.e3fx.node.v3.V3Permission.Type.READ;
import static io.e3fx.node.v3.V3Permission.Type.READWRITE;
import static io.e3fx.node.v3.V3Permission.Type.WRITE;
import static io.e3fx.node.v3.V3StoreRun.delete;
import static io.e3fx.node.v3.V3StoreRun.key;
import static io.e3fx.node.v3.V3StoreRun.put;
import static io.e3fx.node.v3.V3StoreRun.range;
import static io.e3fx.node.v3.V3StoreRun.txn;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v3.V3AuthChange.AddRole;
import io.e3fx.node.v3.V3AuthChange.GrantRole;
import io.e3fx.node.v3.V3Request.Compact;
import io.e3fx.node.v3.V3Request.LeaseGrant;
import io.e3fx.node.v3.V3Request.LeaseRevoke;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the permissions that requests require. Keys a and b are attached to lease 1; lease 2 has no keys. */
class RequiredPermissionTest {
    private static final V3Permission READ_A = new V3Permission(READ, key("a"));
    private static final V3Permission WRITE_A = new V3Permission(WRITE, key("a"));
    private static final V3Permission WRITE_B = new V3Permission(WRITE, key("b"));
    private static final V3Permission READ_A_TO_C = new V3Permission(READ, range("a", "c"));
    private static final V3Permission WRITE_A_TO_C = new V3Permission(WRITE, range("a", "c"));
    private static final V3Permission BOTH_FROM_B = new V3Permission(READWRITE, range("b", "\0"));

    private record Row(V3Request<?> request, boolean may, List<V3Permission> permissions) {}

    private static Row may(V3Request<?> request, V3Permission... permissions) {
        return new Row(request, true, List.of(permissions));
    }

    private static Row mayNot(V3Request<?> request, V3Permission... permissions) {
        return new Row(request, false, List.of(permissions));
    }

    static Stream<Row> rows() {
        return Stream.of(ofRanges(), ofWrites(), ofTransactions(), ofLeases()).flatMap(List::stream);
    }

    private static List<Row> ofRanges() {
        return List.of(
                mayNot(range(key("a"))),
                mayNot(range(key("a")), WRITE_A),
                may(range(key("a")), READ_A),
                mayNot(range(key("b")), READ_A),
                may(range(key("b")), READ_A_TO_C),
                mayNot(range(key("c")), READ_A_TO_C),
                may(range(range("a", "c")), READ_A_TO_C),
                mayNot(range(range("a", "d")), READ_A_TO_C),
                mayNot(range(range("a", "\0")), READ_A_TO_C),
                may(range(range("a", "\0")), READ_A_TO_C, BOTH_FROM_B),
                mayNot(range(KeyRange.ALL), READ_A_TO_C, BOTH_FROM_B),
                may(range(KeyRange.ALL), new V3Permission(READ, range("\0", "\0"))),
                may(range(range("c", "a"))));
    }

    private static List<Row> ofWrites() {
        return List.of(
                mayNot(put("a", "x"), READ_A),
                may(put("a", "x"), WRITE_A),
                mayNot(put("a", "x", Option.PREV_KV), WRITE_A),
                may(put("a", "x", Option.PREV_KV), WRITE_A, READ_A_TO_C),
                may(put("d", "x", Option.PREV_KV), BOTH_FROM_B),
                may(delete(key("a")), WRITE_A),
                mayNot(delete(range("a", "c")), WRITE_A),
                may(delete(range("a", "c")), WRITE_A_TO_C),
                mayNot(delete(range("a", "c"), Option.PREV_KV), WRITE_A_TO_C),
                may(delete(range("a", "c"), Option.PREV_KV), WRITE_A_TO_C, new V3Permission(READ, range("a", "d"))),
                mayNot(new Compact(1), READ_A_TO_C, WRITE_A_TO_C, BOTH_FROM_B));
    }

    private static List<Row> ofTransactions() {
        Compare isA = new Compare(key("a"), Compare.Result.EQUAL, new Compare.Version(0));
        return List.of(
                may(txn()),
                mayNot(txn(List.of(isA), List.of(), List.of())),
                may(txn(List.of(isA), List.of(), List.of()), READ_A),
                mayNot(txn(put("a", "x"), range(key("a"))), WRITE_A),
                mayNot(txn(List.of(), List.of(put("a", "x")), List.of(put("b", "x"))), WRITE_A),
                mayNot(txn(List.of(), List.of(put("a", "x")), List.of(put("b", "x"))), WRITE_B),
                may(txn(List.of(), List.of(put("a", "x")), List.of(put("b", "x"))), WRITE_A, WRITE_B),
                mayNot(txn(txn(txn(put("b", "x")))), WRITE_A),
                may(txn(txn(txn(put("b", "x")))), WRITE_B));
    }

    private static List<Row> ofLeases() {
        return List.of(
                may(new LeaseGrant(3, 60)),
                mayNot(put("a", "x", 1), WRITE_A),
                may(put("a", "x", 1), WRITE_A, WRITE_B),
                may(put("a", "x", 2), WRITE_A),
                mayNot(txn(put("a", "x", 1)), WRITE_A),
                mayNot(new LeaseRevoke(1), WRITE_A),
                may(new LeaseRevoke(1), WRITE_A_TO_C),
                may(new LeaseRevoke(2)));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void requiresPermissionForEveryAccessedKey(Row row) {
        V3StoreRun store = new V3StoreRun();
        store.done(new LeaseGrant(1, 60));
        store.done(new LeaseGrant(2, 60));
        store.done(txn(put("a", "x", 1), put("b", "x", 1)));
        V3AuthRun auth = new V3AuthRun().enabled().applyAll(addUser("u"), new AddRole("r"), new GrantRole("u", "r"));
        row.permissions().forEach(each -> auth.applyAll(grant("r", each.type(), each.keys())));

        Optional<V3Rejection> rejection = auth.auth()
                .rejection(auth.caller("u"), row.request(), store.store().leases());

        assertThat(rejection).isEqualTo(row.may() ? Optional.empty() : Optional.of(V3Rejection.PERMISSION_DENIED));
    }
}
