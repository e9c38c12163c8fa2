package io.e3fx.launcher.cluster.spec;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.launcher.cluster.SaveFiles;
import io.e3fx.node.machine.AppliedCodec;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.machine.State;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.TreeNode;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2PasswordHash;
import io.e3fx.node.v2.V2Permissions;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3Request;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SaveFileSizeTest {

    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00.123Z");

    @ParameterizedTest
    @EnumSource(DataFormat.class)
    void readsTheSizesThatAMemberCounts(DataFormat format, @TempDir Path folder) throws IOException {
        State state = SaveFiles.empty();
        for (Command<?> command : List.of(
                new Command.RaiseFormat(format, NOW),
                set("/a/b/c", new Content.Value(Bytes.of("x".repeat(300))), Expiry.after(60, NOW)),
                set("/a/b/c", new Content.Value(Bytes.of("again")), Expiry.NEVER),
                set("/a/empty", new Content.Folder(), Expiry.after(60, NOW)),
                new Command.ChangeAuth(
                        new V2AuthChange.CreateRole("r", new V2Permissions(TextList.of("/a", "/b*"), TextList.of())),
                        NOW),
                new Command.ChangeAuth(
                        new V2AuthChange.PutUser(
                                "u", Optional.of(new V2PasswordHash("$2a$10$" + "a".repeat(53))), TextList.of("r")),
                        NOW))) {
            state = state.apply(command).next();
        }
        if (format != DataFormat.ONE) {
            for (String key : List.of("deleted", "rewritten", "rewritten", "single")) {
                V3Request.Put put = new V3Request.Put(ByteString.of(key), ByteString.of("v"), 0, Set.of());
                state = state.apply(new Command.V3Operation<>(put, new Caller.Anonymous(), NOW))
                        .next();
            }
            V3Request.DeleteRange delete = new V3Request.DeleteRange(KeyRange.of(ByteString.of("deleted")), Set.of());
            state = state.apply(new Command.V3Operation<>(delete, new Caller.Anonymous(), NOW))
                    .next();
        }
        assertThat(state.v2().auth().users()).hasSize(1);
        SaveFiles.write(folder.resolve("saved"), state);

        assertAgreesWithMember(folder.resolve("saved"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"format-2", "format-3"})
    void readsFilesOfEarlierReleases(String format) throws IOException {
        assertAgreesWithMember(Path.of("../node/src/test/resources", format, "saved.snap"));
    }

    private static Command.V2Write set(String key, Content content, Expiry expiry) {
        KeyPath path = KeyPath.parse(key.getBytes(StandardCharsets.UTF_8));
        return new Command.V2Write(new KeyCommand.Set(path, content, expiry), NOW);
    }

    private static long countKeys(TreeNode node) {
        return node instanceof TreeNode.Directory directory
                ? directory.children().values().stream()
                        .mapToLong(SaveFileSizeTest::countKeys)
                        .sum()
                : 1;
    }

    private static void assertAgreesWithMember(Path file) throws IOException {
        try (InputStream ours = Files.newInputStream(file);
                InputStream members = Files.newInputStream(file)) {
            State state = AppliedCodec.read(members, new Heap(1 << 30)).state();
            ours.skipNBytes("e3fx-snap".length());
            assertThat(SaveFileSize.read(ours))
                    .isEqualTo(new SaveFileSize(
                            state.v2().store().bytes(),
                            state.v3().bytes(),
                            countKeys(state.v2().store().root()),
                            state.v3().keyspace().range(KeyRange.ALL).size(),
                            state.v3().keyspace().bytes()
                                    - state.v3().keyspace().liveBytes()));
        }
    }
}
