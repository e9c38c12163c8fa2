package io.e3fx.launcher.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.testkit.TestKit;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FileImportTest {

    @Test
    void importsFileAsPreviewedAndSkipsKeysCreatedSincePreview(@TempDir Path folder) throws Exception {
        Path path = Files.writeString(folder.resolve(".env"), "a=file\nb=file\n");
        Key a = new Key(Bytes.of("a"));
        try (TestKit kit = new TestKit();
                V3Client client = new V3Client(kit.cluster().endpoints(), kit.options());
                SpooledFile file = new SpooledFile(path, "", '/', ReadOptions.DEFAULT)) {
            FileImport run = new FileImport(file, Plan.Kind.FROM_FILE, client, () -> false);
            run.preview(plan -> assertThat(plan.tally()).isEqualTo(KeyTally.of(KeyTally.Effect.CREATE, 2)));
            Files.writeString(path, "b=edited\n");
            var _ = client.keys().create(a, Bytes.of("other"), Ttl.NONE);

            List<TaskFailure> failures = new ArrayList<>();
            assertThat(run.apply(_ -> {}, failures::add)).isFalse();

            assertThat(failures).containsExactly(new TaskFailure.Exists(a));
            assertThat(client.keys().readAll(List.of(a, new Key(Bytes.of("b")))))
                    .map(key -> key.value().orElseThrow().text())
                    .containsExactly("other", "file");
        }
    }
}
