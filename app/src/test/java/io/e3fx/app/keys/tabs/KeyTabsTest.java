package io.e3fx.app.keys.tabs;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.tabs.KeyTabs.Tab;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class KeyTabsTest {

    private Set<TreePath> drafts = Set.of();
    private final KeyTabsViewModel model = new KeyTabsViewModel(() -> drafts);

    @Test
    void reusesPreviewTab() {
        model.show(TreePath.of("/a"));
        model.show(TreePath.of("/b"));
        assertThat(tabs()).isEqualTo(List.of("/b*"));
        assertThat(shown()).contains("/b");
    }

    @Test
    void opensPreviewBesidePinnedTab() {
        model.open(TreePath.of("/a"));
        model.open(TreePath.of("/b"));
        model.show(TreePath.of("/a"));
        model.show(TreePath.of("/c"));
        assertThat(tabs()).isEqualTo(List.of("/a", "/c*", "/b"));
    }

    @Test
    void persistsMostRecentlyShownPinnedTabs() {
        IntStream.range(0, OpenTabs.MAX_TABS + 1).forEach(n -> model.open(TreePath.of("/" + n)));
        model.show(TreePath.of("/0"));
        OpenTabs staying = model.tabsProperty().get().pinnedTabs();
        assertThat(staying.paths())
                .hasSize(OpenTabs.MAX_TABS)
                .contains(TreePath.of("/0"))
                .doesNotContain(TreePath.of("/1"));
        assertThat(staying.shown()).contains(TreePath.of("/0"));
    }

    @Test
    void restoresTabsOnlyUpToLimit() {
        IntStream.range(0, KeyTabs.MAX_TABS - 1).forEach(n -> model.open(TreePath.of("/" + n)));
        model.reopen(
                new OpenTabs(List.of(TreePath.of("/x"), TreePath.of("/y")), Optional.of(TreePath.of("/y"))),
                TreePath.ROOT);
        assertThat(model.paths()).hasSize(KeyTabs.MAX_TABS).startsWith(TreePath.of("/x"), TreePath.of("/0"));
        assertThat(shown()).contains("/" + (KeyTabs.MAX_TABS - 2));
    }

    @Test
    void opensOneTabPerKey() {
        model.open(TreePath.of("/a"));
        model.show(TreePath.of("/b"));
        model.show(TreePath.of("/a"));
        model.open(TreePath.of("/a"));
        assertThat(tabs()).isEqualTo(List.of("/a", "/b*"));
        assertThat(shown()).contains("/a");
    }

    @Test
    void pinsTabOfKeyWithDraft() {
        drafts = Set.of(TreePath.of("/a"));
        model.show(TreePath.of("/a"));
        model.show(TreePath.of("/b"));
        assertThat(tabs()).isEqualTo(List.of("/a", "/b*"));
    }

    @Test
    void closingActiveTabShowsPreviouslyActiveTab() {
        List.of("/a", "/b", "/c", "/a", "/c").forEach(path -> model.open(TreePath.of(path)));
        model.close(TreePath.of("/c")::equals);
        assertThat(shown()).contains("/a");
        model.close(TreePath.of("/b")::equals);
        assertThat(shown()).as("another one was closed").contains("/a");
        model.close(TreePath.of("/a")::equals);
        assertThat(shown()).isEmpty();
    }

    @Test
    void closesOtherTabsAndAllTabs() {
        List.of("/a", "/b", "/c").forEach(path -> model.open(TreePath.of(path)));
        model.close(path -> !path.equals(TreePath.of("/b")));
        assertThat(tabs()).isEqualTo(List.of("/b"));
        assertThat(shown()).contains("/b");
        model.close(_ -> true);
        assertThat(tabs()).isEmpty();
    }

    @Test
    void nextAndPreviousWrapAround() {
        List.of("/a", "/b", "/c").forEach(path -> model.open(TreePath.of(path)));
        model.next();
        assertThat(shown()).contains("/a");
        model.previous();
        model.previous();
        assertThat(shown()).contains("/b");
        new KeyTabsViewModel(Set::of).next();
    }

    @Test
    void evictsLeastRecentlyShownTabWithoutDraft() {
        drafts = Set.of(TreePath.of("/0"));
        IntStream.range(0, KeyTabs.MAX_TABS).forEach(number -> model.open(TreePath.of("/" + number)));
        model.show(TreePath.of("/1"));
        assertThat(model.paths()).hasSize(KeyTabs.MAX_TABS);
        model.open(TreePath.of("/one more"));
        assertThat(model.paths())
                .hasSize(KeyTabs.MAX_TABS)
                .contains(TreePath.of("/0"), TreePath.of("/1"), TreePath.of("/one more"))
                .doesNotContain(TreePath.of("/2"));
    }

    @Test
    void evictsOldestTabIfAllHaveDrafts() {
        drafts = IntStream.range(0, KeyTabs.MAX_TABS)
                .mapToObj(number -> "/" + number)
                .map(TreePath::of)
                .collect(Collectors.toSet());
        IntStream.range(0, KeyTabs.MAX_TABS).forEach(number -> model.open(TreePath.of("/" + number)));
        model.show(TreePath.of("/one more"));
        assertThat(model.paths())
                .hasSize(KeyTabs.MAX_TABS)
                .contains(TreePath.of("/one more"))
                .doesNotContain(TreePath.of("/0"));
    }

    @Test
    void titlesUseShortestUniquePathSuffix() {
        List.of("/", "/a/x/name", "/b/x/name", "/b/y", "/name", "/b").forEach(path -> model.open(TreePath.of(path)));
        assertThat(model.tabsProperty().get().titles().entrySet().stream()
                        .collect(Collectors.toMap(title -> title.getKey().toString(), Map.Entry::getValue)))
                .isEqualTo(Map.of(
                        "/", "/",
                        "/a/x/name", "a/x/name",
                        "/b/x/name", "b/x/name",
                        "/b/y", "y",
                        "/name", "/name",
                        "/b", "b"));
    }

    private List<String> tabs() {
        return model.tabsProperty().get().tabs().stream()
                .map((Tab tab) -> tab.path() + (tab.isPinned() ? "" : "*"))
                .toList();
    }

    private Optional<String> shown() {
        return model.tabsProperty().get().shown().map(TreePath::toString);
    }
}
