package io.e3fx.keyspace.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Key;
import io.e3fx.keyspace.plan.Transfer.Fault;
import io.e3fx.keyspace.plan.Transfer.Kind;
import io.e3fx.keyspace.plan.Transfer.Route;
import java.util.List;
import org.junit.jupiter.api.Test;

class TransferTest {

    @Test
    void transferIntoDirectoryKeepsNamesAndOmitsNestedSources() {
        assertThat(Transfer.into(Kind.MOVE, List.of(Key.of("/a/b"), Key.of("/a/b/c"), Key.of("/d")), Key.of("/t"), '/')
                        .routes())
                .containsExactly(new Route(Key.of("/a/b"), Key.of("/t/b")), new Route(Key.of("/d"), Key.of("/t/d")));
        assertThat(Transfer.into(Kind.COPY, List.of(Key.of("/a/b")), Key.ROOT, '/')
                        .routes())
                .containsExactly(new Route(Key.of("/a/b"), Key.of("/b")));
    }

    @Test
    void rejectsImpossibleTransfersBeforeReading() {
        assertThat(Transfer.to(Kind.MOVE, Key.of("/a"), Key.of("/a/b")).fault(_ -> true))
                .contains(Fault.INTO_ITSELF);
        assertThat(Transfer.to(Kind.COPY, Key.of("/a"), Key.of("/a")).fault(_ -> true))
                .contains(Fault.SAME_PLACE);
        assertThat(Transfer.to(Kind.MOVE, Key.ROOT, Key.of("/a")).fault(_ -> true))
                .contains(Fault.ROOT);
        assertThat(Transfer.into(Kind.COPY, List.of(Key.of("/a/k"), Key.of("/b/k")), Key.of("/t"), '/')
                        .fault(_ -> true))
                .contains(Fault.SAME_NAME);
        assertThat(Transfer.to(Kind.MOVE, Key.of("/a"), Key.of("/ab")).fault(_ -> true))
                .isEmpty();
        assertThat(Transfer.to(Kind.MOVE, Key.of("/a"), Key.of("/a/b")).fault(_ -> false))
                .isEmpty();
        assertThat(Transfer.to(Kind.MOVE, Key.of("/a").own(), Key.of("/a")).fault(_ -> false))
                .contains(Fault.SAME_PLACE);
    }
}
