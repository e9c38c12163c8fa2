package io.e3fx.app.shell;

import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.session.SnapshotSession;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.SettingsStore;
import io.e3fx.app.shell.workspace.ClusterPages;
import io.e3fx.app.shell.workspace.PagesHost;
import java.util.Optional;
import java.util.function.Supplier;

/** Creates the pages of a tab. Confined to the FX thread. */
final class PageFactory {

    private final SettingsStore settingsStore;
    private final PageContext context;
    private Optional<Supplier<PagesHost>> hosts = Optional.empty();

    PageFactory(SettingsStore settingsStore, PageContext context) {
        this.settingsStore = settingsStore;
        this.context = context;
    }

    /** Must precede the first page. A page can open other tabs, so its host needs the users of this factory. */
    void setHosts(Supplier<PagesHost> newHost) {
        hosts = Optional.of(newHost);
    }

    ClusterPages create(ConnectionSettings access, MemberActions actions) {
        return new ClusterPages(
                access, actions, settingsStore, context, hosts.orElseThrow().get());
    }

    ClusterPages create(SnapshotSession snapshot) {
        return new ClusterPages(
                snapshot, settingsStore, context, hosts.orElseThrow().get());
    }
}
