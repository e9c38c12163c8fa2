package io.e3fx.app.shell.workspace;

import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.cluster.timeline.TimelineViewModel;
import io.e3fx.app.keys.browser.CountTexts;
import io.e3fx.app.local.LocalMembers;
import io.e3fx.app.local.experiments.ExperimentsViewModel;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.Safeguard;
import io.e3fx.app.session.KeyCounts;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.Keyspaces;
import io.e3fx.app.session.SnapshotSession;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.ui.ConnectionTags;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.UnexpectedReplyException;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.kv.KeyCount;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;
import javafx.util.Subscription;

/**
 * The content of a cluster's tab: a page for each keyspace, of which one is shown. A page is created when it is first needed
 * and keeps its state until the tab is closed. Confined to the FX thread.
 */
public final class ClusterPages extends StackPane implements AutoCloseable {

    private static final int NOT_FOUND = 404;

    private final MemberActions actions;
    private final SettingsStore settingsStore;
    private final PageContext context;
    private final PagesHost host;
    private final Keyspaces keyspaces;
    private final TimelineViewModel timeline;
    private final Subscription measuring;
    private final Map<ApiVersion, Workspace> pages = new EnumMap<>(ApiVersion.class);
    private final ReadOnlyObjectWrapper<Workspace> shown = new ReadOnlyObjectWrapper<>();
    private final ObjectProperty<KeyCounts> counts = new SimpleObjectProperty<>(KeyCounts.NONE);
    private final Optional<SnapshotSession> snapshot;
    private final KeptHistories histories = new KeptHistories(this::reportLostHistory);
    private final BorderPane holder = new BorderPane();
    private final TotalBadge total = Nodes.unshrinkable(new TotalBadge());
    private final ConnectionTags tags;
    private final ObservableValue<Boolean> isOnScreen = Nodes.onScreen(this);
    private KeyCounts detected = KeyCounts.NONE;
    private boolean isV3Borrowed;
    private boolean isUnlocked;
    private boolean isClosed;

    /** Connects to the cluster, and shows its v2 or v3 keyspace, as the connection settings specify. */
    public ClusterPages(
            ConnectionSettings access,
            MemberActions actions,
            SettingsStore settingsStore,
            PageContext context,
            PagesHost host) {
        this(access, Optional.empty(), actions, settingsStore, context, host);
    }

    /** Shows a snapshot, and takes responsibility for closing it. */
    public ClusterPages(SnapshotSession snapshot, SettingsStore settingsStore, PageContext context, PagesHost host) {
        this(snapshot.access(), Optional.of(snapshot), MemberActions.none(), settingsStore, context, host);
    }

    private ClusterPages(
            ConnectionSettings access,
            Optional<SnapshotSession> snapshot,
            MemberActions actions,
            SettingsStore settingsStore,
            PageContext context,
            PagesHost host) {
        this.snapshot = snapshot;
        this.actions = actions;
        this.settingsStore = settingsStore;
        this.context = context;
        this.host = host;
        this.timeline = new TimelineViewModel(actions instanceof LocalMembers, context.clock());
        this.keyspaces = new Keyspaces(now -> context.background().mailbox().post(() -> accept(now)), context.clock());
        timeline.setOnClusterChanged(keyspaces::checkHealthAgain);
        measuring = actions instanceof LocalMembers local
                ? local.measureWith(timeline)
                        .and(local.cluster().experiments().running().subscribe(timeline::setExperimenting))
                : Subscription.EMPTY;

        holder.setMinSize(0, 0);
        getChildren().add(holder);
        show(open(access));
        ObservableValue<Safeguard> safeguard = shown.map(page -> page.isSnapshot() ? null : page.safeguard());
        tags = new ConnectionTags(
                safeguard.flatMap(Safeguard::markedProperty).orElse(false),
                safeguard.flatMap(Safeguard::readOnlyProperty).orElse(false),
                context.texts());
        isOnScreen.subscribe(_ -> countIfVisible());
    }

    /** Returns the tab's label that shows the number of keys in the displayed keyspace. */
    public Node total() {
        return total;
    }

    /** Returns the tab's tags, which show the safeguards of the displayed keyspace. */
    public Node tags() {
        return tags;
    }

    public PagesHost host() {
        return host;
    }

    public ObservableValue<Workspace> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    public Workspace shown() {
        return shown.get();
    }

    public ConnectionSettings access() {
        return access(shown());
    }

    /** The pages created so far, with the displayed page first. */
    public List<Workspace> all() {
        return Stream.concat(Stream.of(shown()), pages.values().stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the APIs that may receive the source's keys, with the likeliest first. A new or reset local cluster shows v3
     * without the user's choice, so v2 keys go to its v2 API.
     */
    public List<ApiVersion> apisFor(Workspace source) {
        ApiVersion api = access().api();
        if (!hasOtherApi()) {
            return List.of(api);
        }
        boolean staysInV2 = access(source).api() == ApiVersion.V2 && actions.isLocal();
        ApiVersion likeliest = staysInV2 ? ApiVersion.V2 : api;
        return List.of(likeliest, likeliest.other());
    }

    /** Whether the cluster also serves the other API version. */
    public boolean hasOtherApi() {
        return counts.get().serves(access().api().other());
    }

    /** Shows a node in place of the pages. They are still laid out, so that they can appear without delay. */
    public void cover(Node cover) {
        getChildren().retainAll(holder);
        getChildren().add(cover);
        holder.setVisible(false);
    }

    public void uncover() {
        holder.setVisible(true);
        getChildren().retainAll(holder);
    }

    /** Changes the safeguards of both keyspaces without reconnecting, so that drafts, tasks and undo remain. */
    public void setCautions(Set<WriteCaution> cautions) {
        isUnlocked = false;
        pages.values().forEach(page -> page.safeguard().setCautions(cautions));
    }

    /** Allows changes in both keyspaces of a read-only connection, also on pages that are created later. */
    private void unlock() {
        isUnlocked = true;
        pages.values().forEach(page -> page.safeguard().unlock());
    }

    /** Pauses or resumes the health checks and the reads of the members' metrics. */
    public void setProbing(boolean isProbing) {
        keyspaces.setProbing(isProbing);
    }

    /** Connects all pages without delay. Called when the local cluster has become ready. */
    public void connect() {
        pages.values().forEach(Workspace::connect);
        show(shown());
        countIfVisible();
    }

    /** Shows the page of this keyspace. */
    public void show(ApiVersion api) {
        show(page(api));
    }

    /** Call it before writing to a page that has just been shown, because it has not followed the alarms meanwhile. */
    public void forgetAlarms() {
        shown().forgetAlarms();
    }

    /** Switches to the given keyspace's workspace. The item selected in the navigation rail stays the same. */
    public void show(Workspace page) {
        keyspaces.show(access(page).api());
        Optional.ofNullable(shown.get()).ifPresent(before -> page.panes().showSameAs(before.panes()));
        if (snapshot.isEmpty() && !page.isWaiting()) {
            timeline.follow(page.cluster().session(), page.cluster().members());
        }
        holder.setCenter(page);
        shown.set(page);
        shareOverview();
        showCounts();
    }

    /**
     * Replaces a keyspace's page with a new page that uses the given connection, and returns that. The other API's page
     * is unaffected, because each API has its own users.
     */
    public Workspace renew(ApiVersion api, ConnectionSettings access) {
        Workspace old = Objects.requireNonNull(pages.remove(api));
        old.keys().counts().setActive(false);
        old.panes().lendOverview(Optional.empty());
        histories.keep(old.cluster());
        old.close();
        Workspace page = open(access);
        if (old.equals(shown())) {
            show(page);
        }
        return page;
    }

    /** Closes these pages, and returns new ones. Those get the undo histories if they reach the same cluster. */
    public ClusterPages replaceWith(Supplier<ClusterPages> successor) {
        KeptHistories kept = new KeptHistories(() -> {});
        pages.values().forEach(page -> histories.keep(page.cluster()));
        histories.moveTo(kept);
        close();
        ClusterPages next = successor.get();
        kept.moveTo(next.histories);
        next.pages.values().forEach(page -> next.histories.offer(page.cluster()));
        return next;
    }

    /** Replaces a keyspace's page, if there is one, with a page that has these credentials. */
    public void signIn(ApiVersion api, Credentials login) {
        Workspace old = pages.get(api);
        if (old != null) {
            renew(api, access(old).withCredentials(login, Accounts.UNKNOWN));
        }
    }

    /** Whether this keyspace has a page that is connected. */
    public boolean isConnected(ApiVersion api) {
        Workspace page = pages.get(api);
        return page != null && page.cluster().statusProperty().get().isConnected();
    }

    @Override
    public void close() {
        isClosed = true;
        countIfVisible();
        measuring.unsubscribe();
        timeline.close();
        shown().cluster().experiments().ifPresent(ExperimentsViewModel::cancel);
        keyspaces.close();
        pages.values().forEach(Workspace::close);
        pages.values().forEach(this::reportKeptDrafts);
        histories.close();
    }

    private void reportKeptDrafts(Workspace closed) {
        int draftCount = closed.editor().draftKeys().size();
        if (draftCount > 0) {
            host.toast(context.texts().get("drafts.onClosing", draftCount));
        }
    }

    private void reportLostHistory() {
        host.advise(context.texts().get("connection.undoCleared"));
    }

    private Workspace page(ApiVersion api) {
        Workspace page = pages.get(api);
        return page == null ? open(access().with(api)) : page;
    }

    /** A page that had to sign in may not know the cluster ID that the other API's page has seen. */
    private ConnectionSettings inSameCluster(ConnectionSettings access) {
        Optional<String> seen = pages.values().stream()
                .flatMap(page -> access(page).expectedId().stream())
                .findFirst();
        return access.current().expecting(access.expectedId().or(() -> seen));
    }

    private Workspace open(ConnectionSettings access) {
        PageContext ofApi = access.api() == ApiVersion.V3 ? context.variant(ApiVersion.V3.toString()) : context;
        PageContext own = snapshot.isPresent() ? ofApi.variant("snapshot") : ofApi;
        ClusterViewModel cluster = new ClusterViewModel(
                snapshot.map(SnapshotSession::opener).orElseGet(() -> keyspaces.opener(inSameCluster(access))),
                actions,
                timeline,
                own);
        histories.offer(cluster);
        Workspace page = Workspace.open(cluster, counts, settingsStore, host);
        page.visibleProperty().bind(holder.visibleProperty());
        page.safeguard().setOnLock(() -> setCautions(access().cautions()));
        page.safeguard().setOnUnlock(this::unlock);
        if (isUnlocked) {
            page.safeguard().unlock();
        }
        pages.put(access.api(), page);
        page.keys().counts().totalProperty().subscribe((_, _) -> showCounts());
        countIfVisible();
        cluster.statusProperty()
                .map(ConnectionStatus::failure)
                .subscribe((_, _) -> context.background().mailbox().post(() -> {
                    leaveDisabledV2();
                    shareOverview();
                }));
        // The scene graph must not change while it notifies its listeners.
        page.panes()
                .overviewShown()
                .subscribe((_, _) -> context.background().mailbox().post(this::shareOverview));
        return page;
    }

    /**
     * Shows the v3 page's overview on the v2 page, if this user may use the v3 API. Health, sizes and maintenance belong
     * to the cluster, but only that API has them.
     */
    private void shareOverview() {
        if (isClosed) {
            return;
        }
        boolean isWanted = access().api() == ApiVersion.V2
                && shown().panes().overviewShown().getValue();
        if (isWanted && detected.of(ApiVersion.V3).isPresent() && !pages.containsKey(ApiVersion.V3)) {
            var _ = open(access().with(ApiVersion.V3));
        }
        Workspace v3 = pages.get(ApiVersion.V3);
        isV3Borrowed = isWanted
                && v3 != null
                && detected.serves(ApiVersion.V3)
                && !v3.cluster().statusProperty().get().needsLogin();
        if (v3 != null) {
            v3.panes().lendOverview(isV3Borrowed ? Optional.of(shown().panes()) : Optional.empty());
        }
        countIfVisible();
    }

    private void countIfVisible() {
        boolean isCounting = !isClosed && isOnScreen.getValue();
        keyspaces.setHidden(!isCounting);
        // Keep the v3 page's members current behind the v2 page, so that its overview never opens with old roles.
        keyspaces.setAlwaysPollsV3(isCounting || isV3Borrowed);
        timeline.setHidden(!isCounting);
        for (Workspace page : pages.values()) {
            page.keys().counts().setActive(isCounting && !page.isWaiting());
            boolean isInUse = page.equals(shown.get()) || access(page).api() == ApiVersion.V3;
            page.cluster().setHidden(!isCounting || !isInUse);
        }
    }

    /** Updates the key counts. The count of an open keyspace comes from its key tree. */
    private void showCounts() {
        KeyCounts all = detected;
        for (Workspace page : pages.values()) {
            ApiVersion api = access(page).api();
            Optional<KeyCount> count = page.keys().counts().totalProperty().get();
            all = all.serves(api) ? all.with(api, count) : all;
            if (page.equals(shown.get())) {
                count.ifPresent(known -> total.show(describe(known, page), describe(known.outdated(), page)));
                Nodes.show(total, count.isPresent());
            }
        }
        counts.set(all);
    }

    private String describe(KeyCount count, Workspace page) {
        Texts texts = context.texts();
        String keys = CountTexts.keys(count, texts);
        String scoped = page.keys().top().isRoot()
                ? keys
                : texts.get("count.in", keys, page.keys().top());
        return page.cluster().source() instanceof KeySource.Past past
                ? texts.get("count.at", scoped, past.revision())
                : scoped;
    }

    /**
     * Shows new key counts. If the user watches keys in the keyspace that is not shown, also opens that keyspace's page
     * in the background.
     */
    private void accept(KeyCounts now) {
        if (isClosed) {
            return;
        }
        detected = now;
        shareOverview();
        showCounts();
        ApiVersion other = access().api().other();
        String id = settingsStore.sourceId(keyspaces.clusterId(other).orElse(""), access().with(other));
        boolean isWatched = !settingsStore.marks(id).watched().isEmpty();
        if (isWatched && now.of(other).isPresent() && !pages.containsKey(other)) {
            var _ = open(access().with(other));
        }
    }

    /** Switches to v3 if the tab was last used with v2 and the cluster has since disabled that API. */
    private void leaveDisabledV2() {
        ConnectionStatus status = shown().cluster().statusProperty().get();
        boolean isDisabled = status.endpoint().isEmpty()
                && status.failure().orElse(null) instanceof UnexpectedReplyException notEtcd
                && notEtcd.httpStatus() == NOT_FOUND;
        if (!isClosed && isDisabled && pages.keySet().equals(Set.of(ApiVersion.V2))) {
            renew(ApiVersion.V2, access().with(ApiVersion.V3));
            settingsStore.rememberKeyspace(access());
        }
    }

    private static ConnectionSettings access(Workspace page) {
        return page.cluster().session().access();
    }
}
