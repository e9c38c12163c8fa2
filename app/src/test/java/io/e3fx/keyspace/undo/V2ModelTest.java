package io.e3fx.keyspace.undo;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.http.Request;
import io.e3fx.client.v2.V2Client;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs {@link V2Model} on the test kit.
 *
 * <p>The properties {@code e3fx.v2.seed} and {@code e3fx.v2.seeds} repeat or extend a run.
 */
class V2ModelTest {
    @AutoClose
    private final TestKit kit = new TestKit();

    @TempDir
    Path folder;

    static LongStream seeds(long first, int count) {
        long from = Long.getLong("e3fx.v2.seed", first);
        return LongStream.range(from, from + Integer.getInteger("e3fx.v2.seeds", count));
    }

    static LongStream fewSeeds() {
        return seeds(1, 8);
    }

    static LongStream manySeeds() {
        return seeds(100, 40);
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    void comparisonsAndUndosMatchTheMember(long seed) {
        KitKeys keys = new KitKeys(kit, ApiVersion.V2);
        V2Client curl = (V2Client) keys.cluster().otherClient(ApiVersion.V2);
        V2Judge.Http http = (method, target, form) -> curl.send(
                        Request.parse(method, target, Optional.of(form).filter(text -> !text.isEmpty())))
                .body();
        V2Model model = new V2Model(seed, keys, kit.clock(), http, folder);
        kit.clock().call(Executors.callable(model::run));
    }

    @Tag("long")
    @ParameterizedTest
    @MethodSource("manySeeds")
    void comparisonsAndUndosMatchTheMemberWithMoreSeeds(long seed) {
        comparisonsAndUndosMatchTheMember(seed);
    }
}
