package io.e3fx.app.keys.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.V2Names;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class TreeLinesTest {

    private static final long SEED = 20261129;

    @Test
    void lineIndexesMatchTreeTraversal() {
        Random random = new Random(SEED);
        KeyTree tree = KeyTree.empty(Optional.of(V2Names.HIDDEN_PREFIX));
        ExpandedDirectories open = new ExpandedDirectories();
        open.expand(TreePath.ROOT);
        List<String> directories = new ArrayList<>(List.of("/"));
        for (int number = 0; number < directories.size() && number < 60; number++) {
            String directory = directories.get(number);
            List<TreeEntry> children = new ArrayList<>();
            int count = random.nextInt(4, 9);
            for (int child = 0; child < count; child++) {
                String path = TreePath.of(directory).child("c" + child).toString();
                boolean isDirectory = random.nextInt(3) > 0;
                children.add(
                        isDirectory
                                ? TreeEntry.directory(TreePath.of(path), 1)
                                : TreeEntry.of(KeyNodes.key(path, "v", 1)));
                if (isDirectory) {
                    directories.add(path);
                }
            }
            tree = tree.loaded(
                    TreePath.of(directory), new KeyTree.Directory(1, Children.of(children), true), List.of());
            if (random.nextInt(5) > 0) {
                open.expand(TreePath.of(directory));
            }
        }
        KeyTree loaded = tree;
        TreeLines lines = TreeLines.of(
                TreePath.ROOT, true, directory -> contents(loaded, directory.toString()), open::expandedChildren);
        List<String> expected = new ArrayList<>(List.of("/"));
        walk(tree, open, "/", expected);
        List<String> found = new ArrayList<>();
        for (int place = 0; place < lines.size(); place++) {
            found.add(KeyNodes.text(lines.get(place).id()));
            assertThat(lines.indexOf(lines.get(place).id())).isEqualTo(place);
        }
        assertThat(found).isEqualTo(expected).hasSizeGreaterThan(20);
        assertThat(lines.indexOf(KeyNodes.line("/nobody/knows"))).isNegative();
    }

    private static TreeLines.Contents contents(KeyTree tree, String directory) {
        return tree.directory(TreePath.of(directory))
                .map(loaded -> TreeLines.Contents.of(loaded.children()))
                .orElseGet(() -> TreeLines.Contents.of(new TreeRow.Loading(TreePath.of(directory), 0, 0)));
    }

    private static void walk(KeyTree tree, ExpandedDirectories open, String directory, List<String> into) {
        if (tree.directory(TreePath.of(directory)).isEmpty()) {
            into.add(directory + "//remark");
            return;
        }
        tree.directory(TreePath.of(directory)).get().children().forEach(child -> {
            into.add(child.key().toString());
            if (open.isExpanded(child.key())) {
                walk(tree, open, child.key().toString(), into);
            }
        });
    }
}
