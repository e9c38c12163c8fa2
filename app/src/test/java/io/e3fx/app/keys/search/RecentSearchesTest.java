package io.e3fx.app.keys.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.client.tree.TreePath;
import org.junit.jupiter.api.Test;

class RecentSearchesTest {
    private final RecentSearches recent = new RecentSearches();

    @Test
    void keepsTheNewestSearchesOnceEach() {
        for (int i = 0; i <= RecentSearches.MAX_SEARCHES; i++) {
            recent.add(search("s" + i));
        }
        recent.add(search("s5"));
        assertThat(recent.list())
                .hasSize(RecentSearches.MAX_SEARCHES)
                .startsWith(search("s5"), search("s10"))
                .endsWith(search("s1"))
                .doesNotHaveDuplicates();
    }

    @Test
    void onlyAContinuationReplacesATentativeSearch() {
        recent.addTentative(search("db"));
        recent.addTentative(search("db1"));
        recent.add(search("web"));
        recent.add(search("web2"));
        assertThat(recent.list()).containsExactly(search("web2"), search("web"), search("db1"));
    }

    @Test
    void keepsAValueSearchThatReturnsToNames() {
        RecentSearches.Entry inValues = search("db", Query.Place.NAMES_AND_VALUES);
        recent.addTentative(inValues);
        recent.addTentative(search("db"));
        assertThat(recent.list()).containsExactly(search("db"), inValues);
    }

    private static RecentSearches.Entry search(String text) {
        return search(text, Query.Place.NAMES);
    }

    private static RecentSearches.Entry search(String text, Query.Place place) {
        var input = new SearchInput(
                TreePath.ROOT,
                text,
                TimedPattern.Case.IGNORED,
                TimedPattern.Kind.WORDS,
                place,
                SearchInput.Choices.ANY);
        return new RecentSearches.Entry(input, Hit.Order.KEY);
    }
}
