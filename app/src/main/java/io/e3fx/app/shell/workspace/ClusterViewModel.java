package io.e3fx.app.shell.workspace;

import io.e3fx.app.cluster.health.HealthViewModel;
import io.e3fx.app.cluster.members.Downtime;
import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.cluster.timeline.TimelineViewModel;
import io.e3fx.app.keys.changes.TasksViewModel;
import io.e3fx.app.keys.changes.UndoViewModel;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.keys.live.LiveReads;
import io.e3fx.app.keys.tabs.KeyTabsViewModel;
import io.e3fx.app.keys.tabs.TabsSync;
import io.e3fx.app.keys.tree.Browsing;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.local.LocalMembers;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.local.experiments.ExperimentsViewModel;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.MarkedKeys;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.SelectedKeys;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.WriteTimes;
import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.session.connection.LocalLogin;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.session.members.MemberPoll;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.app.ssh.ProcessTunnel;
import io.e3fx.app.ui.FxBatch;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.FailureRank;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.run.LogStore;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.keyspace.undo.JournalEntry;
import io.e3fx.keyspace.undo.JournaledKeys;
import io.e3fx.launcher.cluster.KnownCluster;
import java.time.InstantSource;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.util.Subscription;

/**
 * An open cluster: its session and the view-models that track it. Other features subscribe to watch updates with {@link
 * #onWatchUpdates}. Confined to the FX thread.
 */
public final class ClusterViewModel implements ShownCluster, AutoCloseable {

    private final MemberActions memberActions;
    private final KeyspaceSession session;
    private final GuardTracker kubernetes;
    private final TasksViewModel tasks;
    private final UndoViewModel changes;
    private final ReadOnlyObjectWrapper<KeySource> source;
    private final LiveReads live;
    private final KeyTreeViewModel keys;
    private final EditorViewModel editor;
    private final KeyTabsViewModel tabs;
    private final MarkedKeys bookmarks = new MarkedKeys();
    private final MarkedKeys watched = new MarkedKeys();
    private final ObjectProperty<Browsing> browsing = new SimpleObjectProperty<>(Browsing.NONE);
    private final MembersViewModel members;
    private final TimelineViewModel timeline;
    private final HealthViewModel health;
    private final List<Consumer<List<LoggedRequest>>> requestListeners = new ArrayList<>();
    private final Recoveries recoveries = new Recoveries(() -> this.watch.isConnected());
    private final PageContext context;
    private final InstantSource leaseClock;
    private final WriteTimes writeTimes;

    private final List<Consumer<? super List<WatchUpdate>>> listeners = new ArrayList<>();
    private final ReadOnlyObjectWrapper<ConnectionStatus> status =
            new ReadOnlyObjectWrapper<>(ConnectionStatus.CONNECTING);
    private final Subscriptions subscriptions = new Subscriptions();
    private ConnectionStatus watch = ConnectionStatus.CONNECTING;
    private boolean isHandedOver;

    /** Opens the session; {@link #start()} connects it. */
    public ClusterViewModel(
            KeyspaceSession.Opener opener,
            MemberActions memberActions,
            TimelineViewModel timeline,
            PageContext shared) {
        this.timeline = timeline;
        this.memberActions = memberActions;
        context = shared.with(
                shared.background().observingReads(recoveries::readStarted),
                new FailureMessages(shared.texts(), this::knownMembers));
        members = new MembersViewModel(memberActions);

        FxMailbox mailbox = context.background().mailbox();
        FxBatch<WatchUpdate> updates = FxBatch.throttled(mailbox, this::acceptWatchUpdates);
        FxBatch<MemberPoll> polls = new FxBatch<>(mailbox, batch -> batch.forEach(members::accept));
        FxBatch<LoggedRequest> sent =
                new FxBatch<>(mailbox, batch -> requestListeners.forEach(listener -> listener.accept(batch)));
        session = opener.open(updates::add, polls::add, sent::add);
        kubernetes = new GuardTracker(session, context.background());

        health = new HealthViewModel(session, memberActions, members.advice(context.texts()), context.clock());
        requestListeners.add(health::acceptRequests);
        Runnable checkHealth =
                () -> health.accept(members.clusterProperty().get(), members.knownCauses(), status.get());
        subscriptions.add(members.cardsProperty().subscribe(checkHealth));
        subscriptions.add(status.map(ConnectionStatus::state)
                .subscribe((_, _) ->
                        health.reassess(members.clusterProperty().get(), members.knownCauses(), status.get())));
        leaseClock = session.isSnapshot() ? InstantSource.fixed(context.clock().instant()) : context.clock();

        tasks = new TasksViewModel(context.background(), () -> session().newQuotaGuard());
        LogStore logs = context.journals()
                .of(
                        () -> session.clusterId().orElse(""),
                        Address.join(session.access().storageKeys()));
        changes = new UndoViewModel(
                kubernetes.guard().guard(session.keys()),
                logs,
                tasks,
                context.background(),
                context.clock(),
                this::acceptSilent);
        live = new LiveReads(access(), context.background());
        source = new ReadOnlyObjectWrapper<>(live.source());
        keys = new KeyTreeViewModel(session.access().start(), access().hiddenPrefix(), live, context.failureMessages());
        editor = new EditorViewModel(live, context.clock(), new TreeDirectories(keys));
        // The editor must first get the events that have changed the tree.
        subscriptions.add(keys.subscribe((_, _) -> mailbox.post(editor::followTree)));
        writeTimes = new WriteTimes(context.clock(), ZoneId.systemDefault());
        subscriptions.add(recoveries::clear);
        onRecovery(live::recover);
        tabs = new KeyTabsViewModel(editor::draftKeys);
        subscriptions.add(new TabsSync(keys, tabs, editor).follow());
        subscriptions.add(editor.stateProperty().subscribe((_, _) -> openKey().ifPresent(keys.selection()::noteSeen)));
        subscriptions.add(members.clusterProperty()
                .map(cluster -> cluster.leader().map(ObservedMember::raftTerm))
                .subscribe((_, term) -> {
                    keys.leaderChanged();
                    // A short election can fail a read without ending the watch.
                    if (term.isPresent() && watch.isConnected()) {
                        recoveries.announce();
                    }
                }));
        subscriptions.add(keys.loader().freshnessProperty().subscribe(tree -> status.set(watch.with(tree))));
        subscriptions.add(tabs.tabsProperty().subscribe(this::keepWatching));
        subscriptions.add(watched.pathsProperty().subscribe(this::keepWatching));
        subscriptions.add(changes.journalProperty().subscribe((_, journal) -> {
            // A running task changes the journal many times a second, and each listing makes etcd walk its index.
            if (journal.entries().stream().noneMatch(JournalEntry::isBusy)) {
                keys.refreshVisible();
            }
        }));
    }

    @Override
    public KeyspaceSession session() {
        return session;
    }

    /** Reads and writes keys, recording each write in the journal. */
    @Override
    public JournaledKeys access() {
        return changes.keys();
    }

    @Override
    public ReadOnlyObjectProperty<KeySource> sourceProperty() {
        return source.getReadOnlyProperty();
    }

    @Override
    public void readFrom(KeySource next) {
        if (next.equals(source())) {
            return;
        }
        live.readFrom(next);
        source.set(next);
    }

    @Override
    public KubernetesGuard kubernetesGuard() {
        return kubernetes.guard();
    }

    @Override
    public ReadOnlyObjectProperty<KubernetesGuard.State> guardStateProperty() {
        return kubernetes.stateProperty();
    }

    /** The changes made through this window. */
    public UndoViewModel changes() {
        return changes;
    }

    /** The bulk operations on keys. */
    public TasksViewModel tasks() {
        return tasks;
    }

    @Override
    public KeyTreeViewModel keys() {
        return keys;
    }

    @Override
    public EditorViewModel editor() {
        return editor;
    }

    @Override
    public boolean isSelectionInTable() {
        return keys.selection().isInTable();
    }

    @Override
    public boolean isKeyRowSelected() {
        return keys.selection().isInTable()
                && keys.selection().count() == 1
                && keys.selectedProperty()
                        .get()
                        .filter(path -> !isDirectory(path))
                        .isPresent();
    }

    @Override
    public SelectedKeys selection() {
        List<TreePath> paths = keys.selectedKeys();
        Map<TreePath, Long> revisions = keys.selection().modRevisions(this::isOwn);
        Optional<KeyNode> open = openKey();
        open.ifPresent(key -> revisions.put(key.path().asPlainPath(), key.modRevision()));
        if (paths.isEmpty() && open.isPresent()) {
            // A v3 key can have keys below it, which the editor does not show.
            TreePath path = open.get().path();
            paths = List.of(access().revisions().isPresent() ? path.asOwnKey() : path);
        }
        return new SelectedKeys(this, source(), paths, revisions);
    }

    @Override
    public Optional<KeyCount> countBelow(TreePath directory) {
        return keys.counts().of(TreeEntry.directory(directory, 0));
    }

    @Override
    public Subscription onTreeChange(Runnable listener) {
        return keys.subscribe((_, _) -> listener.run());
    }

    @Override
    public void replaceShown(TreePath path) {
        tabs.replaceShown(path);
    }

    public KeyTabsViewModel tabs() {
        return tabs;
    }

    ObjectProperty<Browsing> browsingProperty() {
        return browsing;
    }

    public MarkedKeys bookmarks() {
        return bookmarks;
    }

    /** The keys and directories for which the user is notified of changes by other clients. */
    public MarkedKeys watched() {
        return watched;
    }

    public HealthViewModel health() {
        return health;
    }

    public MembersViewModel members() {
        return members;
    }

    /** Returns the cluster's timeline, which its v2 and v3 pages share. */
    public TimelineViewModel timeline() {
        return timeline;
    }

    public MemberActions memberActions() {
        return memberActions;
    }

    @Override
    public Optional<String> loginAdvice() {
        return statusProperty().get().needsLogin()
                ? memberActions.loginAdvice(session().access())
                : Optional.empty();
    }

    @Override
    public ReadOnlyObjectProperty<ConnectionStatus> statusProperty() {
        return status.getReadOnlyProperty();
    }

    @Override
    public void onRequests(Consumer<List<LoggedRequest>> listener) {
        requestListeners.add(listener);
    }

    @Override
    public void onRecovery(Runnable listener) {
        recoveries.add(listener);
    }

    @Override
    public ObservableValue<Boolean> stopped() {
        return members.downtimeProperty().map(Optional::isPresent);
    }

    /** The services for this cluster's panes and dialogs. */
    PageContext context() {
        return context;
    }

    private FailureMessages.Members knownMembers() {
        if (memberActions.isStopped()) {
            return FailureMessages.Members.STOPPED;
        }
        return members.clusterProperty().get().upCount() > 0
                ? FailureMessages.Members.SOME_UP
                : FailureMessages.Members.SILENT;
    }

    /**
     * Returns the clock that schedules lease polls. For a snapshot file the clock stands still, so each lease is read
     * only once.
     */
    InstantSource leaseClock() {
        return leaseClock;
    }

    /** Whether the local cluster is still starting. */
    public boolean isStarting() {
        return memberActions.isStarting();
    }

    /** Whether the entered addresses do not respond, but the first attempt at the remembered members has not ended. */
    public boolean isTryingOtherMembers() {
        ConnectionStatus now = status.get();
        boolean isSilent =
                now.failure().filter(failure -> failure.is(Reason.UNREACHABLE)).isPresent();
        return isSilent && now.endpoint().isEmpty() && session.isTryingOtherMembers();
    }

    /** Present if the page is disconnected because its local cluster is not running. */
    public Optional<Downtime> downtime() {
        return status.get().state() == ConnectionStatus.State.STALE ? memberActions.downtime() : Optional.empty();
    }

    /**
     * Whether the page is disconnected, and its tree has no keys. An empty keyspace still counts as data,
     * unless its cluster has stopped, so that an election does not replace it.
     */
    public boolean lacksData() {
        boolean isDisconnected = status.get().state() == ConnectionStatus.State.STALE;
        if (!isDisconnected || !(source() instanceof KeySource.Live)) {
            return false;
        }
        return keys.treeProperty()
                .get()
                .listed(keys.top())
                .map(top -> top.children().isEmpty() && downtime().isPresent())
                .orElse(true);
    }

    /** The experiments; absent unless the cluster is local. */
    public Optional<ExperimentsViewModel> experiments() {
        return local().map(LocalViewModel::experiments);
    }

    /** Empty unless the cluster is local. */
    Optional<LocalViewModel> local() {
        return memberActions instanceof LocalMembers local ? Optional.of(local.cluster()) : Optional.empty();
    }

    @Override
    public void onWatchUpdates(Consumer<? super List<WatchUpdate>> listener) {
        listeners.add(listener);
    }

    @Override
    public boolean isOwn(TreePath key, long modRevision) {
        return changes.ownActivity(key, modRevision).isPresent();
    }

    @Override
    public WriteTimes writeTimes() {
        return writeTimes;
    }

    @Override
    public boolean hasGranted(long lease) {
        return access().hasGranted(lease);
    }

    /** Connects, and shows the start directory. */
    void start() {
        keys.open(keys.top());
        keys.display(keys.top());
        session.start();
    }

    /** Connects again at once. This may show a tunnel's prompt, so call it only for an action of the user. */
    void reconnect() {
        boolean blamesCertificate = status.get().failure().map(FailureRank::of).orElse(null) == FailureRank.CERTIFICATE;
        session.access().via().ifPresent(blamesCertificate ? ProcessTunnel::fetchFilesAgain : ProcessTunnel::retry);
        session.reconnect();
        session.retryNow();
    }

    @Override
    public void close() {
        subscriptions.close();
        if (!isHandedOver) {
            changes.close();
        }
        tasks.close();
        context.background().scheduler().start("session-close", session::close);
    }

    @Override
    public String memberName(Endpoint endpoint) {
        return members.clusterProperty()
                .get()
                .at(endpoint)
                .map(ObservedMember::name)
                .orElse(endpoint.authority());
    }

    void whileOpen(Subscription subscription) {
        subscriptions.add(subscription);
    }

    /** Lets the undo history outlive {@link #close}. The caller must close the result. */
    UndoViewModel handOverChanges() {
        isHandedOver = true;
        changes.handOver();
        return changes;
    }

    void setHidden(boolean isHidden) {
        session.setHidden(isHidden);
        keys.setHidden(isHidden);
    }

    /** Keeps the open keys watched, and everything for which the user has turned on notifications. */
    private void keepWatching() {
        session.keepWatching(Stream.concat(
                        tabs.paths().stream().filter(path -> !path.isRoot()).map(path -> KeyRange.of(path.key())),
                        watched.pathsProperty().get().stream().flatMap(path -> path.ranges().stream()))
                .collect(Collectors.toSet()));
    }

    private record TreeDirectories(KeyTreeViewModel keys) implements EditorViewModel.Directories {
        @Override
        public Optional<KeyNode> known(TreePath path) {
            return keys.knownDirectory(path);
        }

        @Override
        public boolean isRequested(TreePath path) {
            return keys.loader().isRequested(path);
        }

        @Override
        public void load(TreePath path) {
            if (!isRequested(path)) {
                keys.loader().reload(path);
            }
        }
    }

    private void acceptWatchUpdates(List<WatchUpdate> updates) {
        writeTimes.accept(updates);
        live.accept(updates);
        listeners.forEach(listener -> listener.accept(updates));
        boolean hadOutage = false;
        for (WatchUpdate update : updates) {
            hadOutage |= watch.since().isPresent();
            boolean wasNarrowed = watch.state() == ConnectionStatus.State.NARROWED;
            watch = watch.after(update);
            kubernetes.accept(update, wasNarrowed);
        }
        status.set(watch.with(keys.loader().freshnessProperty().get()));
        if (hadOutage && watch.since().isEmpty()) {
            recoveries.announce();
        }
    }

    /**
     * Passes a change made by this app to the tree and the listeners. This is for changes that the watch does not
     * report: in v2, writes to hidden keys and TTL refreshes.
     */
    private void acceptSilent(Event event) {
        if (access().hiddenPrefix().isEmpty() && !session.has(Trait.SILENT_REFRESH)) {
            return;
        }
        List<WatchUpdate> updates = List.of(new WatchUpdate.Changed(event));
        writeTimes.accept(updates);
        live.acceptSilent(event);
        listeners.forEach(listener -> listener.accept(updates));
    }

    @Override
    public ConnectionSettings shellAccess() {
        boolean lacksAuth = memberActions instanceof LocalMembers own
                && !own.state().settings().security().auth();
        if (lacksAuth && LocalLogin.usesFile(session().access())) {
            return session().access().withoutCredentials();
        }
        boolean isOutdated = memberActions instanceof LocalMembers local
                && !local.state().connection().map(LocalLogin::usesFile).orElse(false);
        return isOutdated || loginAdvice().isPresent()
                ? LocalLogin.prompting(session().access())
                : session().access();
    }

    @Override
    public void verifyLogin(Consumer<ConnectionSettings> action) {
        if (memberActions instanceof LocalMembers local) {
            local.cluster().verifyLogin(session().access(), action);
        } else {
            action.accept(shellAccess());
        }
    }

    @Override
    public boolean admitsOtherMachines() {
        return memberActions() instanceof LocalMembers local
                && local.state().settings().admitsOtherMachines();
    }

    @Override
    public Optional<KnownCluster> localCluster() {
        return local().map(local -> new KnownCluster(local.folder()));
    }
}
