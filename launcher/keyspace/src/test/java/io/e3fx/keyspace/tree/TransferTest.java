package io.e3fx.keyspace.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.plan.Plan.Kind;
import io.e3fx.keyspace.tree.Transfer.Fault;
import io.e3fx.keyspace.tree.Transfer.Route;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransferTest {

    @Test
    void keepsPathsBelowTheCommonAncestor() {
        List<TreePath> keys = List.of(TreePath.of("/c/a").asOwnKey(), TreePath.of("/c/a/k"), TreePath.of("/c/ab/k"));
        assertThat(Transfer.commonAncestor(keys)).isEqualTo(TreePath.of("/c"));
        assertThat(Transfer.keepingPaths(Kind.IMPORT, keys, TreePath.of("/t"), '/')
                        .routes())
                .map(route -> route.target().text())
                .containsExactly("/t/a", "/t/a/k", "/t/ab/k");
    }

    @Test
    void copyToTheCommonAncestorKeepsUnusualNames() {
        List<TreePath> keys = List.of(TreePath.of("//a"), TreePath.of("/b//c/"), TreePath.of("d/e"));
        assertThat(Transfer.keepingPaths(Kind.IMPORT, keys, Transfer.commonAncestor(keys), '/')
                        .routes())
                .map(Route::target)
                .isEqualTo(keys);
    }

    @Test
    void transferIntoDirectoryKeepsNamesAndNestedSourceGetsNoSeparateRoute() {
        assertThat(Transfer.into(
                                Kind.MOVE,
                                List.of(TreePath.of("/a/b"), TreePath.of("/a/b/c"), TreePath.of("/d")),
                                TreePath.of("/t"),
                                '/')
                        .routes())
                .containsExactly(
                        new Route(TreePath.of("/a/b"), TreePath.of("/t/b")),
                        new Route(TreePath.of("/d"), TreePath.of("/t/d")));
        assertThat(Transfer.into(Kind.COPY, List.of(TreePath.of("/a/b")), TreePath.ROOT, '/')
                        .routes())
                .containsExactly(new Route(TreePath.of("/a/b"), TreePath.of("/b")));
    }

    @Test
    void rejectsImpossibleTransfersBeforeReading() {
        assertThat(Transfer.to(Kind.MOVE, TreePath.of("/a"), TreePath.of("/a/b"))
                        .validate(_ -> true))
                .contains(Fault.INTO_ITSELF);
        assertThat(Transfer.to(Kind.COPY, TreePath.of("/a"), TreePath.of("/a")).validate(_ -> true))
                .contains(Fault.SAME_PLACE);
        assertThat(Transfer.to(Kind.MOVE, TreePath.ROOT, TreePath.of("/a")).validate(_ -> true))
                .contains(Fault.ROOT);
        assertThat(Transfer.into(Kind.COPY, List.of(TreePath.of("/a/k"), TreePath.of("/b/k")), TreePath.of("/t"), '/')
                        .validate(_ -> true))
                .contains(Fault.SAME_NAME);
        assertThat(Transfer.to(Kind.MOVE, TreePath.of("/a"), TreePath.of("/ab")).validate(_ -> true))
                .isEmpty();
        assertThat(Transfer.to(Kind.MOVE, TreePath.of("/a"), TreePath.of("/a/b"))
                        .validate(_ -> false))
                .isEmpty();
        assertThat(Transfer.to(Kind.MOVE, TreePath.of("/a").asOwnKey(), TreePath.of("/a"))
                        .validate(_ -> false))
                .contains(Fault.SAME_PLACE);
    }
}
