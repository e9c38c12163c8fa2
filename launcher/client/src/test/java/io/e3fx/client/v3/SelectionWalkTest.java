package io.e3fx.client.v3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.client.v3.range.PageSize;
import io.e3fx.messages.TxnRequest;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Walks many paths at one revision, as the export of a selection does. */
class SelectionWalkTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();

    @AutoClose
    private final V3Client client = new V3Client(cluster.endpoints(), kit.options());

    @Test
    void returnsTheSameRowsAsOneWalkPerPath() {
        Stream.of("/a", "/b", "/b/c", "/b/c/d", "/b/c-e", "/skipped", "/y", "/y/below", "/z/1")
                .forEach(key -> cluster.put(key, key, cluster.grantLease(Duration.ofHours(1))));
        IntStream.range(0, 3 * PageSize.FIRST_KEYS).forEach(number -> cluster.put("/large/" + number, "v"));
        List<TreePath> paths = List.of(
                TreePath.of("/a"),
                TreePath.of("/b"),
                TreePath.of("/large"),
                TreePath.of("/y").asOwnKey(),
                TreePath.of("/z"));

        assertThat(walk(paths))
                .isEqualTo(paths.stream()
                        .flatMap(path -> walk(List.of(path)).stream())
                        .toList());
    }

    @Test
    void ignoresWritesDuringTheWalk() {
        cluster.put("/a/1", "old");
        cluster.put("/b/1", "old");
        List<TreePath> paths = List.of(TreePath.of("/a"), TreePath.of("/b"));
        List<KeyRow> before = walk(paths);
        cluster.traffic()
                .beforeNext(
                        SentRequest::isRead,
                        () -> cluster.traffic().beforeNext(SentRequest::isRead, () -> cluster.put("/b/2", "new")));

        assertThat(walk(paths)).isEqualTo(before);
        assertThat(cluster.value("/b/2")).isPresent();
    }

    @Test
    void failsIfAPathDoesNotExist() {
        cluster.put("/a", "1");

        assertThatThrownBy(() -> walk(List.of(TreePath.of("/a"), TreePath.of("/gone"))))
                .cause()
                .matches(failure -> ((EtcdException) failure).is(EtcdException.Reason.NOT_FOUND));
    }

    @Test
    void readsAPageOfLargeValuesAtATime() {
        int keysPerDirectory = 8;
        List<TreePath> paths = IntStream.range(10, 40)
                .mapToObj(number -> TreePath.of("/d/" + number))
                .toList();
        String value = "x".repeat(100_000);
        paths.forEach(
                path -> IntStream.range(0, keysPerDirectory).forEach(key -> cluster.put(path + "/" + key, value)));

        assertThat(walk(paths)).hasSize(paths.size() * keysPerDirectory);
        assertThat(cluster.traffic().takeRequests().stream()
                        .flatMap(request -> request.message().stream())
                        .filter(TxnRequest.class::isInstance)
                        .map(txn -> ((TxnRequest) txn)
                                .getSuccessList().stream()
                                        .filter(op -> !op.getRequestRange().getCountOnly())
                                        .filter(op -> op.getRequestRange()
                                                .getKey()
                                                .toStringUtf8()
                                                .endsWith("/"))
                                        .count()))
                .as("the directories in each request")
                .anyMatch(directories -> directories > 1)
                .allMatch(directories -> directories * keysPerDirectory <= PageSize.FIRST_KEYS);
    }

    private List<KeyRow> walk(List<TreePath> paths) {
        List<KeyRow> rows = new ArrayList<>();
        var _ = kit.clock().call(() -> client.keys().walk(Walk.atOneRevision(paths), rows::add));
        return rows;
    }
}
