package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeSelection.SelectMode;
import io.e3fx.app.session.KeySource;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.TreePath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Uses a tab at random while other clients write and the link misbehaves. Once the writes have stopped, everything that
 * the tab shows must equal the cluster, and nothing may still be loading. The {@link WritesJudge} checks the tab's own writes.
 */
final class KeysModel implements AutoCloseable {
    private static final int STEPS = 40;
    /** Longer than each pause after a failed read. */
    private static final Duration MAX_SETTLING = Duration.ofSeconds(40);
    /** A screen must stay right for this long, so that what is still in flight cannot spoil it later. */
    private static final Duration QUIET = Duration.ofMillis(600);
    /** A v2 watch that has missed more events than this is not resumed. */
    private static final int V2_RESUMED_EVENTS = 300;
    /** Less than a round trip. */
    private static final Duration SLICE = Duration.ofMillis(40);
    /** The checks between two floods that keep a watch narrowed. Its trial of all keys takes 5 s. */
    private static final int CHECKS_PER_FLOOD = 6;

    private final KeysSetup setup;
    private final KeysSubject subject;
    private final Path folder;
    private final OtherClients others;
    private final WritesJudge judge;
    /** The v3 keys at each revision that has not been compacted. */
    private final NavigableMap<Long, StoredKeys> history = new TreeMap<>();

    private ModelTab tab;
    private int textCount;

    private KeysModel(KeysSetup setup, KeysSubject subject, Path folder) {
        this.setup = setup;
        this.subject = subject;
        this.folder = folder;
        others = new OtherClients(setup, subject);
        judge = new WritesJudge(setup);
        tab = new ModelTab(subject.access(), subject.background(), folder);
    }

    /** Runs one seed. If it fails, so does this method, with the fewest of its steps that still fail. */
    static void verify(KeysSetup setup, long seed, Supplier<KeysSubject> subjects, Path folder) {
        verify(setup, "seed " + seed, KeysStep.random(setup, seed, STEPS), subjects, folder);
    }

    static void verify(KeysSetup setup, String name, List<KeysStep> all, Supplier<KeysSubject> subjects, Path folder) {
        List<KeysStep> steps = all;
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
        throw new AssertionError("%s, %s: %s\n%s"
                .formatted(
                        setup,
                        name,
                        fault.orElseThrow(),
                        steps.stream().map(step -> "    " + step).collect(Collectors.joining("\n"))));
    }

    private static String part(String fault) {
        return fault.substring(0, fault.indexOf(':'));
    }

    private static Optional<String> run(
            KeysSetup setup, List<KeysStep> steps, Supplier<KeysSubject> subjects, Path folder) {
        try (KeysSubject subject = subjects.get();
                KeysModel model = new KeysModel(setup, subject, Files.createTempDirectory(folder, "run"))) {
            // Some runs write while the tab is still connecting.
            subject.pass(Duration.ofMillis(steps.isEmpty() || steps.getLast().number() % 4 == 0 ? 0 : 900));
            for (KeysStep step : steps) {
                Optional<String> fault = model.take(step);
                if (fault.isPresent()) {
                    return fault;
                }
            }
            return model.check();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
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
            case CHECK_OPEN_ROW -> {
                return checkOpenRow();
            }
            case WAIT -> pass(Duration.ofMillis(10 + step.number() * 5L));
            case HOLD_RESPONSE -> subject.holdResponse(step.number());
            case HOLD_READS -> subject.holdReads();
            case HOLD_WRITE -> subject.holdWrite();
            case LOSE_WRITE -> subject.loseWrite(step.number() % 4 > 0);
            case RELEASE -> subject.release();
            case DROP_WATCH -> drop(aimed(step));
            case COMPACT -> compact();
            case FLOOD -> asOtherClient(() -> others.flood(step.number() % 2 == 0 ? 300 : 4_800));
            case DISTURB_MEMBER -> subject.disturbMember(step.number());
            case READ_FROM_LAGGING -> subject.readFromLaggingMember();
            case RESTART -> restart();
            case PUT,
                    PUT_WITH_TTL,
                    REFRESH_TTL,
                    DELETE,
                    DELETE_KEY,
                    DELETE_BELOW,
                    REPLACE,
                    CREATE,
                    EXPIRE,
                    PUT_CROWD,
                    DELETE_MOST_OF_CROWD -> write(aimed(step));
            case TYPE, MERGE, SAVE, SAVE_ALL, DISCARD, NEW_KEY, RENAME, DELETE_SHOWN, UNDO -> {
                observe();
                textCount++;
                new ModelWrites(tab, judge, setup).take(step, "t" + textCount);
            }
            default -> use(step);
        }
        subject.pass(Duration.ZERO);
        return Optional.empty();
    }

    private void race(KeysStep step) {
        Random random = new Random(step.toString().hashCode());
        use(step.as(KeysStep.Kind.CLICK, step.key()));
        pass(Duration.ofMillis(random.nextInt(5) * 55L));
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
            observe();
            subject.compact();
            history.headMap(subject.revision()).clear();
        }
    }

    private void write(KeysStep step) {
        if (setup.isV2() && step.kind() == KeysStep.Kind.EXPIRE) {
            pass(Duration.ofSeconds(1));
        } else {
            asOtherClient(() -> others.write(step));
        }
    }

    private void asOtherClient(Runnable write) {
        observe();
        write.run();
        judge.afterOtherClient(stored());
    }

    /** Shows the judge what the tab has written. */
    private void observe() {
        judge.afterTab(stored());
    }

    private StoredKeys stored() {
        if (setup.isV2()) {
            return others.stored();
        }
        // On real etcd, a write of the tab can arrive between two requests.
        for (long revision = subject.revision(); !history.containsKey(revision); revision = subject.revision()) {
            StoredKeys keys = others.stored();
            if (subject.revision() == revision) {
                history.put(revision, keys);
            }
        }
        return history.lastEntry().getValue();
    }

    /** Only a task can write one key twice without a step in between, so the judge then looks more often. */
    private void pass(Duration time) {
        Duration left = time;
        for (; tab.hasTask() && left.compareTo(SLICE) > 0; left = left.minus(SLICE)) {
            subject.pass(SLICE);
            observe();
        }
        subject.pass(left);
    }

    private void restart() {
        tab.quit();
        do {
            pass(QUIET);
        } while (tab.isOpen());
        tab = new ModelTab(subject.access(), subject.background(), folder);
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
            case GO_TO -> keys.reveal(setup.inTop(step.key()));
            case OPEN -> keys.reveal(tab.cluster.rowOf(setup.inTop(step.key()).key()));
            case SWITCH_TAB -> switchTab(step.number());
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

    private void switchTab(int number) {
        List<TreePath> open = List.copyOf(tab.cluster.tabs().paths());
        if (!open.isEmpty()) {
            tab.cluster.tabs().show(open.get(number % open.size()));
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

    /** Looks often, because the next poll would repair the row. */
    private Optional<String> checkOpenRow() {
        subject.release();
        Optional<String> fault = Optional.empty();
        for (int i = 0; i < 8 && fault.isEmpty(); i++) {
            pass(QUIET.dividedBy(2));
            fault = new KeysJudgement(tab, stored(), setup).openRowFault();
        }
        return fault;
    }

    private Optional<String> check() {
        subject.release();
        subject.heal();
        tab.cluster.setHidden(false);
        Optional<String> fault = Optional.empty();
        int timesRight = 0;
        for (long i = 1; i <= MAX_SETTLING.dividedBy(QUIET) && timesRight < 2; i++) {
            // The return to a watch on all keys reloads the tab, which would hide a fault of the narrowed one.
            if (i % CHECKS_PER_FLOOD == 0 && tab.isNarrowed()) {
                asOtherClient(() -> others.flood(1_200));
            }
            pass(QUIET);
            StoredKeys now = stored();
            judge.afterTab(now);
            StoredKeys shown = tab.cluster.source() instanceof KeySource.Past past ? history.get(past.revision()) : now;
            fault = judge.firstFault(tab.drafts()).or(new KeysJudgement(tab, shown, setup)::firstFault);
            timesRight = fault.isEmpty() ? timesRight + 1 : 0;
        }
        return fault;
    }

    @Override
    public void close() {
        tab.close();
    }
}
