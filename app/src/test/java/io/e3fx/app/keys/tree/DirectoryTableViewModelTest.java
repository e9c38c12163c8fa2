package io.e3fx.app.keys.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tree.DirectoryTableViewModel.Status;
import io.e3fx.app.keys.tree.TableOrder.Property;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.stream.IntStream;
import javafx.beans.property.SimpleObjectProperty;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DirectoryTableViewModelTest {
    private static final TreePath DIRECTORY = TreePath.of("/d");

    @AutoClose
    private final TestKit kit = new TestKit();

    private final TestCluster cluster = kit.cluster();
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final Background background = new Background(work::add, new FxMailbox(kit.clock(), Runnable::run));
    private final V3Client client = new V3Client(cluster.endpoints(), kit.options());
    private final KeyTreeViewModel tree = new KeyTreeViewModel(
            TreePath.ROOT, Optional.empty(), new LiveReads(client.keys(), background), Object::toString);
    private final DirectoryTableViewModel table =
            new DirectoryTableViewModel(tree, new SimpleObjectProperty<>(Browsing.NONE));

    @Test
    void sortsByEachColumn() {
        cluster.put("/d/k10", "{\"a\":{\"n\":9}}", cluster.grantLease(Duration.ofMinutes(9)));
        cluster.put("/d/k2", "{\"a\":{\"n\":-1.5e1}}", cluster.grantLease(Duration.ofMinutes(30)));
        cluster.put("/d/k02x", "{\"a\":{\"n\":\"text\"}}", cluster.grantLease(Duration.ofMinutes(2)));
        cluster.put("/d/k1", "plain");
        cluster.put("/d/z/below", "{\"a\":{\"n\":0}}");
        open();
        table.toggleField("a.n");
        assertThat(sortedBy(Property.NAME)).containsExactly("z", "k1", "k2", "k02x", "k10");
        assertThat(sortedBy(Property.NAME)).containsExactly("z", "k10", "k02x", "k2", "k1");
        assertThat(sortedBy(Property.NAME)).as("etcd's order").containsExactly("z", "k02x", "k1", "k10", "k2");
        assertThat(sortedBy(Property.SIZE)).containsExactly("z", "k1", "k10", "k2", "k02x");
        assertThat(sortedBy(Property.MODIFIED)).containsExactly("z", "k10", "k2", "k02x", "k1");
        assertThat(sortedBy(Property.TTL)).containsExactly("z", "k02x", "k10", "k2", "k1");
        assertThat(sortedBy(new TableOrder.Field("a.n"))).containsExactly("z", "k2", "k10", "k02x", "k1");
        assertThat(sortedBy(new TableOrder.Field("a.n"))).containsExactly("z", "k02x", "k10", "k2", "k1");
    }

    @Test
    void offersAndSortsBySettingsOfAllFormatsInRowsThatAreNotVisible() {
        cluster.put("/d/a.yaml", "server:\n  port: 900\n");
        cluster.put("/d/b.properties", "server.port=80\nonly.here=1\n");
        cluster.put("/d/c.toml", "[server]\nport = 10000\n");
        cluster.put("/d/d.ini", "[server]\nport = 7\n");
        cluster.put("/d/e.env", "PORT=1\n");
        cluster.put("/d/f", "{\"nodes\":{\"10.0.0.1:80\":1},\"list\":[1]}");
        cluster.put("/d/g", "plain");
        cluster.put("/d/z/below", "{\"deeper\":1}");
        open();
        List<ColumnOffer> offers = new ArrayList<>();

        var _ = table.offerFields(offers::add, _ -> {});
        names();

        List<String> paths = List.of("server.port", "only.here", "PORT", "nodes[\"10.0.0.1:80\"]", "list");
        assertThat(offers).containsExactly(ColumnOffer.NONE, new ColumnOffer(paths, 7, true));
        paths.forEach(table::toggleField);
        assertThat(sortedBy(new TableOrder.Field("server.port")))
                .startsWith("z", "d.ini", "b.properties", "a.yaml", "c.toml");
        assertThat(table.cells(table.listed().get(6))).containsExactly("", "", "", "1", "[1]");
    }

    @Test
    void cellOfAListHasNeitherCommentsNorOtherSettings() {
        cluster.put("/d/a.yaml", "s:\n  - a # old\n  - b\n");
        cluster.put("/d/b.toml", "[[s]]\nn = 1\n[other]\nx = 1\n[[s]]\nn = 2\n");
        open();
        table.toggleField("s");
        sortedBy(new TableOrder.Field("s"));

        assertThat(table.cells(table.listed().get(0))).containsExactly("[\"a\", \"b\"]");
        assertThat(table.cells(table.listed().get(1))).containsExactly("[{\"n\": 1}, {\"n\": 2}]");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /a.yaml | ''                       | true
            /a      | { "id": 1}               | true
            /a      | server: port: 80         | true
            /a      | '# note a.b=1 c = 2'     | true
            /a      | [db] host = a            | true
            /a      | Deployment (apps/v1)     | true
            /a      | 10.0.0.1:80              | false
            /a      | http://a/?b=1&c=2        | false
            /a      | YWJj==                   | false
            /a      | Note: ask the team first | false
            """)
    void guessesFromThePreviewWhetherARowHasSettings(String key, String preview, boolean hasSettings) {
        TreeEntry row = TreeEntry.directory(TreePath.of(key), 1).with(preview, 0, Optional.empty());

        assertThat(RowSettings.seemsToHaveAny(row)).isEqualTo(hasSettings);
    }

    @Test
    void decodedUrlsAreNotShortenedInsideTheirAddress() {
        cluster.put("/d/dubbo%3A%2F%2F10.0.0.1%2Fa", "");
        cluster.put("/d/dubbo%3A%2F%2F10.0.0.2%2Fa", "");
        open();

        assertThat(table.name(table.rows().get(0))).isEqualTo("dubbo://10.0.0.1/a");
        assertThat(table.sharedPrefix(table.rows().get(0))).isEqualTo("dubbo://".length());
    }

    @Test
    void eachDirectoryKeepsItsOwnOrder() {
        cluster.put("/d/a", "long");
        cluster.put("/d/b", "");
        open();
        table.cycleOrder(Property.SIZE);

        table.show(TreePath.ROOT);
        assertThat(table.order()).isEmpty();
        table.cycleOrder(Property.NAME);
        table.show(DIRECTORY);

        assertThat(names()).containsExactly("b", "a");
    }

    @Test
    void sortsAtTheRowLimitAndSaysWhyNotAboveIt() {
        List<Event> events = IntStream.range(0, DirectoryTableViewModel.MAX_SORTED_ROWS + 1)
                .mapToObj(n -> Event.create(KeyNodes.key("/d/" + n, "", 100 + n)))
                .toList();
        cluster.put("/d/0", "");
        open();
        tree.live()
                .accept(events.subList(1, events.size() - 1).stream()
                        .<WatchUpdate>map(WatchUpdate.Changed::new)
                        .toList());
        assertThat(sortedBy(Property.NAME)).startsWith("0", "1", "2");
        tree.live().accept(List.of(new WatchUpdate.Changed(events.getLast())));
        assertThat(names()).startsWith("0", "1", "10");
        assertThat(table.status()).isEqualTo(Status.TOO_MANY_ROWS);
    }

    @Test
    void doesNotSortValuesBeyondTheByteLimit() {
        String large = "x".repeat(1 << 20);
        for (int n = 0; n <= DirectoryTableViewModel.MAX_VALUE_BYTES >> 20; n++) {
            cluster.put("/d/" + n, large);
        }
        open();
        assertThat(sortedBy(Property.SIZE)).startsWith("0", "1", "10");
        assertThat(table.status()).isEqualTo(Status.TOO_MANY_BYTES);
    }

    @Test
    void copiesFieldsAsTextAndMasksSecrets() {
        cluster.put("/d/a", "{\"data\":{\"p\":\"=1+1\"},\"id\":1152921504606846976}");
        cluster.put(
                "/d/b",
                "{\"apiVersion\":\"v1\",\"kind\":\"Secret\",\"metadata\":{\"uid\":\"1\"},\"data\":{\"p\":\"c2VjcmV0\"},\"id\":\"a\\tb\"}");
        open();
        table.toggleField("data.p");
        table.toggleField("id");
        tree.select(Optional.of(DIRECTORY));
        tree.selection().selectAllRows(table.rows());
        List<Optional<String>> copied = new ArrayList<>();
        var _ = table.copySelected(copied::add, _ -> {});
        names();
        assertThat(copied)
                .singleElement()
                .extracting(Optional::orElseThrow)
                .isEqualTo("/d/a\t'=1+1\t'1152921504606846976\t46\t\t2\n/d/b\t***\t***\t94\t\t3\n");
    }

    private void open() {
        tree.open(TreePath.ROOT);
        tree.open(DIRECTORY);
        table.show(DIRECTORY);
        names();
    }

    private List<String> sortedBy(TableOrder.By by) {
        table.cycleOrder(by);
        return names();
    }

    private List<String> names() {
        do {
            while (!work.isEmpty()) {
                work.remove().run();
            }
            table.update(true);
        } while (!work.isEmpty());
        return IntStream.range(0, table.rows().size())
                .mapToObj(row -> table.rows().get(row).name())
                .toList();
    }
}
