package io.e3fx.app.keys.importexport;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.importexport.ExportViewModel.State;
import io.e3fx.app.keys.importexport.ExportViewModel.Written;
import io.e3fx.app.session.history.UnsupportedKeys;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Walk;
import io.e3fx.client.v2.DirectoryWalk;
import io.e3fx.files.SaveTarget;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.FileLimits;
import io.e3fx.keyspace.formats.KeyNames;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestKit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ExportViewModelTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private ExportViewModel model = model(keys);

    @TempDir
    Path home;

    private ExportViewModel model(KeyAccess source) {
        return new ExportViewModel(
                source, '/', new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run)));
    }

    private State.Ready ready() {
        assertThat(model.stateProperty().get()).isInstanceOf(State.Ready.class);
        return (State.Ready) model.stateProperty().get();
    }

    private Written write(Path place) throws IOException {
        List<Written> results = new ArrayList<>();
        model.write(SaveTarget.replacing(place), results::add);
        return results.getFirst();
    }

    @Test
    void exportedNamesAreRelativeToSelectedDirectory() throws Exception {
        keys.use(ApiVersion.V2);
        model = model(keys);
        keys.put("/app/db/host", "h");
        keys.put("/app/port", "1");
        keys.mkdir("/app/empty");
        model.formatProperty().set(FileFormat.ENV);
        model.read(List.of(TreePath.of("/app")));
        assertThat(ready().preview()).isEqualTo("db_host=h\nport=1\n");
        assertThat(ready().losses().names())
                .isEqualTo(Map.of(
                        Loss.RENAMED, List.of("db/host \u2192 db_host"),
                        Loss.EMPTY_DIRECTORY, List.of("/app/empty")));
        Path file = Files.writeString(home.resolve("app.env"), "before");
        assertThat(write(file)).isEqualTo(new Written.Done(file));
        assertThat(file).hasContent("db_host=h\nport=1\n");
        assertThat(home.toFile().list()).containsExactly("app.env");
    }

    @Test
    void exportedNamesAreFullOrRelativeToCommonParent() {
        keys.put("/app/a/x", "1");
        keys.put("/app/b", "2");
        model.formatProperty().set(FileFormat.FLAT_JSON);
        model.read(List.of(TreePath.of("/app/a"), TreePath.of("/app/b")));
        assertThat(ready().preview()).contains("\"/app/a/x\": \"1\"", "\"/app/b\": \"2\"");
        model.namesProperty().set(KeyNames.RELATIVE);
        assertThat(ready().preview()).contains("\"a/x\": \"1\"", "\"b\": \"2\"");
        model.formatProperty().set(FileFormat.ETCDCTL);
        assertThat(ready().preview()).as("/app/b in base64").contains("L2FwcC9i");
    }

    @Test
    void defaultsToAFormatThatCanRepresentEveryKey() {
        keys.put("/app/a", "1");
        assertDefault(FileFormat.NESTED_JSON, 1);
        keys.put("/app/binary", Bytes.of(new byte[] {(byte) 0xff}));
        assertDefault(FileFormat.CSV, 2);
        keys.put("/app/nul\0name", "1");
        assertDefault(FileFormat.ETCDCTL, 3);

        model.formatProperty().set(FileFormat.NESTED_JSON);
        assertThat(model.formatProperty().get()).isEqualTo(FileFormat.NESTED_JSON);
        assertThat(ready().losses().count(Loss.BYTES)).isEqualTo(2);
    }

    private void assertDefault(FileFormat format, int keyCount) {
        model.read(List.of(TreePath.of("/app")));
        assertThat(model.formatProperty().get()).isEqualTo(format);
        assertThat(ready().keyCount()).isEqualTo(keyCount);
    }

    @Test
    void readsTtlsOnlyForAFormatThatStoresThem() {
        var _ = keys.create(Key.of("/app/leader"), Bytes.of("a"), Ttl.of(Duration.ofSeconds(600)));
        var _ = keys.cluster().traffic().takeRequests();

        model.read(List.of(TreePath.of("/app")));
        assertThat(ready().losses().counts()).containsOnlyKeys(Loss.LEASED);
        assertThat(ready().preview()).doesNotContain("leader");
        model.includesLeasedProperty().set(true);
        assertThat(ready().losses().counts()).containsOnlyKeys(Loss.TTL);
        assertThat(ready().preview()).contains("leader");
        model.includesLeasedProperty().set(false);
        assertThat(keys.cluster().traffic().takeRequests()).noneMatch(SentRequest.named("LeaseTimeToLive"));

        model.formatProperty().set(FileFormat.CSV);
        assertThat(ready().losses().count(Loss.TTL)).isZero();
        assertThat(ready().preview()).contains("600");
    }

    @ParameterizedTest
    @EnumSource
    void includesAnExpiringKeyThatIsSelectedItself(ApiVersion api) {
        keys.use(api);
        keys.put("/app/lock", "a", Duration.ofSeconds(600));
        keys.put("/app/locks/other", "b", Duration.ofSeconds(600));

        model.read(List.of(TreePath.of("/app/lock"), TreePath.of("/app/locks")));

        assertThat(ready().keyCount()).isOne();
        assertThat(ready().losses().names().get(Loss.LEASED)).containsExactly("/app/locks/other");
    }

    @Test
    void doesNotOverwriteFolder() throws Exception {
        keys.put("/app/in/a", "1");
        model.formatProperty().set(FileFormat.FOLDER);
        model.read(List.of(TreePath.ROOT));
        Path folder = home.resolve("keys");
        assertThat(write(folder)).isEqualTo(new Written.Done(folder));
        assertThat(folder.resolve("app/in/a")).hasContent("1");
        assertThat(write(folder)).isEqualTo(new Written.Done(home.resolve("keys-2")));
    }

    @Test
    void exportsMoreKeysThanImportAllowsAndReportsProgress() throws Exception {
        int count = FileLimits.MAX_KEYS + 2000;
        keys.putMany(count, i -> "/app/a/" + i, "");
        List<State> states = new ArrayList<>();
        model.stateProperty().subscribe(state -> states.add(state));
        model.formatProperty().set(FileFormat.ENV);
        model.read(List.of(TreePath.of("/app")));
        assertThat(ready().losses().count(Loss.RENAMED)).isEqualTo(count);
        assertThat(ready().losses().names().get(Loss.RENAMED)).hasSize(Losses.MAX_NAMES);
        Path file = home.resolve("app.env");
        assertThat(write(file)).isEqualTo(new Written.Done(file));
        assertThat(Files.readAllLines(file)).hasSize(count).doesNotHaveDuplicates();
        assertThat(states).contains(new State.Reading(1000, count), new State.Writing(1000, count));
    }

    @Test
    void exportsNoDuplicatesWhenListingRestartsAfterFailover() {
        keys.use(ApiVersion.V2);
        keys.put("/app/a", "1");
        KeyAccess listingTwice = new UnsupportedKeys() {
            @Override
            public Lookup list(TreePath directory, Listing listing) throws EtcdException, InterruptedException {
                var _ = keys.list(directory, listing);
                return keys.list(directory, listing);
            }

            @Override
            public Scan.Coverage walk(Walk walk, Scan.Sink<KeyRow> sink) throws EtcdException, InterruptedException {
                return new DirectoryWalk(this).read(walk, sink);
            }
        };
        ExportViewModel retried = model(listingTwice);
        retried.formatProperty().set(FileFormat.ENV);
        retried.read(List.of(TreePath.of("/app")));
        assertThat(retried.stateProperty().get())
                .isEqualTo(new State.Ready(1, OptionalLong.empty(), Losses.NONE, "a=1\n", false));
    }

    @Test
    void reportsMissingKey() {
        model.read(List.of(TreePath.of("/none")));
        assertThat(model.stateProperty().get()).isInstanceOf(State.ReadFailed.class);
    }
}
