package io.e3fx.app.keys.tree;

import static io.e3fx.app.keys.tree.KeyNodes.directory;
import static io.e3fx.app.keys.tree.KeyNodes.key;
import static io.e3fx.app.keys.tree.KeyNodes.removal;
import static io.e3fx.app.keys.tree.KeyNodes.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Names;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class KeyTreeTest {

    private final KeyTree loaded = KeyTree.empty(Optional.of(V2Names.HIDDEN_PREFIX))
            .loaded(
                    TreePath.ROOT,
                    new KeyTree.Directory(10, of(key("/a", "1", 3), directory("/d", 4)), true),
                    List.of())
            .loaded(
                    TreePath.of("/d"),
                    new KeyTree.Directory(10, of(key("/d/x", "2", 5), directory("/d/e", 6)), true),
                    List.of())
            .loaded(TreePath.of("/d/e"), new KeyTree.Directory(10, of(key("/d/e/y", "3", 7)), true), List.of());

    @Test
    void addsNewKeyToLoadedDirectory() {
        KeyTree.Step step = loaded.apply(changes(set(key("/d/new", "v", 11))));
        assertThat(names(step.tree(), "/d")).containsExactly("e", "new", "x");
        assertThat(step.directories()).isEqualTo(Set.of(TreePath.of("/d")));
        assertThat(step.keys()).isEqualTo(Set.of(TreePath.of("/d/new")));
    }

    @Test
    void v2DirectoryKeepsItsModifiedIndexWhenItsTtlChanges() {
        TreePath path = TreePath.of("/d/e");
        Optional<Instant> end = Optional.of(Instant.EPOCH.plusSeconds(60));
        Event update = Event.put(
                new DirectoryNode(path, end, Optional.empty(), 11, 6),
                Optional.of(new DirectoryNode(path, Optional.empty(), Optional.empty(), 6, 6)));

        assertThat(loaded.apply(changes(update)).tree().entry(path))
                .get()
                .returns(6L, TreeEntry::modRevision)
                .returns(end, TreeEntry::expiration);
    }

    @Test
    void ignoresKeyInUnloadedDirectory() {
        KeyTree some = KeyTree.empty(Optional.of(V2Names.HIDDEN_PREFIX))
                .loaded(TreePath.ROOT, new KeyTree.Directory(10, of(directory("/d", 4)), true), List.of());
        KeyTree.Step step = some.apply(changes(set(key("/d/new", "v", 11))));
        assertThat(step.directories()).isEmpty();
        assertThat(names(step.tree(), "/")).containsExactly("d");
    }

    @Test
    void addsIntermediateDirectories() {
        KeyTree.Step step = loaded.apply(changes(set(key("/n/m/k", "v", 11))));
        assertThat(step.tree().entry(TreePath.of("/n"))).get().returns(true, TreeEntry::isDirectory);
        assertThat(step.tree().directory(TreePath.of("/n"))).isEmpty();
    }

    @Test
    void ignoresEventThatListingAlreadyReflects() {
        KeyTree.Step step = loaded.apply(changes(set(key("/a", "old", 9))));
        assertThat(step.tree().entry(TreePath.of("/a")).orElseThrow().valuePreview())
                .isEqualTo("1");
        assertThat(step.directories()).isEmpty();
    }

    @Test
    void replaysEventsOntoListingFromLaggingMember() {
        List<KeyTree.Change> later = changes(set(key("/d/x", "new", 11)), removal("delete", "/d/e", true, 12));

        KeyTree read = loaded.apply(later)
                .tree()
                .loaded(
                        TreePath.of("/d"),
                        new KeyTree.Directory(10, of(key("/d/x", "2", 5), directory("/d/e", 6)), true),
                        later);

        assertThat(names(read, "/d")).containsExactly("x");
        assertThat(read.entry(TreePath.of("/d/x")).orElseThrow().valuePreview()).isEqualTo("new");
    }

    @Test
    void removingDirectoryUnloadsDescendants() {
        KeyTree.Step step = loaded.apply(changes(removal("delete", "/d", true, 11)));
        assertThat(names(step.tree(), "/")).containsExactly("a");
        assertThat(step.tree().loadedDirectories()).isEqualTo(Set.of(TreePath.ROOT));
    }

    @Test
    void directoryExpiryRemovesChildren() {
        KeyTree.Step step = loaded.apply(changes(removal("expire", "/d/e", true, 11)));
        assertThat(names(step.tree(), "/d")).containsExactly("x");
        assertThat(step.tree().directory(TreePath.of("/d/e"))).isEmpty();
        assertThat(step.keys()).isEmpty();
    }

    @Test
    void keyExpiryRemovesOnlyThatKey() {
        assertThat(names(
                        loaded.apply(changes(removal("expire", "/d/x", false, 11)))
                                .tree(),
                        "/d"))
                .containsExactly("e");
    }

    @Test
    void directoryReplacesKey() {
        KeyTree.Step step = loaded.apply(changes(set(directory("/a", 11))));
        assertThat(step.tree().entry(TreePath.of("/a"))).get().returns(true, TreeEntry::isDirectory);
    }

    @Test
    void keyReplacesRemovedDirectory() {
        KeyTree tree = loaded.apply(changes(removal("delete", "/d", true, 11), set(key("/d", "v", 12))))
                .tree();
        assertThat(tree.entry(TreePath.of("/d"))).get().returns(false, TreeEntry::isDirectory);
        assertThat(tree.directory(TreePath.of("/d/e"))).isEmpty();
    }

    @Test
    void knownHiddenKeysSurviveReload() {
        KeyTree tree = loaded.reread(row(key("/_h", "v", 8)), 10, List.of())
                .tree()
                .loaded(
                        TreePath.ROOT,
                        new KeyTree.Directory(12, of(key("/a", "1", 3), directory("/d", 4)), true),
                        List.of());
        assertThat(names(tree, "/")).containsExactly("d", "_h", "a");
        assertThat(tree.hidden(TreePath.ROOT)).extracting(TreeEntry::key).containsExactly(TreePath.of("/_h"));
        assertThat(names(
                        tree.reread(Map.of(TreePath.of("/_h"), Optional.empty()), 12, List.of())
                                .tree(),
                        "/"))
                .containsExactly("d", "a");
    }

    @Test
    void rereadingKeyReplacesItsEntryAndOverridesOlderEvents() {
        KeyTree tree = loaded.reread(row(key("/d/x", "new", 12)), 12, List.of()).tree();
        assertThat(tree.entry(TreePath.of("/d/x")).orElseThrow().valuePreview()).isEqualTo("new");
        assertThat(tree.apply(changes(set(key("/d/x", "old", 11)))).keys()).isEmpty();
    }

    @Test
    void eventTakesPrecedenceOverOlderResponse() {
        List<KeyTree.Change> removal = changes(removal("delete", "/d/x", false, 12));
        KeyTree tree = loaded.apply(removal).tree();
        assertThat(names(tree.reread(row(key("/d/x", "2", 5)), 11, removal).tree(), "/d"))
                .containsExactly("e");

        List<KeyTree.Change> put = changes(set(key("/d/e/n", "2", 12)));
        KeyTree set = loaded.apply(put)
                .tree()
                .reread(Map.of(TreePath.of("/d/e"), Optional.empty()), 11, put)
                .tree();
        assertThat(names(set, "/d")).containsExactly("e", "x");
    }

    @Test
    void findsExpiredKeys() {
        KeyTree tree = loaded.apply(changes(set(KeyNodes.expiring("/d/t", "v", 11, Instant.ofEpochMilli(5000)))))
                .tree();
        assertThat(tree.expired(5000, 10)).isEmpty();
        assertThat(tree.expired(5001, 10)).extracting(TreeEntry::key).containsExactly(TreePath.of("/d/t"));
        assertThat(tree.expired(5001, 0)).isEmpty();
    }

    @Test
    void updatesLoadedHiddenDirectory() {
        KeyTree tree = loaded.loaded(
                        TreePath.of("/_h"), new KeyTree.Directory(10, of(key("/_h/k", "1", 8)), true), List.of())
                .apply(changes(set(key("/_h/k", "2", 11))))
                .tree();
        assertThat(tree.entry(TreePath.of("/_h/k")).orElseThrow().valuePreview())
                .isEqualTo("2");
    }

    @Test
    void unloadsDirectoriesMissingFromReload() {
        KeyTree tree =
                loaded.loaded(TreePath.ROOT, new KeyTree.Directory(2000, of(key("/a", "1", 3)), true), List.of());
        assertThat(tree.loadedDirectories()).isEqualTo(Set.of(TreePath.ROOT));
    }

    @Test
    void returnsPresentKeysSorted() {
        assertThat(loaded.present(List.of(
                        TreePath.of("/d/x"),
                        TreePath.of("/d/no"),
                        TreePath.of("/no/x"),
                        TreePath.of("/d/e/y"),
                        TreePath.of("/a"),
                        TreePath.ROOT,
                        TreePath.of("/d"),
                        TreePath.of("/b"))))
                .containsExactly(
                        TreePath.ROOT,
                        TreePath.of("/a"),
                        TreePath.of("/d"),
                        TreePath.of("/d/e/y"),
                        TreePath.of("/d/x"));
    }

    private static List<KeyTree.Change> changes(Event... events) {
        return Stream.of(events).map(Placement.V2::change).toList();
    }

    private static Map<TreePath, Optional<TreeEntry>> row(KeyNode node) {
        return Map.of(node.path(), Optional.of(TreeEntry.of(node)));
    }

    private static Children of(KeyNode... nodes) {
        return Children.of(Stream.of(nodes).map(TreeEntry::of).toList());
    }

    private static List<String> names(KeyTree tree, String directory) {
        List<String> names = new ArrayList<>();
        tree.directory(TreePath.of(directory))
                .orElseThrow()
                .children()
                .forEach(e -> names.add(e.key().name().text()));
        return names;
    }
}
