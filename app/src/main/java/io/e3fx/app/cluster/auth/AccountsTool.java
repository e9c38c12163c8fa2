package io.e3fx.app.cluster.auth;

import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.session.changes.ChangeIntent;
import io.e3fx.app.session.changes.ChangeResult;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Lazy;
import io.e3fx.app.ui.Poll;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.PasswordCheck;
import io.e3fx.client.auth.Role;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.AuthSetup;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The Access page, which manages users and roles and reconnects when a change requires it. Confined to the FX thread.
 */
public final class AccountsTool implements Tool {

    private static final String ID = "access";

    public static final AppCommand OPEN =
            new AppCommand("accessPage", Icon.USERS, "Shortcut+4", AppCommand.Place.RAIL, Needs.NO_DIALOG);

    private final Page page;
    private final ClusterAccounts accounts;
    private final AccountsPoll updates;
    private final Poll<Accounts> poll;
    private final Lazy<AccountsView> view = new Lazy<>(this::createView);

    public static <M> Feature<M> feature() {
        return Feature.optional(
                (page, _) -> page.session().accounts().map(accounts -> new AccountsTool(page, accounts)), OPEN);
    }

    private AccountsTool(Page page, ClusterAccounts accounts) {
        this.page = page;
        this.accounts = accounts;
        updates = new AccountsPoll(accounts, page.cluster(), page.context().background());
        poll = updates.poll();
    }

    private AccountsView createView() {
        return new AccountsView(page, updates, accounts.user(), this::showForm);
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        panes.addPage(ID, page.text("page.access"), Icon.USERS, view::get);
        commands.on(OPEN, () -> panes.open(ID));
        panes.onLink(Link.SignIn.class, _ -> showForm(Action.SIGN_IN, AccountSelection.initial(accounts.user())));
        page.scope().add(updates::close);
        List<PaletteAction> creations = Stream.of(Action.ADD_USER, Action.ADD_ROLE)
                .map(action -> new PaletteAction(page.text("page.access"), page.text("accounts." + action), () -> {
                    panes.open(ID);
                    poll.refresh(() -> view.get().run(action));
                }))
                .toList();
        commands.offer(() -> page.availability().isDenied(Need.ACCOUNTS)
                        || poll.valueProperty()
                                .get()
                                .filter(read -> read.scope() != Accounts.Scope.ALL)
                                .isPresent()
                ? List.of()
                : creations);
    }

    private void showForm(Action action, AccountSelection selection) {
        if (action == Action.DISABLE && page.cluster().admitsOtherMachines()) {
            Dialogs.show(
                    page.host().window(),
                    Icon.USERS,
                    page.text("accounts.DISABLE.shared.title"),
                    RequestDialog.message(page.text("accounts.DISABLE.shared")));
            return;
        }
        String target = action == Action.SIGN_IN ? page.host().title(page.cluster()) : action.targetName(selection);
        Form form = page.form(action.isRemoval() ? Icon.DELETE : Icon.USERS, "accounts." + action, target);
        AtomicBoolean isClosed = new AtomicBoolean();
        form.onClosed(() -> isClosed.set(true));
        if (action != Action.SIGN_IN) {
            form.writing(page.gate(), Impact.BULK);
        }
        if (action.isRemoval() || action == Action.DISABLE) {
            form.destructive();
        }
        AccountFields fields = new AccountFields(page, form, action, selection);
        Background background = action == Action.SIGN_IN
                ? page.context().background().withoutGate()
                : page.context().background();
        form.submit(result -> {
            AccountForm input = fields.read();
            Optional<KnownCluster> enablesBoth =
                    page.cluster().localCluster().filter(_ -> fields.coversBothKeyspaces());
            LocalRoot local =
                    new LocalRoot(page.cluster().localCluster(), page.session().access(), fields.storesPassword());
            SentChanges sent = new SentChanges(action, page.context().texts());
            String name = input.name().isEmpty() ? target : input.name();
            background.change(
                    new ChangeIntent<Outcome>(action.kind, name, outcome -> sent.result(outcome.logged())),
                    () -> apply(action, selection, input, enablesBoth, local, sent),
                    outcome -> {
                        if (action == Action.SIGN_IN && isClosed.get()) {
                            // The user has cancelled, and may be typing elsewhere by now.
                            return;
                        }
                        switch (outcome) {
                            case Outcome.Applied applied -> {
                                result.accept(Optional.empty());
                                // A sign-in replaces this page.
                                Optional<Runnable> saver = page.host()
                                        .passwordSaver(page.cluster())
                                        .filter(_ -> fields.remembersPassword());
                                done(action, selection, input, name, applied);
                                saver.ifPresent(Runnable::run);
                            }
                            case Outcome.Failed failed -> failed(action, failed.problem(), result);
                            case Outcome.Stopped(EtcdException failure) -> {
                                failed(action, describe(action, name, failure), result);
                                if (action == Action.SIGN_IN) {
                                    fields.selectPassword();
                                }
                            }
                        }
                    },
                    failure -> failed(action, page.describe(failure), result));
        });
    }

    private String describe(Action action, String name, EtcdException failure) {
        return action == Action.SIGN_IN && failure.is(EtcdException.Reason.PERMISSION_DENIED)
                ? page.text("accounts.SIGN_IN.rejected", name)
                : page.describe(failure);
    }

    private void failed(Action action, String problem, Consumer<Optional<String>> form) {
        form.accept(Optional.of(problem));
        if (action != Action.SIGN_IN) {
            // Some of the changes may have been applied.
            poll.refresh();
        }
    }

    private sealed interface Outcome {
        /** The outcome of the action's last step. */
        ChangeResult.Outcome logged();

        record Applied(boolean isUnverified, LocalRoot.Result local) implements Outcome {
            @Override
            public ChangeResult.Outcome logged() {
                return local.otherFailure().isPresent() ? ChangeResult.Outcome.PARTIAL : ChangeResult.Outcome.APPLIED;
            }
        }

        record Failed(String problem, ChangeResult.Outcome logged) implements Outcome {}

        record Stopped(EtcdException failure) implements Outcome {
            @Override
            public ChangeResult.Outcome logged() {
                return ChangeResult.of(failure).outcome();
            }
        }
    }

    private Outcome apply(
            Action action,
            AccountSelection selection,
            AccountForm input,
            Optional<KnownCluster> enablesBoth,
            LocalRoot local,
            SentChanges sent)
            throws InterruptedException {
        try {
            if (enablesBoth.isPresent()) {
                AuthSetup.enable(enablesBoth.get(), input.password());
            } else if (action == Action.SIGN_IN) {
                ClusterAccounts.checkLogin(connectionAs(input.credentials(), selection));
            } else {
                // These actions rewrite a user or a permission, which may have changed since the last poll.
                boolean rewrites = action == Action.ENABLE || action == Action.GRANT;
                AccountForm confirmed = action == Action.GRANT ? input.asPreviewed(selection.role()) : input;
                sent.send(
                        accounts,
                        confirmed.changes(action, rewrites ? selection.withAccounts(accounts.read()) : selection));
            }
        } catch (ClusterException e) {
            String problem = page.text("accounts.ENABLE.unconfirmed", String.valueOf(e.getMessage()));
            return new Outcome.Failed(problem, ChangeResult.Outcome.UNKNOWN);
        } catch (EtcdException failure) {
            return new Outcome.Stopped(failure);
        }
        String user = action.targetName(selection);
        PasswordCheck password = action == Action.SET_PASSWORD
                ? accounts.checkNewPassword(new Credentials(user, input.password()))
                : PasswordCheck.ACCEPTED;
        if (password == PasswordCheck.IGNORED) {
            return new Outcome.Failed(page.text("accounts.SET_PASSWORD.ignored", user), ChangeResult.Outcome.FAILED);
        }
        return new Outcome.Applied(password == PasswordCheck.UNVERIFIED, local.complete(action, selection, input));
    }

    private void done(
            Action action, AccountSelection selection, AccountForm form, String name, Outcome.Applied applied) {
        LocalRoot.Result local = applied.local();
        local.otherFailure()
                .ifPresent(failure -> page.host()
                        .warn(page.text(
                                "accounts.partial",
                                ClusterAccounts.keyspace(page.session().access()),
                                page.describe(failure))));
        local.storeFailure().ifPresent(reason -> page.host().warn(page.text("accounts.store.failed", reason)));
        Optional<String> passwordUser = page.session().access().credentials().map(Credentials::user);
        boolean isOwnPassword = action == Action.SET_PASSWORD && passwordUser.equals(Optional.of(name));
        if (action == Action.SIGN_IN && page.cluster().statusProperty().get().needsLogin()) {
            reopen(form.credentials(), local, selection, AppCommand.REFRESH);
        } else if (action == Action.SIGN_IN) {
            page.host().open(page.cluster(), connectionAs(form.credentials(), selection));
        } else if (action == Action.ENABLE || isOwnPassword) {
            // Reconnect with the new password, because the cluster now rejects the page's previous credentials.
            String user = isOwnPassword ? name : Role.ROOT;
            reopen(new Credentials(user, form.password()), local, selection, OPEN);
        } else if (local.otherFailure().isPresent()) {
            poll.refresh();
        } else {
            page.host()
                    .toast(page.text("accounts." + action + (applied.isUnverified() ? ".unverified" : ".done"), name));
            poll.refresh(() -> view.get().showCreated(action, name));
        }
    }

    private void reopen(Credentials entered, LocalRoot.Result local, AccountSelection selection, AppCommand then) {
        Credentials login = local.root().orElse(entered);
        if (local.isShared()) {
            page.host().signInToOtherApi(page.cluster(), login);
        }
        page.host().reopen(page.cluster(), connectionAs(login, selection), then);
    }

    /** Returns the connection settings for accessing the cluster as the given user. */
    private ConnectionSettings connectionAs(Credentials who, AccountSelection selection) {
        return page.session().access().withCredentials(who, selection.accountsOrUnknown());
    }
}
