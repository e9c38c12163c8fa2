package io.e3fx.app.local;

import io.e3fx.app.ui.Background;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.ClusterSummary;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.launcher.cluster.spec.MemberMemory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Lists the clusters on this machine, and holds a view-model for each one that the app controls. Confined to the FX
 * thread.
 */
public final class LocalClusters implements AutoCloseable {

    /** The state of a cluster found on disk. */
    public enum State {
        STOPPED,
        /** Some member is running, or an owner is left with crashed members. Any process may have started them. */
        RUNNING,
        /** The cluster file is unreadable, so the cluster can only be deleted. */
        CORRUPT
    }

    /**
     * A cluster found on disk. Immutable.
     *
     * @param summary empty if the cluster file is corrupt
     * @param endpoints the client endpoints of all members, running or not; empty if the cluster file is corrupt
     */
    public record Known(
            String name,
            Path folder,
            Optional<ClusterSummary> summary,
            List<Endpoint> endpoints,
            ClusterSettings settings) {
        public Known {
            endpoints = List.copyOf(endpoints);
        }

        public State state() {
            return summary.map(
                            now -> now.condition() == ClusterSummary.Condition.STOPPED ? State.STOPPED : State.RUNNING)
                    .orElse(State.CORRUPT);
        }
    }

    private final ClusterHome home;
    private final Function<Path, ClusterControl> controls;
    private final ClusterTexts texts;
    private final Background background;
    private final Map<String, LocalViewModel> models = new LinkedHashMap<>();
    private final Queue<ClusterControl> opened = new ConcurrentLinkedQueue<>();
    private final ReadOnlyObjectWrapper<List<Known>> known = new ReadOnlyObjectWrapper<>(List.of());
    private final List<Consumer<LocalViewModel>> listeners = new ArrayList<>();
    private int pendingChanges;
    private boolean isRefreshing;
    private boolean isClosed;

    /**
     * Creates the list of the clusters in {@code home}.
     *
     * @param controls creates the {@code ClusterControl} for a given cluster directory
     */
    public LocalClusters(
            ClusterHome home, Function<Path, ClusterControl> controls, ClusterTexts texts, Background background) {
        this.home = home;
        this.controls = controls;
        this.texts = texts;
        this.background = background;
    }

    /** The default cluster, which the Start button starts. */
    public LocalViewModel defaultCluster() {
        return named(ClusterName.DEFAULT);
    }

    /**
     * The cluster of this name, whether it exists or not.
     *
     * @param name see {@link ClusterName#isValid}
     */
    public LocalViewModel named(String name) {
        return Optional.ofNullable(models.get(name)).orElseGet(() -> open(name));
    }

    private LocalViewModel open(String name) {
        ClusterControl control = controls.apply(home.folder(name));
        opened.add(control);
        LocalViewModel model = new LocalViewModel(control, texts, background);
        models.put(name, model);
        var _ = model.phaseProperty().subscribe((_, _) -> refresh());
        listeners.forEach(listener -> listener.accept(model));
        return model;
    }

    /** Calls the listener with every current and future cluster view-model. */
    public void onEach(Consumer<LocalViewModel> listener) {
        List.copyOf(models.values()).forEach(listener);
        listeners.add(listener);
    }

    /** The existing clusters as of the last {@link #refresh}, sorted by name. */
    public ReadOnlyObjectProperty<List<Known>> knownProperty() {
        return known.getReadOnlyProperty();
    }

    /**
     * Refreshes the clusters and their states in the background. The refresh is skipped while a cluster is being
     * changed. A stopping cluster would be listed as stopped too early, when its lock still prevents starting or
     * deleting it.
     */
    public void refresh() {
        if (!isRefreshing && !isClosed && pendingChanges == 0) {
            isRefreshing = true;
            background.poll(
                    () -> all(home),
                    () -> isRefreshing = false,
                    found -> {
                        if (!found.equals(known.get())) {
                            known.set(found);
                            defaultCluster().refreshAddresses();
                        }
                    },
                    _ -> {});
        }
    }

    /** Reads the names of the existing clusters from disk, including those created since the last {@link #refresh}. */
    public void readNames(Consumer<List<String>> done) {
        background.run(() -> all(home).stream().map(Known::name).toList(), done);
    }

    /** Adopts all clusters that were left running, and calls {@code ready} with each one and its endpoints. */
    public void adopt(BiConsumer<LocalViewModel, List<Endpoint>> ready) {
        background.run(
                () -> all(home),
                found -> found.stream()
                        .filter(cluster -> cluster.state() == State.RUNNING && !isClosed)
                        .map(cluster -> named(cluster.name()))
                        .forEach(model -> model.adopt(endpoints -> ready.accept(model, endpoints))));
    }

    /**
     * Stops all members of a cluster, even if another process started them or they are set to keep running.
     *
     * @param done receives the error, if there is one
     */
    public void stop(Known cluster, Consumer<Optional<String>> done) {
        change(known -> known.execute(new ClusterCommand.Down(), NodeRuntime.find()), cluster, done);
    }

    /**
     * Deletes a stopped cluster and its folder.
     *
     * @param done receives the error, if there is one
     */
    public void delete(Known cluster, Consumer<Optional<String>> done) {
        change(known -> known.wipe(KnownCluster.Extent.EVERYTHING), cluster, done);
    }

    /**
     * Saves the memory limit and flags for the members of a stopped cluster.
     *
     * @param done receives the error, if there is one
     */
    public void configure(
            Known cluster, Optional<MemberMemory> memory, List<String> flags, Consumer<Optional<String>> done) {
        change(known -> known.configure(memory, flags), cluster, done);
    }

    @FunctionalInterface
    private interface Change {
        void apply(KnownCluster cluster) throws ClusterException, InterruptedException;
    }

    private Optional<String> attempt(Change change, Known cluster) {
        try {
            change.apply(new KnownCluster(cluster.folder()));
        } catch (ClusterException failure) {
            return Optional.of(texts.message(failure));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    private void change(Change change, Known cluster, Consumer<Optional<String>> done) {
        pendingChanges++;
        Consumer<Optional<String>> finish = problem -> {
            pendingChanges--;
            refresh();
            done.accept(problem);
        };
        background.change(
                () -> attempt(change, cluster), finish, defect -> finish.accept(Optional.of(texts.describe(defect))));
    }

    /** Stops polling the clusters when the app exits. Call {@link #releaseAll} afterwards. */
    @Override
    public void close() {
        isClosed = true;
        models.values().forEach(LocalViewModel::close);
    }

    /**
     * Releases all clusters and stops the members that are not set to keep running. Blocks until they exit, so do not
     * call it on the FX thread.
     */
    public void releaseAll() {
        try (ExecutorService ending = background.scheduler().executor("cluster-stop")) {
            opened.forEach(control -> ending.execute(control::close));
        }
    }

    /** Reads which members are running. Blocks; thread-safe. */
    public List<MemberLayout> runningMembers() {
        List<MemberLayout> running = new ArrayList<>();
        for (Known cluster : all(home)) {
            try {
                new KnownCluster(cluster.folder())
                        .readStatus().members().stream()
                                .filter(seen -> seen.state().processId().isPresent())
                                .forEach(seen -> running.add(seen.member()));
            } catch (ClusterException _) {
                // Skip a corrupt cluster, because its members are unknown.
            }
        }
        return running;
    }

    private static List<Known> all(ClusterHome home) {
        try {
            return home.clusters().stream().map(LocalClusters::known).toList();
        } catch (IOException _) {
            // List no clusters. The error is reported when the user tries to start one.
            return List.of();
        }
    }

    private static Known known(KnownCluster cluster) {
        try {
            ClusterStatus seen = cluster.readStatus();
            return new Known(
                    cluster.name(),
                    cluster.folder(),
                    Optional.of(ClusterSummary.read(seen)),
                    seen.layout().endpoints(),
                    seen.layout().settings());
        } catch (ClusterException _) {
            return new Known(cluster.name(), cluster.folder(), Optional.empty(), List.of(), ClusterSettings.NONE);
        }
    }
}
