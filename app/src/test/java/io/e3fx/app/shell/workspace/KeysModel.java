package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeSelection.SelectMode;
import io.e3fx.app.session.KeySource;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Uses a tab at random while other clients write and the link misbehaves. Once the writes have stopped, everything that
 * the tab shows must equal the cluster, and nothing may still be loading.
 */
final class KeysModel {
    private static final int STEPS = 40;
    /** Longer than each pause after a failed read. */
    private static final Duration MAX_SETTLING = Duration.ofSeconds(40);
    /** A screen must stay right for this long, so that what is still in flight cannot spoil it later. */
    private static final Duration QUIET = Duration.ofMillis(600);
    /** A v2 watch that has missed more events than this is not resumed. */
    private static final int V2_RESUMED_EVENTS = 300;
    /** A search lists 10,000 keys. */
    private static final int CROWD = 10_100;

    private final KeysSetup setup;
    private final KeysSubject subject;
    private final ModelTab tab;
    /** The v3 keys at each revision that has not been compacted. */
    private final NavigableMap<Long, StoredKeys> history = new TreeMap<>();

    private KeysModel(KeysSetup setup, KeysSubject subject, ModelTab tab) {
        this.setup = setup;
        this.subject = subject;
        this.tab = tab;
    }

    /** Runs one seed. If it fails, so does this method, with the fewest of its steps that still fail. */
    static void verify(KeysSetup setup, long seed, Supplier<KeysSubject> subjects, Path folder) {
        List<KeysStep> steps = KeysStep.random(setup, seed, STEPS);
        Optional<String> fault = run(setup, steps, subjects, folder);
        if (fault.isEmpty()) {
            return;
        }
        for (int i = steps.size() - 1; i >= 0 && !Boolean.getBoolean("e3fx.keys.allSteps"); i--) {
            List<KeysStep> fewer = new ArrayList<>(steps);
            fewer.remove(i);
            Optional<String> again = run(setup, fewer, subjects, folder);
            if (again.map(KeysModel::part).equals(fault.map(KeysModel::part))) {
                steps = fewer;
                fault = again;
            }
        }
        throw new AssertionError("%s, seed %d: %s\n%s"
                .formatted(
                        setup,
                        seed,
                        fault.orElseThrow(),
                        steps.stream().map(step -> "    " + step).collect(Collectors.joining("\n"))));
    }

    private static String part(String fault) {
        return fault.substring(0, fault.indexOf(':'));
    }

    private static Optional<String> run(
            KeysSetup setup, List<KeysStep> steps, Supplier<KeysSubject> subjects, Path folder) {
        try (KeysSubject subject = subjects.get();
                ModelTab tab = new ModelTab(subject.access(), subject.background(), folder)) {
            KeysModel model = new KeysModel(setup, subject, tab);
            // Some runs write while the tab is still connecting.
            subject.pass(Duration.ofMillis(steps.isEmpty() || steps.getLast().number() % 4 == 0 ? 0 : 900));
            for (KeysStep step : steps) {
                Optional<String> fault = model.take(step);
                if (fault.isPresent()) {
                    return fault;
                }
            }
            return model.check();
        }
    }

    private Optional<String> take(KeysStep step) {
        switch (step.kind()) {
            case CHECK -> {
                return check();
            }
            case RACE -> {
                race(step);
                return check();
            }
            case WAIT -> subject.pass(Duration.ofMillis(10 + step.number() * 5L));
            case HOLD_RESPONSE -> subject.holdResponse(step.number());
            case RELEASE -> subject.release();
            case DROP_WATCH -> drop(aimed(step));
            case COMPACT -> compact();
            case DISTURB_MEMBER -> subject.disturbMember(step.number());
            case PUT, PUT_WITH_TTL, DELETE, DELETE_BELOW, REPLACE, CREATE, EXPIRE, PUT_CROWD, DELETE_MOST_OF_CROWD ->
                write(aimed(step));
            default -> use(step);
        }
        subject.pass(Duration.ZERO);
        return Optional.empty();
    }

    private void race(KeysStep step) {
        Random random = new Random(step.toString().hashCode());
        use(step.as(KeysStep.Kind.CLICK, step.key()));
        subject.pass(Duration.ofMillis(random.nextInt(5) * 55L));
        List<KeysStep.Kind> kinds = List.of(KeysStep.Kind.PUT, KeysStep.Kind.DELETE_BELOW);
        String below = random.nextInt(3) == 0 ? setup.separator() + "a" : "";
        String key = shown().isEmpty() || setup == KeysSetup.V3_CROWDED ? step.key() : shown() + below;
        write(step.as(kinds.get(random.nextInt(2)), key));
    }

    private String shown() {
        return tab.keys.shownProperty().get().map(path -> path.bytes().text()).orElse("");
    }

    /** A third of the writes concern what the user has open, where they are most likely to race with a read. */
    private KeysStep aimed(KeysStep step) {
        String shown = shown();
        if (shown.isEmpty() || step.number() % 3 != 0 || setup == KeysSetup.V3_CROWDED) {
            return step;
        }
        boolean isBelow = step.number() % 9 == 0 && shown.length() < 6;
        String key = isBelow ? shown + setup.separator() + "a" : shown;
        return step.as(step.kind(), key);
    }

    /** Half of the outages miss a write and a compaction, because three such steps would rarely follow each other. */
    private void drop(KeysStep step) {
        subject.dropConnections();
        if (step.number() % 2 == 0) {
            write(new KeysStep(KeysStep.Kind.DELETE_BELOW, step.key(), "", "", 0));
            write(new KeysStep(KeysStep.Kind.PUT, step.otherKey(), "", step.value(), 0));
            write(new KeysStep(KeysStep.Kind.PUT, step.otherKey(), "", step.value() + "+", 0));
            compact();
        }
    }

    private void compact() {
        if (setup.isV2()) {
            IntStream.rangeClosed(0, V2_RESUMED_EVENTS).forEach(_ -> subject.putHiddenV2Key());
        } else if (history.size() > 1) {
            tab.cluster.readLive();
            subject.compact();
            history.headMap(history.lastKey()).clear();
        }
    }

    private void write(KeysStep step) {
        if (setup.isV2()) {
            writeV2(step);
            return;
        }
        String key = step.key();
        String separator = setup.separator();
        Map<String, String> put = Map.of(key, step.value());
        switch (step.kind()) {
            case PUT -> subject.commit(put, false, List.of());
            case PUT_WITH_TTL -> subject.commit(put, true, List.of());
            case DELETE -> subject.commit(Map.of(), false, List.of(existingKey(step)));
            case DELETE_BELOW -> subject.deleteRange(key + separator, key + separator + "~");
            case REPLACE ->
                subject.commit(
                        put,
                        false,
                        Stream.of(existingKey(step))
                                .filter(other -> !other.equals(key))
                                .toList());
            case CREATE -> subject.commit(Map.of(key, step.value(), key + step.otherKey(), "x"), false, List.of());
            case EXPIRE -> subject.expireLease();
            case PUT_CROWD -> putCrowd();
            case DELETE_MOST_OF_CROWD -> deleteMostOfCrowd();
            default -> throw new IllegalArgumentException(step.toString());
        }
        history.put(subject.revision(), stored());
    }

    private void putCrowd() {
        if (!subject.keys().containsKey(crowdKey(0))) {
            Map<String, String> puts = new TreeMap<>();
            IntStream.range(0, CROWD).forEach(i -> puts.put(crowdKey(i), "z"));
            subject.commit(puts, false, List.of());
        }
    }

    private void deleteMostOfCrowd() {
        for (int end = 1_005; end < CROWD; end += 1_005) {
            subject.pass(Duration.ofMillis(300));
            subject.deleteRange(crowdKey(0), crowdKey(end));
        }
    }

    private static String crowdKey(int number) {
        return "/c/ab" + (100_000 + number);
    }

    private String existingKey(KeysStep step) {
        List<String> keys = List.copyOf((setup.isV2() ? stored().values() : subject.keys()).keySet());
        return keys.isEmpty() ? step.otherKey() : keys.get(step.number() % keys.size());
    }

    /** v2 rejects many of these, such as a put below a key. */
    private void writeV2(KeysStep step) {
        String target = "/v2/keys" + step.key();
        // A v2 connection cannot start at a key.
        String form = step.key().equals(setup.top())
                ? "dir=true"
                : "value=" + step.value().replace("+", "%2B");
        switch (step.kind()) {
            case PUT -> subject.http("PUT", target, form);
            case PUT_WITH_TTL -> subject.http("PUT", target, form + "&ttl=1");
            case DELETE -> subject.http("DELETE", "/v2/keys" + existingKey(step), "");
            case DELETE_BELOW -> subject.http("DELETE", target + "?recursive=true", "");
            case REPLACE -> subject.http("PUT", "/v2/keys" + existingKey(step), "dir=true");
            case CREATE -> subject.http("PUT", target, "dir=true");
            case EXPIRE -> subject.pass(Duration.ofSeconds(1));
            default -> throw new IllegalArgumentException(step.toString());
        }
    }

    private void use(KeysStep step) {
        KeyTreeViewModel keys = tab.keys;
        List<TreeLine> lines = tab.lines();
        TreeLine line = lines.get(step.number() % lines.size());
        switch (step.kind()) {
            case CLICK -> {
                keys.selection().selectLine(line.id(), SelectMode.ONLY);
                if (line.state() == TreeLine.State.CLOSED) {
                    keys.expand(line.key());
                }
            }
            case COLLAPSE -> keys.close(line.key());
            case GO_TO -> keys.reveal(setup.path(setup.top() + step.key()));
            case SEARCH_NAMES -> tab.search.search(step.number() % 2 == 0 ? "a" : "b", false);
            case SEARCH_PATH -> tab.search.search(setup.top() + step.key(), false);
            case SEARCH_VALUES -> tab.search.search("y", true);
            case OPEN_HIT -> openHit(step.number());
            case ALL_LEVELS -> tab.shownTable().ifPresent(_ -> tab.table.setAllLevels(!tab.table.hasAllLevels()));
            case REFRESH -> tab.page.refresh();
            case TRAVEL -> travel(step.number());
            case RETURN -> tab.cluster.readLive();
            case HIDE -> tab.cluster.setHidden(true);
            case SHOW -> tab.cluster.setHidden(false);
            default -> throw new IllegalArgumentException(step.toString());
        }
    }

    private void openHit(int number) {
        List<TreeEntry> hits = tab.search.entries();
        if (!hits.isEmpty()) {
            TreeEntry hit = hits.get(number % hits.size());
            tab.keys.selection().selectFound(List.of(hit), hit.key());
        }
    }

    private void travel(int number) {
        if (!history.isEmpty()) {
            long revision = List.copyOf(history.keySet()).get(number % history.size());
            KeyAccess past = tab.cluster.session().pastRevisions().orElseThrow().keysAt(revision);
            tab.cluster.readFrom(new KeySource.Past(revision, past));
        }
    }

    private Optional<String> check() {
        subject.release();
        subject.heal();
        tab.cluster.setHidden(false);
        Optional<String> fault = Optional.empty();
        int timesRight = 0;
        for (long i = MAX_SETTLING.dividedBy(QUIET); i > 0 && timesRight < 2; i--) {
            subject.pass(QUIET);
            StoredKeys shown =
                    tab.cluster.source() instanceof KeySource.Past past ? history.get(past.revision()) : stored();
            fault = new KeysJudgement(tab, shown, setup).firstFault();
            timesRight = fault.isEmpty() ? timesRight + 1 : 0;
        }
        return fault;
    }

    private StoredKeys stored() {
        if (setup.isV2()) {
            String body = subject.http("GET", "/v2/keys/?recursive=true&quorum=true", "");
            try {
                return StoredKeys.ofV2(JsonObject.parse(body).object("node"));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        SortedMap<String, String> keys = subject.keys();
        keys.keySet().removeIf(key -> !setup.mayRead(key));
        return new StoredKeys(keys, Set.of(), setup.separator());
    }
}
