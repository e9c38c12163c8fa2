package io.e3fx.app.shell.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.ConnectionsJson;
import io.e3fx.app.connect.FormText;
import io.e3fx.app.connect.RecentCluster;
import io.e3fx.app.keys.browser.ColumnWidths;
import io.e3fx.app.keys.tabs.OpenTabs;
import io.e3fx.app.keys.tree.Browsing;
import io.e3fx.app.session.RecordedFiles;
import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.MemberAddresses;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.RecentExports;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.json.JsonObject;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SettingsFileTest {

    private static final ColumnWidths COLUMNS =
            new ColumnWidths(Map.of(ColumnWidths.Column.NAME, 210.5, ColumnWidths.Column.TTL, 90.0));

    private static final Connection ORDERS = new Connection(
            "orders",
            "shop",
            Connection.Kind.TEST,
            Connection.Colour.RED,
            Optional.of(ApiVersion.V3),
            Connection.Secrets.KEYCHAIN,
            new ConnectForm(
                    Map.of(
                            FormText.ADDRESSES,
                            "https://a:2379,https://b:2379",
                            FormText.USER,
                            "root",
                            FormText.CA,
                            "C:\\ca.crt",
                            FormText.CERTIFICATE,
                            "c.p12",
                            FormText.MAPPING,
                            "http://x:1 = http://y:1",
                            FormText.START,
                            "app"),
                    ConnectForm.Passwords.NONE,
                    TlsFiles.Check.OFF,
                    ConnectForm.Location.LOCAL,
                    Set.of(WriteCaution.READ_ONLY),
                    ':'));

    @TempDir
    Path folder;

    @Test
    void clampsStoredDividersToKeepPanesVisible() throws Exception {
        Files.writeString(folder.resolve("settings.json"), """
                {"version":1,"treeDivider":-1,"detailsDivider":0.999,"toolsDivider":7}""");
        Settings.Dividers loaded = new SettingsFile(folder).load().settings().dividers();
        assertThat(List.of(loaded.tree(), loaded.details(), loaded.tools())).containsExactly(0.05, 0.95, 0.9);
    }

    @Test
    void tabsAndBookmarksOfFormat1AreReadAndSurviveASave(@TempDir Path recorded) throws Exception {
        RecordedFiles.copy("format-1", recorded);
        SettingsFile file = new SettingsFile(recorded);
        Settings settings = file.load().settings();
        OpenTabs tabs = settings.clusters().tabs().get("cdf818194e3a8c32-v3");
        assertThat(tabs.paths())
                .startsWith(RecordedFiles.KEYS_IN_SETTINGS.toArray(TreePath[]::new))
                .endsWith(TreePath.ROOT);
        assertThat(tabs.shown()).contains(TreePath.of("foo"));
        assertThat(settings.clusters().marks().get("cdf818194e3a8c32-v3"))
                .isEqualTo(new KnownClusters.Marks(
                        RecordedFiles.KEYS_IN_SETTINGS, RecordedFiles.KEYS_IN_SETTINGS.reversed()));
        Settings more = with(
                settings, settings.clusters().with("other", new KnownClusters.Marks(RecordedFiles.KEYS, List.of())));
        file.save(more);
        assertThat(file.load().settings()).isEqualTo(more);
    }

    @ParameterizedTest
    @ValueSource(strings = {"format-1/all-fields", "format-2", "release-1.1.0", "release-1.2.0"})
    void loadsRecordedSettingsAndConnectionsWithoutLosingFields(String recording, @TempDir Path recorded)
            throws Exception {
        RecordedFiles.copy(recording, recorded);
        Path json = recorded.resolve("settings.json");
        Map<String, Object> expected =
                new HashMap<>(JsonObject.parse(Files.readString(json)).fields());
        expected.remove("version");
        // Saving drops this obsolete setting, which recorded whether the member cards were collapsed.
        expected.remove("members");
        Object open = expected.remove("open");
        SettingsFile file = new SettingsFile(recorded);

        Settings settings = file.load().settings();
        file.save(settings);

        assertThat(JsonObject.parse(Files.readString(json)).fields()).containsAllEntriesOf(expected);
        KnownClusters migrated = file.load().settings().clusters();
        assertThat(migrated.open()).hasOnlyElementsOfType(OpenCluster.Saved.class);
        assertThat(JsonObject.parse(ConnectionsJson.render(migrated.openConnections()))
                        .fields())
                .containsEntry("connections", open);
        assertThat(ConnectionsJson.parse(Files.readString(recorded.resolve("connections.json"))))
                .hasSize(3)
                .isEqualTo(settings.clusters().connections());
    }

    @Test
    void serverNameSurvivesASaveAndAnExport(@TempDir Path recorded) throws Exception {
        RecordedFiles.copy("release-1.2.0", recorded);
        Path json = recorded.resolve("settings.json");
        String named = Files.readString(json)
                .replace("\"check\":", "\"serverName\":\"etcd.svc\",\"check\":")
                // Format 5 has changed how tabs are stored.
                .replaceFirst("\"open\":\\[.*]", "\"open\":[]");
        Settings settings = SettingsJson.parse(named);

        new SettingsFile(recorded).save(settings);

        assertThat(JsonObject.parse(Files.readString(json)).fields())
                .containsAllEntriesOf(JsonObject.parse(named.replace("\"version\":3", "\"version\":8"))
                        .fields());
        List<Connection> connections = settings.clusters().connections();
        assertThat(ConnectionsJson.parse(ConnectionsJson.render(connections))).isEqualTo(connections);
    }

    @Test
    void tabsThatDifferFromTheirConnectionsKeepTheirClustersAndProtections() throws Exception {
        RecordedFiles.copy("release-1.5.0", folder);
        SettingsFile file = new SettingsFile(folder);
        Settings settings = file.load().settings();
        file.save(settings);

        Set<WriteCaution> readOnly = Set.of(WriteCaution.READ_ONLY);
        assertThat(settings.clusters().openConnections())
                .extracting(
                        Connection::name,
                        tab -> tab.form().addresses(),
                        tab -> tab.form().cautions())
                .containsExactly(
                        tuple("orders", "127.0.0.1:2379", readOnly),
                        tuple("", "http://127.0.0.1:12379", readOnly),
                        tuple("", "http://127.0.0.1:22379", Set.of(WriteCaution.PRODUCTION)));
        assertThat(folder.resolve("settings.json"))
                .content()
                .contains("\"open\":[{\"connection\":\"orders\",\"api\":\"v3\"},");
        assertThat(file.load().settings()).isEqualTo(settings);
    }

    @ParameterizedTest
    @CsvSource({"release-1.6.0/format-4, 4", "release-1.6.0, 5", "release-1.10.0, 6", "release-1.11.0, 7"})
    void loadsRecordedFormats4To7WithoutLosingFields(String recording, int version) throws Exception {
        RecordedFiles.copy(recording, folder);
        Path json = folder.resolve("settings.json");
        JsonObject recorded = JsonObject.parse(Files.readString(json));
        SettingsFile file = new SettingsFile(folder);

        file.save(file.load().settings());

        assertThat(recorded.number("version")).isEqualTo(version);
        assertThat(JsonObject.parse(Files.readString(json)).fields())
                .containsAllEntriesOf(recorded.with("version", 8).fields());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "format-1/all-fields",
                "format-2",
                "release-1.1.0",
                "release-1.2.0",
                "release-1.5.0",
                "release-1.6.0/format-4",
                "release-1.6.0"
            })
    void clusterIdIsAddedToRecordedSettings(String recording) throws Exception {
        RecordedFiles.copy(recording, folder);
        SettingsFile file = new SettingsFile(folder);
        Settings old = file.load().settings();
        ClusterPins pins = old.clusters()
                .pins()
                .with(old.clusters().connections().getFirst().origin(), Optional.of("c1"));
        Settings learned = with(old, old.clusters().with(pins));

        file.save(learned);

        assertThat(folder.resolve("settings.json")).content().contains("\"version\":8");
        assertThat(file.load().settings()).isEqualTo(learned);
    }

    @Test
    void recordedStartDirectoryKeepsItsImpliedSlash() throws Exception {
        RecordedFiles.copy("release-1.2.0", folder);
        String recorded = Files.readString(folder.resolve("settings.json"));
        String relative = recorded.replace("\"start\":\"/config", "\"start\":\"config//");

        assertThat(relative).isNotEqualTo(recorded);
        assertThat(SettingsJson.parse(relative)).isEqualTo(SettingsJson.parse(recorded));
    }

    @Test
    void readsBookmarkedAndWatchedKeysOfFormat2(@TempDir Path recorded) throws Exception {
        RecordedFiles.copy("format-2", recorded);
        assertThat(new SettingsFile(recorded)
                        .load()
                        .settings()
                        .clusters()
                        .marks()
                        .values())
                .containsExactly(
                        new KnownClusters.Marks(RecordedFiles.KEYS, RecordedFiles.KEYS_IN_SETTINGS.reversed()));
    }

    @Test
    void settingsRoundTrip() throws IOException {
        Settings settings = new Settings(
                new Settings.Preferences(Settings.Appearance.DARK, 150, Settings.Language.CHINESE, ':', true),
                Optional.of(new Settings.Bounds(10, 20, 900, 700, true)),
                new Settings.Dividers(0.3, 0.7, 0.6, COLUMNS, Settings.DetailsChoice.OPEN),
                Settings.Wrapping.OFF,
                false,
                RecentExports.NONE
                        .with(Path.of("/exports/app.yaml"), "/app/", "")
                        .with(Path.of("/exports/web.csv"), "", "/web/"),
                new KnownClusters(
                        List.of(ORDERS),
                        List.of(
                                new OpenCluster.Unsaved(ORDERS.named("")),
                                new OpenCluster.Saved("orders", Optional.of(ApiVersion.V2), "ada", "/app")),
                        List.of(new RecentCluster("http://a:1", "ada"), guest("http://b:1")),
                        Map.of(
                                "id",
                                new OpenTabs(
                                        List.of(TreePath.of("/a"), TreePath.of("/ä/\"b")),
                                        Optional.of(TreePath.of("/a")))),
                        new ProductionMarks(
                                List.of(new Address("https://prod:2379")),
                                List.of(new ProductionMarks.Seen(
                                        new Address("https://prod:2379"),
                                        "c1",
                                        List.of(new Address("https://m2:2379")))),
                                List.of(new ProductionMarks.Seen(new Address("http://twin:2379"), "c1", List.of()))),
                        Map.of(
                                "id",
                                new KnownClusters.Marks(
                                        List.of(TreePath.of("/marked"), TreePath.of("plain")),
                                        List.of(TreePath.of("/watched")))),
                        Map.of("http://a:1", ApiVersion.V2, "http://b:1", ApiVersion.V3),
                        Map.of(
                                "id",
                                new Browsing(
                                        List.of(TreePath.of("/open")),
                                        Map.of(TreePath.ROOT, List.of("a.b", "c")),
                                        Optional.of(TreePath.of("/open")))),
                        ClusterPins.NONE
                                .with(ORDERS.origin(), Optional.of("c1"))
                                .withMembers(
                                        ORDERS.origin(),
                                        Optional.of(new MemberAddresses(
                                                "c1",
                                                Map.of("b2", Endpoint.parse("https://[::1]:22379")),
                                                List.of(new Member(
                                                        "b2",
                                                        "second",
                                                        List.of(URI.create("https://b:2380")),
                                                        List.of(URI.create("unix://b:0")),
                                                        true)))))),
                "open:1");
        SettingsFile file = new SettingsFile(folder.resolve("new"));
        file.save(settings);
        assertThat(file.load()).isEqualTo(new SettingsFile.Loaded(settings, Optional.empty()));
    }

    @ParameterizedTest
    @ValueSource(doubles = {0, 0.5, 0.99})
    void movesTruncatedFileAsideAndReportsIt(double part) throws IOException {
        SettingsFile file = new SettingsFile(folder);
        file.save(with(Settings.defaults(), KnownClusters.none().withRecent(guest("a"))));
        Path path = folder.resolve("settings.json");
        String text = Files.readString(path);
        String left = text.substring(0, (int) (text.length() * part));
        Files.writeString(path, left);
        Path kept = folder.resolve("settings.json.damaged");
        assertThat(file.load()).isEqualTo(new SettingsFile.Loaded(Settings.defaults(), Optional.of(kept)));
        assertThat(kept).hasContent(left);
        file.save(Settings.defaults());
        assertThat(file.load().corruptFile()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"version\":9}", "{\"version\":9,\"appearance\":\"SEPIA\"}"})
    void settingsOfANewerFormatAreNeverOverwrittenOrRenamed(String text) throws IOException {
        SettingsFile file = new SettingsFile(folder);
        file.save(Settings.defaults());
        assertThat(file.newerFile()).isEmpty();
        Path path = Files.writeString(folder.resolve("settings.json"), text);
        assertThat(file.load()).isEqualTo(new SettingsFile.Loaded(Settings.defaults(), Optional.empty()));
        assertThat(file.newerFile()).contains(path);
        assertThatThrownBy(() -> file.save(Settings.defaults()))
                .hasMessageContaining(path + " was written by a newer version");
        assertThat(path).hasContent(text);
    }

    @Test
    void readsProductionAddressesEvenIfFileFormatIsNewer() throws IOException {
        Files.writeString(folder.resolve("settings.json"), "{\"version\":9,\"production\":[\"a\"]}");
        assertThat(new SettingsFile(folder)
                        .load()
                        .settings()
                        .clusters()
                        .production()
                        .addresses())
                .map(Address::text)
                .containsExactly("a");
    }

    @ParameterizedTest
    @EnumSource(FormText.class)
    void storesAndExportsEachTextOfAConnection(FormText field) throws Exception {
        ConnectForm form = ConnectForm.of("a:1", ':').with(FormText.SSH, "h").with(field, "text");
        List<Connection> connections = List.of(Connection.of(form).named("orders"));
        String exported = ConnectionsJson.render(connections);
        Settings settings = SettingsJson.parse(exported);
        SettingsFile file = new SettingsFile(folder);
        file.save(settings);

        assertThat(file.load().settings().clusters().connections()).isEqualTo(connections);
        assertThat(ConnectionsJson.parse(exported)).isEqualTo(connections);
    }

    @Test
    void acceptsByteOrderMark() throws IOException {
        Files.writeString(folder.resolve("settings.json"), "\uFEFF{\"recent\":[\"a\"]}\r\n");
        assertThat(new SettingsFile(folder).load().settings().clusters().recent())
                .containsExactly(guest("a"));
    }

    @Test
    void listsMostRecentAddressFirstWithoutDuplicates() {
        KnownClusters settings = KnownClusters.none()
                .withRecent(guest("a"))
                .withRecent(guest("b"))
                .withRecent(guest("a"));
        assertThat(settings.recent()).containsExactly(guest("a"), guest("b"));
        assertThat(settings.withRecent(guest("localhost:1"))
                        .withRecent(guest("127.0.0.1:1,b"))
                        .recent())
                .containsExactly(guest("127.0.0.1:1,b"), guest("a"));
    }

    @Test
    void addressStaysMarkedAsProductionAfterLeavingRecentList() {
        KnownClusters settings =
                KnownClusters.none().with(ProductionMarks.NONE.with(Address.ofTexts(List.of("https://a:1", "b"))));
        for (int number = 0; number < 20; number++) {
            settings = settings.withRecent(guest("http://other:" + number));
        }
        assertThat(Address.texts(settings.production().addresses())).containsExactly("https://a:1", "b");
    }

    @Test
    void keepsTabsOfMostRecentlyUsedClusters() {
        KnownClusters settings = KnownClusters.none();
        for (int number = 0; number <= KnownClusters.MAX_CLUSTERS; number++) {
            settings = settings.with("id" + number, tabs("/" + number));
        }
        assertThat(settings.tabs()).hasSize(KnownClusters.MAX_CLUSTERS).doesNotContainKey("id0");
        assertThat(settings.with("id1", tabs("/x")).tabs().keySet().iterator().next())
                .isEqualTo("id1");
        assertThat(settings.with("id1", OpenTabs.none()).tabs()).doesNotContainKey("id1");
    }

    @Test
    void limitsNumberAndLengthOfSavedTabs() {
        List<String> many =
                IntStream.range(0, OpenTabs.MAX_TABS + 1).mapToObj(n -> "/" + n).toList();
        assertThat(new OpenTabs(many.stream().map(TreePath::of).toList(), Optional.of(TreePath.of("/0"))).paths())
                .hasSize(OpenTabs.MAX_TABS);
        String tooLong = "/" + "x".repeat(OpenTabs.MAX_PATH_BYTES);
        assertThat(new OpenTabs(List.of(TreePath.of(tooLong)), Optional.of(TreePath.of(tooLong))))
                .isEqualTo(OpenTabs.none());
    }

    /** The file is from a version that did not save connections yet. */
    @Test
    void loadsOlderSettingsAndIgnoresUnknownFields() throws IOException {
        Files.writeString(folder.resolve("settings.json"), """
                {"version":1,"appearance":"DARK","wrapping":"OFF","treeDivider":0.25,"detailsDivider":0.75,\
                "toolsDivider":0.5,"members":"FOLDED","columns":{"NAME":210.5},"x":10.0,"y":-20.0,"width":900.0,\
                "height":700.0,"maximized":true,"recent":["http://a:2379","b"],"production":["http://p:2379"],\
                "tabs":[{"cluster":"cdf818194e3a8c32","shown":"/a","paths":["/a","/b"]}],"new":{"a":[1,{}]}}\
                """);
        assertThat(new SettingsFile(folder).load())
                .isEqualTo(new SettingsFile.Loaded(
                        new Settings(
                                new Settings.Preferences(
                                        Settings.Appearance.DARK, 100, Settings.Language.SYSTEM, '/', false),
                                Optional.of(new Settings.Bounds(10, -20, 900, 700, true)),
                                new Settings.Dividers(
                                        0.25,
                                        0.75,
                                        0.5,
                                        new ColumnWidths(Map.of(ColumnWidths.Column.NAME, 210.5)),
                                        Settings.DetailsChoice.NONE),
                                Settings.Wrapping.OFF,
                                true,
                                RecentExports.NONE,
                                new KnownClusters(
                                        List.of(),
                                        List.of(),
                                        List.of(guest("http://a:2379"), guest("b")),
                                        Map.of(
                                                "cdf818194e3a8c32",
                                                new OpenTabs(
                                                        List.of(TreePath.of("/a"), TreePath.of("/b")),
                                                        Optional.of(TreePath.of("/a")))),
                                        ProductionMarks.NONE.with(Address.ofTexts(List.of("http://p:2379"))),
                                        Map.of(),
                                        Map.of(),
                                        Map.of(),
                                        ClusterPins.NONE),
                                ""),
                        Optional.empty()));
    }

    @Test
    void passwordsAreNeverWritten() throws IOException {
        Connection secret = ORDERS.with(ConnectForm.of("http://a:1", '/')
                .with(FormText.USER, "root")
                .with(FormText.CERTIFICATE, "c")
                .with(FormText.KEY, "k")
                .withPasswords("s3cret", "s3cret"));
        KnownClusters known =
                KnownClusters.none().with(List.of(secret)).withOpen(List.of(new OpenCluster.Unsaved(secret)));
        new SettingsFile(folder).save(with(Settings.defaults(), known));
        assertThat(folder.resolve("settings.json")).content().doesNotContain("s3cret");
        assertThat(ConnectionsJson.render(List.of(secret))).doesNotContain("s3cret");
    }

    private static OpenTabs tabs(String path) {
        return new OpenTabs(List.of(TreePath.of(path)), Optional.of(TreePath.of(path)));
    }

    @Test
    void usesPlatformSettingsFolder() {
        Path home = Path.of("/home/u");
        assertThat(SettingsFile.userFolder(Map.of(), OperatingSystem.LINUX, home))
                .isEqualTo(home.resolve(".config/e3fx"));
        assertThat(SettingsFile.userFolder(Map.of("XDG_CONFIG_HOME", "/c"), OperatingSystem.LINUX, home))
                .isEqualTo(Path.of("/c/e3fx"));
        assertThat(SettingsFile.userFolder(Map.of(), OperatingSystem.MAC, home))
                .isEqualTo(home.resolve("Library/Application Support/e3fx"));
    }

    private static Settings with(Settings base, KnownClusters clusters) {
        return new Settings(
                base.preferences(),
                base.bounds(),
                base.dividers(),
                base.wrapping(),
                true,
                base.exports(),
                clusters,
                "");
    }

    private static RecentCluster guest(String addresses) {
        return new RecentCluster(addresses, "");
    }
}
