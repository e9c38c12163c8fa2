package io.e3fx.app.keys.search;

import io.e3fx.app.awkward.ReportedFailure;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyAccess;
import java.util.List;
import java.util.Optional;

/** Searches all keys, for tests in other packages. */
public record SearchDriver(List<Key> keys, boolean hasUnreadable) {

    public static SearchDriver inValues(KeyAccess store, String words) throws EtcdException, InterruptedException {
        return run(store, words, SearchInput.Lifetime.ANY);
    }

    public static SearchDriver expiringWithinAnHour(KeyAccess store) throws EtcdException, InterruptedException {
        return run(store, "", SearchInput.Lifetime.HOUR);
    }

    private static SearchDriver run(KeyAccess store, String words, SearchInput.Lifetime lifetime)
            throws EtcdException, InterruptedException {
        var choices = new SearchInput.Choices(lifetime, SearchInput.Size.ANY, SearchInput.Change.ANY);
        var input = new SearchInput(
                Key.ROOT, words, TimedPattern.Case.EXACT, TimedPattern.Kind.WORDS, Query.Place.VALUES, choices);
        Search search = new Search(input.query(Key.SLASH, 0), Key.ROOT, Optional.empty(), () -> {});
        var end = ReportedFailure.require(
                Search.End.Done.class, search.run(store, new NameCache(store, Key.ROOT, Key.SLASH, 0)));
        return new SearchDriver(search.hits().stream().map(Hit::key).toList(), end.deniedCount() > 0);
    }
}
