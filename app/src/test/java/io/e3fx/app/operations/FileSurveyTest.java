package io.e3fx.app.operations;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.KitKeys;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Key;
import io.e3fx.testkit.TestKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class FileSurveyTest {

    private static final OperationLimits LIMITS = new OperationLimits(new SubtreeReader.Bounds(100, 1000), 1, 4, 10);

    @TempDir
    Path folder;

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);

    @ParameterizedTest
    @EnumSource
    void mapsFilesToKeysAndFoldersToDirectories(ApiVersion api) throws IOException {
        keys.use(api);
        Files.createDirectory(folder.resolve("d"));
        Files.writeString(folder.resolve("d/inside"), "\u00e9");
        Files.writeString(folder.resolve("a.json"), "{}");
        keys.put("/t/a.json", "old");
        TransferPlan plan = plan("d", "a.json");
        assertThat(plan.items())
                .extracting(item -> item.target() + " " + item.place())
                .containsExactlyInAnyOrder("/t/d FREE", "/t/d/inside FREE", "/t/a.json TAKEN");
        assertThat(plan.leftOut()).isEmpty();
    }

    @Test
    void skipsAndListsBinaryOrOversizedFiles() throws IOException {
        Files.write(folder.resolve("bytes"), new byte[] {(byte) 0xff});
        Files.writeString(folder.resolve("ten"), "0123456789");
        Files.writeString(folder.resolve("eleven"), "0123456789x");
        TransferPlan plan = plan("bytes", "ten", "eleven", "missing");
        assertThat(plan.items()).extracting(TransferPlan.Item::target).containsExactly(Key.of("/t/ten"));
        assertThat(plan.leftOut()).containsExactlyInAnyOrder("bytes", "eleven", "missing");
    }

    @Test
    void metadataInAFolderIsSkippedAndNamed() throws IOException {
        Files.writeString(Files.createDirectories(folder.resolve("d/.git")).resolve("HEAD"), "ref");
        Files.writeString(folder.resolve("d/.DS_Store"), "");
        TransferPlan plan = plan("d");
        assertThat(plan.items()).extracting(TransferPlan.Item::target).containsExactly(Key.of("/t/d"));
        assertThat(plan.leftOut()).containsExactlyInAnyOrder("d/.git", "d/.DS_Store");
    }

    @Test
    void stopsAtFileLimit() throws IOException {
        Files.createDirectory(folder.resolve("d"));
        for (int i = 0; i < 4; i++) {
            Files.writeString(folder.resolve("d/" + i), "");
        }
        assertThat(survey("d")).isInstanceOf(TransferSurvey.Result.TooLarge.class);
    }

    private TransferPlan plan(String... names) {
        return ((TransferSurvey.Result.Planned) survey(names)).plan();
    }

    private TransferSurvey.Result survey(String... names) {
        List<Path> files = List.of(names).stream().map(folder::resolve).toList();
        FileSurvey survey = new FileSurvey(files, keys, LIMITS, kit.clock());
        return survey.survey(
                Transfer.into(Transfer.Kind.COPY, survey.names(), Key.of("/t"), '/'), () -> false, _ -> {});
    }
}
