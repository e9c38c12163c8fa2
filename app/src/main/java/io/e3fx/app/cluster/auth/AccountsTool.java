package io.e3fx.app.cluster.auth;

import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Role;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Optional;

/**
 * The Access page, which manages users and roles and reconnects when a change requires it. Confined to the FX thread.
 */
public final class AccountsTool implements Tool {

    private static final String ID = "access";

    /** Opens the page. */
    public static final AppCommand OPEN = new AppCommand("accessPage", Icon.USERS, "Shortcut+4", AppCommand.Place.RAIL);

    public static final List<AppCommand> COMMANDS = List.of(OPEN);

    private final Page page;
    private final AccountsViewModel model;
    private final Subscriptions subscriptions = new Subscriptions();

    public AccountsTool(Page page, ClusterAccounts accounts) {
        this.page = page;
        this.model = new AccountsViewModel(accounts, page.context().background());
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        PageContext context = page.context();
        AccountsView view = new AccountsView(model, context.texts(), context.failureMessages(), this::openDialog);
        if (page.cluster().session().isSnapshot()) {
            view.hideCommands();
        }
        panes.addPage(ID, page.text("page.access"), Icon.USERS, view);
        commands.on(OPEN, () -> panes.open(ID));
        subscriptions.add(view::close);
        subscriptions.add(page.safeguard().readOnlyProperty().subscribe(model::setReadOnly));
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    /** Prompts for a user name and password without opening the Access page. */
    public static void signIn(Page page) {
        page.cluster()
                .session()
                .accounts()
                .ifPresent(accounts -> new AccountsTool(page, accounts).openDialog(Action.SIGN_IN));
    }

    private void openDialog(Action action) {
        AccountSelection selection = model.selectionProperty().get();
        Runnable dialog = () -> new AccountDialog(page, action, model, form -> done(action, selection, form)).show();
        if (action == Action.SIGN_IN) {
            dialog.run();
        } else {
            page.safeguard()
                    .confirmIfProduction(
                            page.text("accounts." + action + ".title", action.targetName(selection)), dialog);
        }
    }

    private void done(Action action, AccountSelection selection, AccountForm form) {
        String name = form.name().isEmpty() ? action.targetName(selection) : form.name();
        boolean isOwnPassword =
                action == Action.SET_PASSWORD && selection.currentUser().equals(Optional.of(name));
        if (action == Action.SIGN_IN && page.cluster().statusProperty().get().needsLogin()) {
            page.host().reopen(as(page, form.credentials(), selection), AppCommand.REFRESH);
        } else if (action == Action.SIGN_IN) {
            page.host().open(as(page, form.credentials(), selection));
        } else if (action == Action.ENABLE || isOwnPassword) {
            // The cluster now rejects the page's previous credentials.
            String user = isOwnPassword ? name : Role.ROOT;
            page.host().reopen(as(page, new Credentials(user, form.password()), selection), OPEN);
        } else {
            page.host().toast(page.text("accounts." + action + ".done", name));
        }
    }

    /** Returns the connection settings for accessing the cluster as the given user. */
    static ConnectionSettings as(Page page, Credentials who, AccountSelection selection) {
        return page.cluster().session().access().as(who, selection.accounts().orElse(Accounts.UNKNOWN));
    }
}
