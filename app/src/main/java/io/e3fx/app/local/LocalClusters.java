package io.e3fx.app.local;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.launcher.cluster.ClusterHome;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import io.e3fx.text.NaturalOrder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** The clusters on this machine, with a view-model for each. Confined to the FX thread. */
public final class LocalClusters implements AutoCloseable {

    private static final Comparator<LocalViewModel> DEFAULT_FIRST = Comparator.comparing(
                    (LocalViewModel model) -> !model.isDefault())
            .thenComparing(LocalViewModel::name, NaturalOrder.IGNORING_CASE);

    private final ClusterHome home;
    private final Function<Path, ClusterControl> controls;
    private final ClusterTexts texts;
    private final Background background;
    private final Map<String, LocalViewModel> models = new LinkedHashMap<>();
    private final Queue<ClusterControl> opened = new ConcurrentLinkedQueue<>();
    private final ReadOnlyObjectWrapper<List<LocalViewModel>> listed = new ReadOnlyObjectWrapper<>(List.of());
    private final List<Consumer<LocalViewModel>> listeners = new ArrayList<>();
    private final Subscriptions subscriptions = new Subscriptions();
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
        var _ = defaultCluster();
    }

    /** The cluster that the first click on Start creates. */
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

    public Path folder(String name) {
        return home.folder(name);
    }

    private LocalViewModel open(String name) {
        ClusterControl control = controls.apply(home.folder(name));
        opened.add(control);
        LocalViewModel model = new LocalViewModel(control, texts, background);
        models.put(name, model);
        subscriptions.onChange(this::list, model.stateProperty(), model.pendingProperty(), model.failureProperty());
        listeners.forEach(listener -> listener.accept(model));
        return model;
    }

    private void list() {
        listed.set(models.values().stream()
                .filter(LocalClusters::isListed)
                .sorted(DEFAULT_FIRST)
                .toList());
    }

    private static boolean isListed(LocalViewModel model) {
        boolean isRequested =
                !model.isStopped() || model.failureProperty().get().isPresent();
        return model.isDefault() || model.state().exists() || isRequested;
    }

    /** Calls the listener with every current and future cluster view-model. */
    public void onEach(Consumer<LocalViewModel> listener) {
        List.copyOf(models.values()).forEach(listener);
        listeners.add(listener);
    }

    /** The default cluster, and then by name those that exist or that the user has tried to create. */
    public ReadOnlyObjectProperty<List<LocalViewModel>> listedProperty() {
        return listed.getReadOnlyProperty();
    }

    /** Looks for new clusters, and reads the state of all. */
    public void refresh() {
        if (isRefreshing || isClosed) {
            return;
        }
        isRefreshing = true;
        background.poll(
                this::names,
                () -> isRefreshing = false,
                names -> Stream.concat(found(names).stream(), listed.get().stream())
                        .distinct()
                        .forEach(LocalViewModel::refresh),
                _ -> {});
    }

    /** Reads the names of the existing clusters from disk, including those created since the last {@link #refresh}. */
    public void readNames(Consumer<List<String>> done) {
        background.run(this::names, done);
    }

    /** Reads the clusters one after another, and passes on those that accept clients. */
    public void forEachRunning(Consumer<LocalViewModel> action) {
        readNames(names -> forEachRunning(found(names), action));
    }

    private static void forEachRunning(List<LocalViewModel> remaining, Consumer<LocalViewModel> action) {
        if (remaining.isEmpty()) {
            return;
        }
        LocalViewModel model = remaining.getFirst();
        model.refresh(() -> {
            if (model.state().acceptsClients() && !model.isStarting()) {
                action.accept(model);
            }
            forEachRunning(remaining.subList(1, remaining.size()), action);
        });
    }

    private List<LocalViewModel> found(List<String> names) {
        return isClosed
                ? List.of()
                : names.stream().map(this::named).sorted(DEFAULT_FIRST).toList();
    }

    /** Stops polling the clusters when the app exits. Call {@link #releaseAll} afterwards. */
    @Override
    public void close() {
        isClosed = true;
        subscriptions.close();
        models.values().forEach(LocalViewModel::close);
    }

    /** Stops the members that end with the app. Blocks until they exit, so do not call it on the FX thread. */
    public void releaseAll() {
        try (ExecutorService ending = background.scheduler().executor("cluster-stop")) {
            opened.forEach(control -> ending.execute(control::close));
        }
    }

    /** Reads which members are running. Blocks; thread-safe. */
    public List<MemberLayout> runningMembers() {
        List<MemberLayout> running = new ArrayList<>();
        for (String name : names()) {
            try {
                home.cluster(name).readStatus().members().stream()
                        .filter(seen -> seen.state().processId().isPresent())
                        .forEach(seen -> running.add(seen.member()));
            } catch (ClusterException _) {
                // Skip a corrupt cluster, because its members are unknown.
            }
        }
        return running;
    }

    /** Reads the names of the existing clusters. Blocks; thread-safe. */
    public List<String> names() {
        try {
            return home.clusters().stream().map(KnownCluster::name).toList();
        } catch (IOException _) {
            // List no clusters. The error is reported when the user tries to start one.
            return List.of();
        }
    }
}
