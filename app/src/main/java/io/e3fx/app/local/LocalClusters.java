package io.e3fx.app.local;

import io.e3fx.app.fx.Background;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.cluster.ClusterException;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.MemberMemory;
import io.e3fx.launcher.cluster.NodeRuntime;
import io.e3fx.launcher.cluster.Order;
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

/** The clusters on this machine: those that exist, and each as this window drives it. Confined to the FX thread. */
public final class LocalClusters implements AutoCloseable {

    /** What a cluster on the disk does. */
    public enum State {
        STOPPED,
        /** Members of it have a process, whoever started them. */
        RUNNING,
        /** Its file cannot be read, so that it can only be deleted. */
        DAMAGED
    }

    /**
     * A cluster that exists. Immutable.
     *
     * @param folder holds everything of it
     * @param endpoints where clients reach its members, running or not; empty when it is damaged
     * @param memory of each member; empty for the default
     */
    public record Known(
            String name, Path folder, State state, List<Endpoint> endpoints, Optional<MemberMemory> memory) {
        public Known {
            endpoints = List.copyOf(endpoints);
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
    private boolean isLooking;
    private boolean isClosed;

    /**
     * The clusters of this home.
     *
     * @param controls drives the cluster of a folder
     */
    public LocalClusters(
            ClusterHome home, Function<Path, ClusterControl> controls, ClusterTexts texts, Background background) {
        this.home = home;
        this.controls = controls;
        this.texts = texts;
        this.background = background;
    }

    /** The cluster that one click starts. */
    public LocalViewModel usual() {
        return named(ClusterHome.DEFAULT_CLUSTER);
    }

    /**
     * The cluster of this name, whether it exists or not.
     *
     * @param name see {@link ClusterHome#isName}
     */
    public LocalViewModel named(String name) {
        return Optional.ofNullable(models.get(name)).orElseGet(() -> open(name));
    }

    private LocalViewModel open(String name) {
        ClusterControl control = controls.apply(home.folder(name));
        opened.add(control);
        LocalViewModel model = new LocalViewModel(control, texts, background);
        models.put(name, model);
        listeners.forEach(listener -> listener.accept(model));
        return model;
    }

    /** Tells of each cluster that this window drives, now and later. */
    public void onEach(Consumer<LocalViewModel> listener) {
        List.copyOf(models.values()).forEach(listener);
        listeners.add(listener);
    }

    /** The clusters that exist, by name, as of the last {@link #look}. */
    public ReadOnlyObjectProperty<List<Known>> knownProperty() {
        return known.getReadOnlyProperty();
    }

    /** Looks again which clusters exist and what they do. Does not wait. */
    public void look() {
        if (!isLooking && !isClosed) {
            isLooking = true;
            background.poll(() -> all(home), () -> isLooking = false, found -> {
                if (!found.equals(known.get())) {
                    known.set(found);
                    usual().lookForAddresses();
                }
            });
        }
    }

    /** Takes over all members that were left running; {@code ready} is told of each cluster of such, and where it is. */
    public void adopt(BiConsumer<LocalViewModel, List<Endpoint>> ready) {
        background.run(
                () -> all(home),
                found -> found.stream()
                        .filter(cluster -> cluster.state() == State.RUNNING && !isClosed)
                        .map(cluster -> named(cluster.name()))
                        .forEach(model -> model.adopt(endpoints -> ready.accept(model, endpoints))));
    }

    /**
     * Stops all members of a cluster, whoever has started them, even if they were to stay.
     *
     * @param done is told what went wrong, if anything did
     */
    public void stop(Known cluster, Consumer<Optional<String>> done) {
        change(known -> known.give(new Order.Down(), NodeRuntime.find()), cluster, done);
    }

    /**
     * Deletes a cluster that does not run, with its folder.
     *
     * @param done is told what went wrong, if anything did
     */
    public void delete(Known cluster, Consumer<Optional<String>> done) {
        change(known -> known.wipe(KnownCluster.Extent.EVERYTHING), cluster, done);
    }

    /**
     * Stores the memory of a cluster that is not running.
     *
     * @param done receives the error, if there is one
     */
    void setMemory(Known cluster, Optional<MemberMemory> memory, Consumer<Optional<String>> done) {
        change(known -> known.setMemory(memory), cluster, done);
    }

    private void change(ClusterChange<KnownCluster> change, Known cluster, Consumer<Optional<String>> done) {
        background.run(() -> change.attempt(new KnownCluster(cluster.folder()), texts), problem -> {
            look();
            done.accept(problem);
        });
    }

    /** The application ends: no cluster is looked at any more. {@link #giveUp} follows. */
    @Override
    public void close() {
        isClosed = true;
        models.values().forEach(LocalViewModel::close);
    }

    /** Gives all clusters up, and stops members unless they are to stay. Waits for their end; not for the FX thread. */
    public void giveUp() {
        try (ExecutorService ending = background.scheduler().executor("cluster-stop")) {
            opened.forEach(control -> ending.execute(control::close));
        }
    }

    private static List<Known> all(ClusterHome home) {
        try {
            return home.clusters().stream().map(LocalClusters::known).toList();
        } catch (IOException _) {
            // A start says why the folder cannot be used.
            return List.of();
        }
    }

    private static Known known(KnownCluster cluster) {
        try {
            ClusterStatus seen = cluster.look();
            return new Known(
                    cluster.name(),
                    cluster.folder(),
                    seen.isRunning() ? State.RUNNING : State.STOPPED,
                    seen.layout().endpoints(),
                    seen.layout().settings().memory());
        } catch (ClusterException _) {
            return new Known(cluster.name(), cluster.folder(), State.DAMAGED, List.of(), Optional.empty());
        }
    }
}
