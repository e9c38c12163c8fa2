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
