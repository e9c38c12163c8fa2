package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.drafts.Draft;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Judges the tab's writes by the changes of the cluster that no other client has made. Typed text is never lost unless the
 * user has discarded it, and nothing is written except what the user saw, to the key that was shown.
 */
final class WritesJudge {
    /** A change of a key. An empty text is no key, a directory or its marker, and {@link #ANY} matches each text. */
    private record Write(String key, String before, String after) {
        boolean permits(Write made) {
            return key.equals(made.key)
                    && (before.equals(ANY) || before.equals(made.before))
                    && after.equals(made.after);
        }
    }

    static final String ANY = "*";

    private final KeysSetup setup;
    private final Set<Write> permitted = new HashSet<>();
    private final List<Write> made = new ArrayList<>();
    /** The typed texts that the user has not replaced or discarded, and the cluster has never had. */
    private final Set<String> unsaved = new TreeSet<>();

    private Map<String, String> last = Map.of();
    private boolean mayUndo;
    private Optional<String> fault = Optional.empty();

    WritesJudge(KeysSetup setup) {
        this.setup = setup;
    }

    void typed(String text) {
        unsaved.add(text);
    }

    void discarded(String text) {
        unsaved.remove(text);
    }

    void permit(String key, String before, String after) {
        permitted.add(new Write(key, plain(before), plain(after)));
    }

    /** From now on, the tab may also reverse one of its writes. */
    void permitUndo() {
        mayUndo = true;
    }

    private static String plain(String value) {
        return value.equals(KeysSetup.MARKER) ? "" : value;
    }

    void afterOtherClient(StoredKeys now) {
        last = now.values();
    }

    void afterTab(StoredKeys now) {
        if (now.values().equals(last)) {
            return;
        }
        Set<String> keys = new TreeSet<>(last.keySet());
        keys.addAll(now.values().keySet());
        for (String key : keys) {
            judge(new Write(
                    key, plain(last.getOrDefault(key, "")), plain(now.values().getOrDefault(key, ""))));
        }
        last = now.values();
    }

    private void judge(Write write) {
        if (write.before.equals(write.after)) {
            return;
        }
        boolean isUndo = mayUndo && made.contains(new Write(write.key, write.after, write.before));
        boolean mayBeExpiry = setup.isV2() && write.after.isEmpty();
        if (!isUndo && !mayBeExpiry && permitted.stream().noneMatch(permit -> permit.permits(write))) {
            fault = fault.or(() -> Optional.of("written unseen: " + write + ", but the user saw " + permitted));
        }
        made.add(write);
        unsaved.remove(write.after);
    }

    /** Call it when no write is in flight. */
    Optional<String> firstFault(List<Draft> drafts) {
        Set<String> texts = drafts.stream().map(draft -> draft.text().text()).collect(Collectors.toSet());
        if (!texts.containsAll(unsaved)) {
            return Optional.of("typed text lost: " + unsaved + ", but the drafts are " + texts);
        }
        if (drafts.stream().map(draft -> draft.key().key()).distinct().count() < drafts.size()) {
            return Optional.of("second draft: " + drafts);
        }
        return fault;
    }
}
