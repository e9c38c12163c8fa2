package io.e3fx.app.shell;

import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.keys.editor.Drafts;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CopyDestination;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Notice;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.Ownership;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.shell.workspace.ClusterPages;
import io.e3fx.app.shell.workspace.PagesHost;
import io.e3fx.app.shell.workspace.TreeClipboard;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.RecentExports;
import io.e3fx.app.ui.WriteGate;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Credentials;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Tab;
import javafx.stage.Window;

/** The window's services for the pages of one tab. Confined to the FX thread. */
final class TabHost extends WindowMessages implements PagesHost {

    /** The parts of the window that all tabs use. */
    record Shared(
            Window window,
            ClusterTabs tabs,
            PageFactory factory,
            Toasts toasts,
            StatusLine statusLine,
            TreeClipboard clipboard,
            RemoteTabs remoteTabs,
            ConnectionEdits edits,
            SnapshotTabs snapshots,
            LocalCommands local,
            Supplier<List<MemberLayout>> localMembers) {}

    private final ClusterTabs tabs;
    private final Shared shared;
    private final SettingsStore settingsStore;
    private final Drafts drafts;
    private final PageContext context;
    private Optional<Tab> ownTab = Optional.empty();
    private String ownTitle = "";
    private BooleanProperty offersActions = new SimpleBooleanProperty(true);

    TabHost(Shared shared, SettingsStore settingsStore, Drafts drafts, PageContext context) {
        super(shared.window(), shared.toasts(), context.texts());
        this.tabs = shared.tabs();
        this.shared = shared;
        this.settingsStore = settingsStore;
        this.drafts = drafts;
        this.context = context;
    }

    /** Records the tab and its title. Pages that are replaced or closed keep that title in their toasts. */
    void placeIn(Tab tab) {
        ownTab = Optional.of(tab);
        ownTitle = tab.getText();
    }

    @Override
    Optional<String> clusterName() {
        return ownTab.filter(tab -> tabs.hasOtherThan(tab::equals)).map(_ -> ownTitle);
    }

    @Override
    ObservableValue<Boolean> offersActions() {
        // A task that the closing has cancelled reports afterwards.
        boolean isClosed = ownTab.isPresent() && tabs.all().stream().noneMatch(pages -> equals(pages.host()));
        return isClosed ? new SimpleBooleanProperty(false) : offersActions;
    }

    @Override
    public void withdrawActions() {
        offersActions.set(false);
        offersActions = new SimpleBooleanProperty(true);
    }

    @Override
    public void openSnapshot(Path file, long revision) {
        shared.snapshots().open(file, revision);
    }

    @Override
    public void compareWithSnapshot(ShownCluster cluster, Optional<Path> suggested) {
        String root = TreePath.ROOT.toString();
        shared.snapshots().chooseFor(cluster, suggested, snapshot -> {
            if (cluster.source().isPast()) {
                cluster.readLive();
            }
            follow(cluster, new Link.Compare(snapshot, root, root, /* isRestore= */ true));
        });
    }

    @Override
    public void followWithSnapshot(ShownCluster cluster, Function<ShownCluster, Link> link) {
        shared.snapshots().chooseFor(cluster, Optional.empty(), snapshot -> follow(cluster, link.apply(snapshot)));
    }

    @Override
    public void startLocalCopy(Path snapshot, long revision) {
        shared.local().create(Optional.of(snapshot), revision);
    }

    @Override
    public void startLocalCluster(ShownCluster page) {
        tabs.tabOf(page).flatMap(ClusterTabs::local).ifPresent(shared.local()::start);
    }

    @Override
    public List<ShownCluster> clusters() {
        return tabs.clusters();
    }

    @Override
    public void editConnection(ShownCluster page) {
        tabs.tabOf(page).ifPresent(shared.edits()::edit);
    }

    @Override
    public void notice(ShownCluster cluster, Optional<Notice> notice) {
        List<Object> keyspace =
                List.of(cluster.session().clusterId(), ownership(cluster).own().addresses());
        shared.statusLine().notice(keyspace, notice, () -> tabs.show(cluster));
    }

    @Override
    public void open(ShownCluster page, ConnectionSettings access) {
        tabs.tabOf(page).ifPresent(tab -> shared.remoteTabs().openAs(tab, access));
    }

    @Override
    public void reopen(ShownCluster page, ConnectionSettings access, AppCommand then) {
        tabs.tabOf(page).ifPresent(tab -> {
            Workspace renewed = ClusterTabs.pages(tab).orElseThrow().renew(apiOf(page), access);
            settingsStore.rememberKeyspace(access);
            shared.remoteTabs().signedIn(tab, access);
            renewed.run(then);
        });
    }

    @Override
    public Optional<Runnable> passwordSaver(ShownCluster page) {
        return tabs.tabOf(page)
                .filter(tab -> ClusterTabs.remote(tab)
                        .filter(state -> state.pending().isEmpty() && !state.usesKeychain())
                        .isPresent())
                .map(tab -> () -> shared.remoteTabs().rememberPassword(tab));
    }

    @Override
    public void signInToOtherApi(ShownCluster page, Credentials login) {
        tabs.pagesOf(page).ifPresent(pages -> pages.signIn(apiOf(page).other(), login));
    }

    @Override
    public void showOtherCluster(ShownCluster page, ConnectionSettings access) {
        tabs.tabOf(page).ifPresent(tab -> {
            MemberActions actions =
                    tabs.workspaceOf(page).orElseThrow().cluster().memberActions();
            shared.remoteTabs().switching(tab, access);
            tabs.renew(tab, access, () -> shared.factory().create(access, actions));
        });
    }

    @Override
    public Workspace showOtherApi(ShownCluster cluster) {
        ClusterPages pages = tabs.pagesOf(cluster).orElseThrow();
        pages.show(apiOf(cluster).other());
        settingsStore.rememberKeyspace(pages.access());
        if (tabs.selected().equals(Optional.of(pages))) {
            tabs.focusPage();
        }
        return pages.shown();
    }

    private static ApiVersion apiOf(ShownCluster page) {
        return page.session().access().api();
    }

    @Override
    public List<MemberLayout> localMembers() {
        return shared.localMembers().get();
    }

    @Override
    public String title(ShownCluster cluster) {
        return tabs.title(cluster);
    }

    @Override
    public String tabName(ShownCluster cluster) {
        return tabs.name(cluster);
    }

    @Override
    public Ownership ownership(ShownCluster cluster) {
        String name = tabs.tabOf(cluster)
                .flatMap(ClusterTabs::remote)
                .map(RemoteTab::name)
                .orElse("");
        return settingsStore.ownership(name, cluster.session().access());
    }

    @Override
    public boolean isWritable(ShownCluster cluster) {
        return tabs.workspaceOf(cluster).filter(Workspace::isWritable).isPresent();
    }

    @Override
    public void follow(ShownCluster cluster, Link link) {
        tabs.workspaceOf(cluster).ifPresent(page -> {
            tabs.show(cluster);
            page.follow(link);
        });
    }

    @Override
    public ObjectProperty<RecentExports> recentExports() {
        return settingsStore.exportsProperty();
    }

    @Override
    public void onOtherCluster(Workspace page, Consumer<Workspace> action) {
        List<Workspace> others = tabs.all().stream()
                .map(ClusterPages::shown)
                .filter(other -> !other.equals(page) && !other.isSnapshot() && !other.isCovered())
                // The first one is suggested.
                .sorted(Comparator.comparing(other -> other.gate().isProduction()))
                .toList();
        Consumer<Workspace> shown = other -> {
            tabs.show(other.cluster());
            preview(other, action, () -> tabs.show(page.cluster()));
        };
        if (others.size() == 1) {
            shown.accept(others.getFirst());
        } else {
            // A ComboBox would show a workspace itself instead of its label, because it is a node.
            List<ShownCluster> clusters =
                    others.stream().<ShownCluster>map(Workspace::cluster).toList();
            ComboBox<ShownCluster> choice = new Controls(page.texts(), "restoreTo")
                    .choice("cluster", clusters, cluster -> asDestination(cluster, title(cluster)));
            choice.setId("other-cluster");
            new Form(window(), Icon.COPY, page.texts(), "restoreTo")
                    .input(choice.getAccessibleText(), choice)
                    .confirm(() -> shown.accept(others.get(clusters.indexOf(choice.getValue()))));
        }
    }

    private String asDestination(ShownCluster cluster, String name) {
        boolean isMarked = tabs.workspaceOf(cluster)
                .filter(Workspace::isMarkedAsProduction)
                .isPresent();
        boolean saysSo = WriteGate.saysProduction(name, context.texts());
        return isMarked && !saysSo ? context.texts().get("destination.production", name) : name;
    }

    @Override
    public List<CopyDestination> copyDestinations(Workspace source) {
        List<CopyDestination> all = new ArrayList<>();
        for (ClusterPages pages : tabs.all()) {
            Workspace shown = pages.shown();
            if (!shown.isSnapshot() && !shown.isCovered()) {
                String name = asDestination(shown.cluster(), tabName(shown.cluster()));
                for (ApiVersion api : pages.apisFor(source)) {
                    all.add(new CopyDestination(
                            shown.cluster(),
                            name,
                            api.toString(),
                            pages.access().with(api)));
                }
            }
        }
        return all;
    }

    @Override
    public void onDestination(Workspace page, CopyDestination destination, Consumer<Workspace> action) {
        tabs.pagesOf(destination.tab()).ifPresent(pages -> {
            if (pages.access().api() != destination.access().api()) {
                showOtherApi(pages.shown().cluster());
                pages.forgetAlarms();
            }
            tabs.show(pages.shown().cluster());
            preview(pages.shown(), action, () -> {
                if (destination.access().api() != apiOf(destination.tab())) {
                    showOtherApi(pages.shown().cluster());
                }
                showAgain(page);
            });
        });
    }

    private void showAgain(Workspace page) {
        tabs.pagesOf(page.cluster())
                .map(ClusterPages::shown)
                .filter(shown -> !shown.equals(page))
                .ifPresent(shown -> showOtherApi(shown.cluster()));
        tabs.show(page.cluster());
    }

    /** Opens a preview, and goes back if it or a later confirmation is closed without starting a task. */
    private void preview(Workspace destination, Consumer<Workspace> open, Runnable goBack) {
        long tasksBefore = destination.startedTaskCount();
        open.accept(destination);
        if (!Dialogs.isAnyOpen(window())) {
            // The destination has rejected the action, and its warning refers to that tab.
            return;
        }
        Dialogs.afterLastCloses(window(), context.background().mailbox(), () -> {
            if (destination.startedTaskCount() == tasksBefore
                    && tabs.workspace().equals(Optional.of(destination))) {
                goBack.run();
                tabs.focusPage();
            }
        });
    }

    @Override
    public Drafts drafts() {
        return drafts;
    }

    @Override
    public TreeClipboard clipboard() {
        return shared.clipboard();
    }

    @Override
    public ObservableValue<Integer> liveTabCountProperty() {
        return tabs.liveCountProperty();
    }
}
