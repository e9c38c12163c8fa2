package io.e3fx.launcher.client.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Watch;
import io.e3fx.launcher.client.Write;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What keys were, told by three members of ours and by three of the real etcd. */
@Tag("long")
@Timeout(300)
class KeyHistoryIT {

    @ParameterizedTest
    @EnumSource
    void whatIsNotCompactedIsToldUpToNow(V3ClientIT.Kind kind, @TempDir Path folder) throws Exception {
        try (AutoCloseable own = V3ClientIT.startOwn(kind, folder);
                V3Client client = client(own, ClientOptions.defaults())) {
            assertThat(past(client, "/", Watch.Scope.SUBTREE).told).isEmpty();
            set(client, "/a/key", "1");
            set(client, "/a/key", "2");
            client.write(new Write.Delete("/a/key"));
            set(client, "/a/key", "3");
            set(client, "/ab", "no part of it");
            set(client, "/a/b/c", "4");
            assertThat(past(client, "/a/key", Watch.Scope.KEY))
                    .isEqualTo(new Past(
                            0,
                            List.of(
                                    "CREATE /a/key null>1",
                                    "SET /a/key 1>2",
                                    "DELETE /a/key 2>null",
                                    "CREATE /a/key null>3")));
            long before =
                    client.write(new Write.DeleteTree("/a")).value().node().modifiedIndex();
            assertThat(past(client, "/a/key", Watch.Scope.KEY).told).hasSize(5).endsWith("DELETE /a/key 3>null");

            set(client, "/a/key", "5");
            client.maintenance().compact(before - 1);
            assertThat(past(client, "/a", Watch.Scope.SUBTREE))
                    .isEqualTo(new Past(
                            before - 1,
                            List.of("DELETE /a/b/c 4>null", "DELETE /a/key 3>null", "CREATE /a/key null>5")));
            assertThat(past(client, "/ab", Watch.Scope.KEY)).isEqualTo(new Past(before - 1, List.of()));
        }
    }

    @ParameterizedTest
    @EnumSource
    void whoMayNotReadAllIsToldWhatHappenedWhereHeMay(V3ClientIT.Kind kind, @TempDir Path folder) throws Exception {
        try (AutoCloseable own = V3ClientIT.startOwn(kind, folder);
                V3Client root = client(own, ClientOptions.defaults())) {
            set(root, "/app/mine/a", "1");
            set(root, "/app/mine/b", "2");
            set(root, "/app/other", "3");
            root.write(new Write.Delete("/app/mine/b"));
            root.write(new Write.Delete("/app/other"));
            V3ClientIT.enableAuth(root);
            Credentials anna = new Credentials("anna", "pass");
            try (V3Client user = client(own, ClientOptions.defaults().withCredentials(anna))) {
                assertThat(past(user, "/app/mine/a", Watch.Scope.KEY).told)
                        .containsExactly("CREATE /app/mine/a null>1");
                assertThat(past(user, "/", Watch.Scope.SUBTREE).told)
                        .containsExactly(
                                "CREATE /app/mine/a null>1", "CREATE /app/mine/b null>2", "DELETE /app/mine/b 2>null");
                assertThat(past(user, "/app/mine/b", Watch.Scope.KEY).told).hasSize(2);
                long newest = user.confirm().etcdIndex().orElseThrow();
                Credentials admin = new Credentials("root", "r");
                try (V3Client all = client(own, ClientOptions.defaults().withCredentials(admin))) {
                    all.maintenance().compact(newest);
                }
                assertThat(past(user, "/app/mine", Watch.Scope.SUBTREE)).isEqualTo(new Past(newest, List.of()));
            }
        }
    }

    /** What was told: each change with the value before and after it. */
    private record Past(long compacted, List<String> told) {}

    private static Past past(V3Client client, String key, Watch.Scope scope) throws Exception {
        List<String> told = new ArrayList<>();
        long compacted = client.past(
                key,
                scope,
                event -> told.add("%s %s %s>%s"
                        .formatted(
                                event.action(),
                                event.node().key(),
                                event.prevNode().flatMap(KeyNode::value).orElse(null),
                                event.node().value().orElse(null))));
        return new Past(compacted, told);
    }

    private static Event set(V3Client client, String key, String value) throws Exception {
        return client.write(new Write.Set(key, value, Ttl.NONE)).value();
    }

    private static V3Client client(AutoCloseable own, ClientOptions options) {
        return new V3Client(V3ClientIT.endpoints(own), options);
    }
}
