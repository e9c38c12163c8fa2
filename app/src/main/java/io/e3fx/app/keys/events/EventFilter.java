package io.e3fx.app.keys.events;

import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import java.util.Locale;
import java.util.OptionalLong;

/** What the user has typed to narrow the list of events. Immutable. */
public sealed interface EventFilter {

    record None() implements EventFilter {}

    /** Matches the keys whose path contains the text, which is in lower case. */
    record Path(String text) implements EventFilter {}

    /** Matches a v3 revision or a v2 index. */
    record Revision(long number) implements EventFilter {}

    /** A number is a revision, and any other text is a part of a path. */
    static EventFilter parse(String typed) {
        if (typed.isBlank()) {
            return new None();
        }
        OptionalLong number = PastRevisions.parse(typed);
        if (number.orElse(0) > 0 && !isAddress(typed.strip(), number.getAsLong())) {
            return new Revision(number.getAsLong());
        }
        return new Path(typed.strip().toLowerCase(Locale.ROOT));
    }

    /** Dots belong to an IPv4 address or a part of one, unless the user's locale prints the number that way. */
    private static boolean isAddress(String text, long number) {
        long dots = text.chars().filter(each -> each == '.').count();
        if (dots == 0) {
            return false;
        }
        return dots == 3 || !text.equals(Texts.number(number));
    }

    default boolean matches(Event event) {
        return switch (this) {
            case None _ -> true;
            case Revision(long number) -> event.revision() == number;
            case Path(String text) -> {
                String path = event.node().path().toString().toLowerCase(Locale.ROOT);
                yield path.contains(text) || removesDirectoryOf(event, path, text);
            }
        };
    }

    /** The keys in a deleted v2 directory get no events of their own. */
    private static boolean removesDirectoryOf(Event event, String path, String text) {
        return event.node() instanceof DirectoryNode && event.isDelete() && text.startsWith(path + "/");
    }
}
