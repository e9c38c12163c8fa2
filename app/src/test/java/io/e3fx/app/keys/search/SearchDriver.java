package io.e3fx.app.keys.search;

import io.e3fx.app.awkward.ReportedFailure;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;

/** Searches all keys, for tests in other packages. */
public record SearchDriver(List<TreePath> keys, boolean hasUnreadable) {

    public static SearchDriver inValues(KeyAccess store, String words) throws EtcdException, InterruptedException {
        return run(store, words, Query.Place.VALUES, SearchInput.Lifetime.ANY);
    }

    public static SearchDriver inNames(KeyAccess store, String words) throws EtcdException, InterruptedException {
        return run(store, words, Query.Place.NAMES, SearchInput.Lifetime.ANY);
    }

    public static SearchDriver expiringWithinAnHour(KeyAccess store) throws EtcdException, InterruptedException {
        return run(store, "", Query.Place.VALUES, SearchInput.Lifetime.HOUR);
    }

    private static SearchDriver run(KeyAccess store, String words, Query.Place place, SearchInput.Lifetime lifetime)
            throws EtcdException, InterruptedException {
        var choices = new SearchInput.Choices(lifetime, SearchInput.Size.ANY, SearchInput.Change.ANY, false);
        var input =
                new SearchInput(TreePath.ROOT, words, TimedPattern.Case.EXACT, TimedPattern.Kind.WORDS, place, choices);
        Search search = new Search(input.query(TreePath.SLASH, 0), TreePath.ROOT, Optional.empty(), () -> {});
        var end = ReportedFailure.require(
                Search.End.Done.class, search.run(store, new NameCache(store, search.range(), 0)));
        return new SearchDriver(search.hits().stream().map(Hit::key).toList(), end.deniedCount() > 0);
    }
}
