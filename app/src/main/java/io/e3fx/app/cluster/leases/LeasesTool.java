package io.e3fx.app.cluster.leases;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.lease.Lease;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.StringProperty;
import javafx.scene.control.Button;

/** The Leases page. Confined to the FX thread. */
public final class LeasesTool implements LeasesView.Actions, Tool {

    private static final String ID = "leases";

    /** Opens the page. */
    public static final AppCommand OPEN = new AppCommand(ID, Icon.CLOCK, "Shortcut+3", AppCommand.Place.RAIL);

    public static final List<AppCommand> COMMANDS = List.of(OPEN);

    private final Page page;
    private final Optional<LeasesViewModel> model;
    private final Subscriptions subscriptions = new Subscriptions();
    private Runnable showKeys = () -> {};

    /**
     * Creates the tool.
     *
     * @param leases empty if the page's API does not support leases
     */
    public LeasesTool(Page page, Optional<LeasesViewModel> leases) {
        this.page = page;
        this.model = leases;
    }

    /** Adds the Leases page, or a placeholder if the API does not support leases. */
    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        showKeys = () -> commands.run(AppCommand.FOCUS_TREE);
        model.ifPresentOrElse(leases -> add(leases, panes), () -> addUnsupported(commands, panes));
        commands.on(OPEN, () -> panes.open(ID));
    }

    private void addUnsupported(CommandTable commands, ToolPanes panes) {
        EmptyState empty = new EmptyState();
        Button other = Nodes.button(Icon.KEY, page.text("leases.showV3"), () -> commands.run(AppCommand.OTHER_API));
        empty.display(Icon.CLOCK, page.text("leases.title"), page.text("leases.v2"), other);
        panes.addPage(ID, page.text("leases.title"), Icon.CLOCK, empty);
    }

    private void add(LeasesViewModel leases, ToolPanes panes) {
        PageContext context = page.context();
        LeasesView view = new LeasesView(leases, context.texts(), context.failureMessages(), this);
        StringProperty badge = panes.addPage(ID, page.text("leases.title"), Icon.CLOCK, view);
        if (page.cluster().session().isSnapshot()) {
            view.showStoredLeases();
        }
        leases.onKeepAliveStopped(this::keepAliveStopped);
        subscriptions.add(view::close);
        subscriptions.add(leases::close);
        subscriptions.add(page.safeguard().keysReadOnlyProperty().subscribe(view::setReadOnly));
        subscriptions.add(leases.keptAliveProperty()
                .subscribe(keptAlive -> badge.set(keptAlive.isEmpty() ? "" : Texts.number(keptAlive.size()))));
    }

    @Override
    public void reveal(Key key) {
        showKeys.run();
        page.cluster().keys().reveal(key);
    }

    @Override
    public void copy(Lease lease) {
        page.host().copy(lease.name(), page.text("leases.column.id"));
    }

    @Override
    public void revoke(Lease lease) {
        confirmRevoke(lease, "revoke.sentence");
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private void confirmRevoke(Lease lease, String message) {
        if (page.safeguard().mayWrite()) {
            new RevokeDialog(
                            page.host().window(),
                            lease,
                            page.text(message, lease.keyCount()),
                            page.context().texts(),
                            () -> {
                                if (lease.keyCount() > 1) {
                                    page.safeguard()
                                            .confirmIfProduction(
                                                    page.text("revoke.title", lease.name()), () -> revokeNow(lease));
                                } else {
                                    revokeNow(lease);
                                }
                            })
                    .show();
        }
    }

    private void revokeNow(Lease lease) {
        page.safeguard()
                .beforeChanging(
                        lease.keys(),
                        () -> model.ifPresent(leases -> leases.revoke(
                                lease,
                                changed -> revoked(lease, changed),
                                failure -> page.host()
                                        .warn(page.context().failureMessages().apply(failure)))));
    }

    private void revoked(Lease lease, Optional<Lease> changed) {
        changed.ifPresentOrElse(
                current -> confirmRevoke(current, "revoke.changed"),
                () -> page.host().toast(page.text("revoke.done", lease.name(), lease.keyCount())));
    }

    private void keepAliveStopped(long id, Optional<EtcdException> reason) {
        page.host()
                .warn(page.text(
                        "leases.ended",
                        Lease.name(id),
                        reason.map(page.context().failureMessages()).orElseGet(() -> page.text("leases.ended.gone"))));
    }
}
