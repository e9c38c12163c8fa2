package io.e3fx.app.shell.settings;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.Connections;
import io.e3fx.app.connect.ConnectionsJson;
import io.e3fx.app.connect.RecentCluster;
import io.e3fx.app.keys.browser.ColumnWidths;
import io.e3fx.app.keys.tabs.OpenTabs;
import io.e3fx.app.keys.tree.Browsing;
import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.Format1;
import io.e3fx.app.shell.settings.KnownClusters.Marks;
import io.e3fx.app.ui.RecentExports;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts settings to and from JSON. Missing fields get their defaults, and unknown fields are ignored. Pure. */
final class SettingsJson {

    private static final int VERSION = 8;

    private SettingsJson() {}

    static boolean isNewer(String text) throws IOException {
        return number(JsonObject.parse(text), "version").orElse(0.0) > VERSION;
    }

    static String render(Settings settings) {
        Settings.Dividers dividers = settings.dividers();
        KnownClusters clusters = settings.clusters();
        ClusterPins pins = clusters.pinsInUse();
        JsonObject columns = JsonObject.EMPTY;
        for (Map.Entry<ColumnWidths.Column, Double> width :
                dividers.columns().widths().entrySet()) {
            columns = columns.with(width.getKey().name(), width.getValue());
        }
        List<JsonObject> tabs = new ArrayList<>();
        clusters.tabs().forEach((clusterId, open) -> tabs.add(json(clusterId, open)));
        List<JsonObject> marks = new ArrayList<>();
        clusters.marks()
                .forEach((clusterId, marked) -> marks.add(JsonObject.EMPTY
                        .with("cluster", clusterId)
                        .with("keys", keys(marked.bookmarks()))
                        .with("watchedKeys", keys(marked.watched()))));
        JsonObject json = JsonObject.EMPTY
                .with("version", VERSION)
                .with("appearance", settings.preferences().appearance().name())
                .with("zoomPercent", settings.preferences().zoomPercent())
                .with("language", settings.preferences().language().name())
                .with("separator", String.valueOf(settings.preferences().separator()))
                .with("keepClustersRunning", settings.preferences().keepsClustersRunning())
                .with("wrapping", settings.wrapping().name())
                .with("jsonAsStored", !settings.formatsJson())
                .with("treeDivider", dividers.tree())
                .with("detailsDivider", dividers.details())
                .with("detailsHidden", dividers.detailsChoice() == Settings.DetailsChoice.CLOSED)
                .with("detailsOpened", dividers.detailsChoice() == Settings.DetailsChoice.OPEN)
                .with("toolsDivider", dividers.tools())
                .with("columns", columns)
                .with(
                        "recent",
                        clusters.recent().stream().map(RecentCluster::addresses).toList())
                .with("recentUsers", recentUsers(clusters.recent()))
                .with("production", Address.texts(clusters.production().addresses()))
                .with("productionClusters", seenJson(clusters.production().seen()))
                .with("notProduction", seenJson(clusters.production().declined()))
                .with("leftOnV2", clusters.lastUsedWith(ApiVersion.V2))
                .with("leftOnV3", clusters.lastUsedWith(ApiVersion.V3))
                .with("tabs", tabs)
                .with(
                        "exports",
                        settings.exports().files().stream()
                                .map(each -> JsonObject.EMPTY
                                        .with("file", each.file())
                                        .with("prefix", each.prefix())
                                        .with("directory", each.directory()))
                                .toList())
                .with("bookmarks", marks)
                .with(
                        "browsing",
                        clusters.browsing().entrySet().stream()
                                .map(each -> json(each.getKey(), each.getValue()))
                                .toList())
                .with("connections", json(clusters.connections()))
                .with("clusterIds", PinsJson.ids(pins))
                .with("memberAddresses", PinsJson.members(pins))
                .with("selectedTab", settings.selectedTab())
                .with("open", clusters.open().stream().map(SettingsJson::json).toList());
        // Omit the bounds of a window that was never shown, because its position is NaN.
        return settings.bounds()
                .filter(at -> Double.isFinite(at.x() + at.y()))
                .map(at -> json.with("x", at.x())
                        .with("y", at.y())
                        .with("width", at.width())
                        .with("height", at.height())
                        .with("maximized", at.isMaximized()))
                .orElse(json)
                .toString();
    }

    private static JsonObject recentUsers(List<RecentCluster> recent) {
        JsonObject users = JsonObject.EMPTY;
        for (RecentCluster cluster : recent) {
            if (!cluster.user().isEmpty()) {
                users = users.with(cluster.addresses(), cluster.user());
            }
        }
        return users;
    }

    private static List<RecentCluster> recent(JsonObject json) {
        JsonObject users = json.object("recentUsers");
        return json.texts("recent").stream()
                .map(addresses -> new RecentCluster(addresses, users.text(addresses)))
                .toList();
    }

    private static List<JsonObject> json(List<Connection> connections) {
        return connections.stream().map(ConnectionsJson::json).toList();
    }

    private static JsonObject json(OpenCluster tab) {
        return switch (tab) {
            case OpenCluster.Unsaved(Connection own) -> ConnectionsJson.json(own);
            case OpenCluster.Saved(String name, Optional<ApiVersion> api, String user, String start) -> {
                JsonObject json = JsonObject.EMPTY
                        .with("connection", name)
                        .with("api", api)
                        .withoutNulls();
                yield user.isEmpty() ? json : json.with("user", user).with("start", start);
            }
        };
    }

    private static List<OpenCluster> open(JsonObject json) {
        List<Connection> saved = connections(json, "connections");
        if (number(json, "version").orElse(0.0) < 5) {
            return Connections.oneTabPerCluster(connections(json, "open")).stream()
                    .map(tab -> OpenCluster.link(tab, saved))
                    .toList();
        }
        return json.objects("open").stream().map(tab -> openCluster(tab, saved)).toList();
    }

    private static OpenCluster openCluster(JsonObject json, List<Connection> saved) {
        Connection own = ConnectionsJson.connection(json);
        String name = json.text("connection");
        return name.isEmpty()
                ? OpenCluster.link(own, saved)
                : new OpenCluster.Saved(name, own.api(), own.form().user(), json.text("start"));
    }

    private static List<JsonObject> seenJson(List<ProductionMarks.Seen> clusters) {
        return clusters.stream()
                .map(seen -> JsonObject.EMPTY
                        .with("address", seen.address().text())
                        .with("cluster", seen.clusterId())
                        .with("members", Address.texts(seen.members())))
                .toList();
    }

    private static List<ProductionMarks.Seen> seen(JsonObject json, String name) {
        return json.objects(name).stream()
                .map(each -> new ProductionMarks.Seen(
                        new Address(each.text("address")),
                        each.text("cluster"),
                        Address.ofTexts(each.texts("members"))))
                .toList();
    }

    private static JsonObject json(String clusterId, OpenTabs open) {
        return JsonObject.EMPTY
                .with("cluster", clusterId)
                .with("keys", keys(open.paths()))
                .with("shownKey", open.shown().map(SettingsJson::json))
                .withoutNulls();
    }

    private static JsonObject json(String clusterId, Browsing browsing) {
        List<JsonObject> columns = new ArrayList<>();
        browsing.fields()
                .forEach((directory, fields) -> columns.add(json(directory).with("fields", fields)));
        return JsonObject.EMPTY
                .with("cluster", clusterId)
                .with("expanded", keys(browsing.expanded()))
                .with("columns", columns)
                .with("only", browsing.only().map(SettingsJson::json))
                .withoutNulls();
    }

    private static Map<String, Browsing> browsing(JsonObject json) {
        Map<String, Browsing> all = new LinkedHashMap<>();
        for (JsonObject each : json.objects("browsing")) {
            Map<TreePath, List<String>> fields = new LinkedHashMap<>();
            each.objects("columns").forEach(columns -> fields.put(key(columns), columns.texts("fields")));
            all.put(
                    each.text("cluster"),
                    new Browsing(
                            each.objects("expanded").stream()
                                    .map(SettingsJson::key)
                                    .toList(),
                            fields,
                            each.fields().containsKey("only")
                                    ? Optional.of(key(each.object("only")))
                                    : Optional.empty()));
        }
        return all;
    }

    private static List<JsonObject> keys(List<TreePath> keys) {
        return keys.stream().map(SettingsJson::json).toList();
    }

    private static JsonObject json(TreePath key) {
        return JsonObject.EMPTY
                .with("key", key.bytes())
                .with("separator", key.separator())
                .with("own", key.isOwnKey());
    }

    /** Reads keys from both the format 2 field and the older format 1 field. */
    private static List<TreePath> keys(JsonObject json, String name, String format1Name) {
        return Stream.concat(
                        json.objects(name).stream().map(SettingsJson::key),
                        json.texts(format1Name).stream()
                                .filter(path -> path.startsWith("/"))
                                .map(Format1::key))
                .toList();
    }

    private static TreePath key(JsonObject json) {
        char separator = text(json, "separator").orElse("/").charAt(0);
        return new TreePath(Bytes.parse(json.text("key")), separator, json.isTrue("own"));
    }

    private static Optional<TreePath> shownKey(JsonObject json) {
        return json.fields().containsKey("shownKey")
                ? Optional.of(key(json.object("shownKey")))
                : text(json, "shown").map(Format1::key);
    }

    /**
     * Parses the output of {@link #render}, in the current or an earlier format.
     *
     * @throws IOException if the text is not valid JSON
     * @throws IllegalArgumentException if an enum value is unknown
     */
    static Settings parse(String text) throws IOException {
        JsonObject json = JsonObject.parse(text);
        Settings defaults = Settings.defaults();
        return new Settings(
                preferences(json, defaults.preferences()),
                bounds(json),
                dividers(json, defaults.dividers()),
                text(json, "wrapping").map(Settings.Wrapping::valueOf).orElse(defaults.wrapping()),
                !json.isTrue("jsonAsStored"),
                new RecentExports(json.objects("exports").stream()
                        .map(each -> new RecentExports.Exported(
                                each.text("file"), each.text("prefix"), each.text("directory")))
                        .toList()),
                new KnownClusters(
                        connections(json, "connections"),
                        open(json),
                        recent(json),
                        tabs(json),
                        new ProductionMarks(
                                Address.ofTexts(json.texts("production")),
                                seen(json, "productionClusters"),
                                seen(json, "notProduction")),
                        marks(json),
                        keyspaces(json),
                        browsing(json),
                        PinsJson.parse(json.objects("clusterIds"), json.objects("memberAddresses"))),
                json.text("selectedTab"));
    }

    private static List<Connection> connections(JsonObject json, String name) {
        return json.objects(name).stream().map(ConnectionsJson::connection).toList();
    }

    private static Settings.Preferences preferences(JsonObject json, Settings.Preferences defaults) {
        return new Settings.Preferences(
                text(json, "appearance").map(Settings.Appearance::valueOf).orElse(defaults.appearance()),
                number(json, "zoomPercent")
                        .map(Double::intValue)
                        .filter(Theme.ZOOMS::contains)
                        .orElse(defaults.zoomPercent()),
                text(json, "language").map(Settings.Language::valueOf).orElse(defaults.language()),
                text(json, "separator")
                        .filter(text -> text.length() == 1 && TreePath.SEPARATORS.contains(text))
                        .map(text -> text.charAt(0))
                        .orElse(defaults.separator()),
                json.isTrue("keepClustersRunning"));
    }

    private static Settings.Dividers dividers(JsonObject json, Settings.Dividers defaults) {
        return new Settings.Dividers(
                number(json, "treeDivider").orElse(defaults.tree()),
                number(json, "detailsDivider").orElse(defaults.details()),
                number(json, "toolsDivider").orElse(defaults.tools()),
                json.fields().containsKey("columns") ? columns(json.object("columns")) : defaults.columns(),
                detailsChoice(json));
    }

    private static Settings.DetailsChoice detailsChoice(JsonObject json) {
        if (json.isTrue("detailsHidden")) {
            return Settings.DetailsChoice.CLOSED;
        }
        return json.isTrue("detailsOpened") ? Settings.DetailsChoice.OPEN : Settings.DetailsChoice.NONE;
    }

    private static ColumnWidths columns(JsonObject json) {
        EnumMap<ColumnWidths.Column, Double> widths = new EnumMap<>(ColumnWidths.Column.class);
        for (ColumnWidths.Column column : ColumnWidths.Column.values()) {
            number(json, column.name()).ifPresent(width -> widths.put(column, width));
        }
        return new ColumnWidths(widths);
    }

    private static Optional<Settings.Bounds> bounds(JsonObject json) {
        List<Double> numbers = Stream.of("x", "y", "width", "height")
                .flatMap(name -> number(json, name).stream())
                .toList();
        return numbers.size() == 4
                ? Optional.of(new Settings.Bounds(
                        numbers.get(0), numbers.get(1), numbers.get(2), numbers.get(3), json.isTrue("maximized")))
                : Optional.empty();
    }

    private static Map<String, OpenTabs> tabs(JsonObject json) {
        Map<String, OpenTabs> tabs = new LinkedHashMap<>();
        for (JsonObject each : json.objects("tabs")) {
            text(each, "cluster")
                    .filter(_ -> tabs.size() < KnownClusters.MAX_CLUSTERS)
                    .ifPresent(id -> tabs.put(id, new OpenTabs(keys(each, "keys", "paths"), shownKey(each))));
        }
        return tabs;
    }

    private static Map<String, Marks> marks(JsonObject json) {
        Map<String, Marks> marks = new LinkedHashMap<>();
        for (JsonObject each : json.objects("bookmarks")) {
            text(each, "cluster")
                    .ifPresent(id -> marks.put(
                            id, new Marks(keys(each, "keys", "paths"), keys(each, "watchedKeys", "watched"))));
        }
        return marks;
    }

    private static Optional<String> text(JsonObject json, String name) {
        return Optional.of(json.text(name)).filter(text -> !text.isEmpty());
    }

    private static Optional<Double> number(JsonObject json, String name) {
        return json.fields().get(name) instanceof Number number ? Optional.of(number.doubleValue()) : Optional.empty();
    }

    private static Map<String, ApiVersion> keyspaces(JsonObject json) {
        Map<String, ApiVersion> keyspaces = new LinkedHashMap<>();
        json.texts("leftOnV2").forEach(id -> keyspaces.put(id, ApiVersion.V2));
        json.texts("leftOnV3").forEach(id -> keyspaces.put(id, ApiVersion.V3));
        return keyspaces;
    }
}
