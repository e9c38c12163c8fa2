package io.e3fx.app.exchange;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.exchange.ExportViewModel.State;
import io.e3fx.app.exchange.ExportViewModel.Written;
import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.FxMailbox;
import io.e3fx.app.session.ClusterAccess;
import io.e3fx.app.session.FakeKeys;
import io.e3fx.app.session.SubtreeReader;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.Key;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is shown before a file is written, and what is in it then. */
class ExportViewModelTest {

    private final FakeKeys keys = new FakeKeys();
    private final ExportViewModel model = new ExportViewModel(
            keys,
            ClusterAccess.of(Endpoint.parseList("http://127.0.0.1:2379")),
            new Background(Runnable::run, new FxMailbox(Runnable::run)));

    @TempDir
    Path home;

    private State.Ready ready() {
        assertThat(model.stateProperty().get()).isInstanceOf(State.Ready.class);
        return (State.Ready) model.stateProperty().get();
    }

    private Written write(Path place) {
        List<Written> told = new ArrayList<>();
        model.write(place, told::add);
        return told.getFirst();
    }

    @Test
    void namesAreThoseInTheDirectory() throws Exception {
        keys.put("/app/db/host", "h");
        keys.put("/app/port", "1");
        keys.mkdir("/app/empty");
        model.formatProperty().set(FileFormat.ENV);
        model.read(List.of(Key.of("/app")));
        assertThat(ready().beginning()).isEqualTo("port=1\ndb_host=h\n");
        assertThat(ready().losses().names())
                .isEqualTo(Map.of(
                        Loss.RENAMED, List.of("db/host \u2192 db_host"),
                        Loss.EMPTY_DIRECTORY, List.of("/app/empty")));
        Path file = Files.writeString(home.resolve("app.env"), "before");
        assertThat(write(file)).isEqualTo(new Written.Done(file));
        assertThat(file).hasContent("port=1\ndb_host=h\n");
        assertThat(home.toFile().list()).containsExactly("app.env");
    }

    @Test
    void severalKeysHaveTheNamesOfTheDirectoryThatAllAreIn() {
        keys.put("/app/a/x", "1");
        keys.put("/app/b", "2");
        model.formatProperty().set(FileFormat.FLAT_JSON);
        model.read(List.of(Key.of("/app/a"), Key.of("/app/b")));
        assertThat(ready().beginning()).contains("\"a/x\": \"1\"", "\"b\": \"2\"");
        model.formatProperty().set(FileFormat.ETCDCTL);
        assertThat(ready().beginning()).as("/app/b in base64").contains("L2FwcC9i");
    }

    @Test
    void aFolderIsMadeAnewOrNotAtAll() throws Exception {
        keys.put("/app/in/a", "1");
        model.formatProperty().set(FileFormat.FOLDER);
        model.read(List.of(Key.ROOT));
        Path folder = home.resolve("keys");
        assertThat(write(folder)).isEqualTo(new Written.Done(folder));
        assertThat(folder.resolve("app/in/a")).hasContent("1");
        assertThat(write(folder)).isInstanceOf(Written.Exists.class);
    }

    @Test
    void moreThanAFileTakesIsRefusedBeforeItIsRead() {
        for (int i = 0; i < FileLimits.MOST_KEYS; i++) {
            keys.put("/app/" + i, "");
        }
        model.read(List.of(Key.of("/app")));
        assertThat(model.stateProperty().get())
                .isInstanceOfSatisfying(
                        State.Unread.class,
                        unread -> assertThat(unread.why()).isInstanceOf(SubtreeReader.Result.TooLarge.class));
    }
}
