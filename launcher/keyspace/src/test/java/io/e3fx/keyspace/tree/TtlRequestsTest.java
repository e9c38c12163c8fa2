package io.e3fx.keyspace.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.tree.TreePath;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class TtlRequestsTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);

    @Test
    void probesOnlyPartOfLargeSelectionForExpiringKeys() throws Exception {
        List<String> paths = IntStream.range(0, 1000).mapToObj(i -> "/" + i).toList();
        keys.putMany(paths.size(), paths::get, "v");
        assertThat(probe(paths).mayExist()).as("an unread key may expire").isTrue();
        assertThat(keys.traffic().takeRequests().stream()
                        .flatMap(request -> request.message().stream())
                        .filter(TxnRequest.class::isInstance)
                        .flatMap(txn -> ((TxnRequest) txn).getSuccessList().stream())
                        .filter(op -> op.getRequestRange().getRangeEnd().isEmpty()))
                .hasSize(ExpiringKeys.MAX_PROBED_PATHS);
        assertThat(probe(paths.subList(0, ExpiringKeys.MAX_PROBED_PATHS)).mayExist())
                .isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void findsFirstExpiringKey(ApiVersion api) throws Exception {
        keys.use(api);
        keys.put("/a", "v");
        keys.create(Key.of("/b"), Bytes.of("v"), new Ttl.Seconds(60));
        assertThat(probe(List.of("/a", "/b"))).isEqualTo(new ExpiringKeys(keys.node("/b"), false));
        assertThat(probe(List.of("/b", "/a"))).isEqualTo(new ExpiringKeys(keys.node("/b"), true));
    }

    private ExpiringKeys probe(List<String> paths) throws Exception {
        return ExpiringKeys.find(keys, paths.stream().map(TreePath::of).toList());
    }
}
