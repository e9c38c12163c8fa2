package io.e3fx.app.search;

import io.e3fx.app.awkward.ReportedFailure;
import io.e3fx.app.session.KeyScan;
import io.e3fx.app.text.TimedPattern;
import io.e3fx.launcher.client.Key;
import java.util.ArrayList;
import java.util.List;

/** Searches all keys, for tests in other packages. */
public record SearchDriver(List<Key> keys, boolean hasUnreadable) {

    public static SearchDriver inValues(KeyScan scan, String words) throws InterruptedException {
        return run(scan, words, SearchInput.Lifetime.ANY);
    }

    public static SearchDriver expiringWithinAnHour(KeyScan scan) throws InterruptedException {
        return run(scan, "", SearchInput.Lifetime.HOUR);
    }

    private static SearchDriver run(KeyScan scan, String words, SearchInput.Lifetime lifetime)
            throws InterruptedException {
        var choices = new SearchInput.Choices(lifetime, SearchInput.Size.ANY, SearchInput.Change.ANY);
        var input = new SearchInput(
                Key.ROOT, words, TimedPattern.Case.EXACT, TimedPattern.Kind.WORDS, Query.Place.VALUES, choices);
        List<Key> keys = new ArrayList<>();
        Search search = new Search(input.query(Key.SLASH, 0), news -> {
            if (news instanceof Search.News.Found(Hit hit)) {
                keys.add(hit.key());
            }
        });
        var end = ReportedFailure.require(Search.End.Done.class, search.run(scan, Key.ROOT));
        return new SearchDriver(keys, end.refusedCount() > 0);
    }
}
