package io.e3fx.app.shell;

import io.e3fx.app.connect.ConnectDialog;
import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.ConnectPrompts;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.KeychainPasswords;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.WindowHost;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.session.check.ApiSearch;
import io.e3fx.app.session.check.ConnectionCheck;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.MemberAddresses;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.shell.settings.ClusterPins;
import io.e3fx.app.shell.settings.OpenCluster;
import io.e3fx.app.ssh.ProcessTunnel;
import io.e3fx.app.ssh.TunnelException;
import io.e3fx.app.ssh.Tunnels;
import io.e3fx.app.ui.PromptQueue;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.EtcdException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import javafx.beans.binding.Bindings;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.util.Subscription;

/** Opens connections: gets their passwords, and connects in attempts that can be cancelled. Confined to the FX thread. */
final class ConnectionOpener {

    /** Receives the result of an attempt. */
    interface Target {
        /** Shows the cluster. {@code selects} is true if the user still waits for it. */
        void accept(ConnectionSettings access, Connection connection, boolean selects);

        /** Called when the attempt has succeeded, failed or been cancelled. */
        default void ended() {}
    }

    /**
     * A connection to open.
     *
     * @param isAwaited whether the user {@linkplain TabRequests still waits} for it
     * @param inApiOfTab switches to the API that the tab will use if the connection does not choose one
     */
    record Request(
            Connection connection,
            BooleanSupplier isAwaited,
            UnaryOperator<ConnectionSettings> inApiOfTab,
            Target target) {}

    /** Creates the dialog in which the user corrects a connection that has failed to open. */
    interface Corrections {
        ConnectDialog create(Connection connection, Target target);
    }

    private enum Mode {
        /** Opens the cluster once it has responded. */
        CONNECT,
        /** Opens the cluster without waiting for it. */
        RESTORE
    }

    private enum Phase {
        QUEUED,
        GETTING_PASSWORD,
        CONNECTING
    }

    private final WindowHost host;
    private final PageContext context;
    private final PromptQueue prompts;
    private final Tunnels tunnels;
    private final ObservableValue<List<Connection>> saved;
    private final Supplier<ClusterPins> pins;
    private final Consumer<Connection> store;
    private final KeychainPasswords passwords;
    private final Corrections dialogs;
    private final ObservableList<Attempt> attempts = FXCollections.observableArrayList();

    /**
     * Creates the opener for one window.
     *
     * @param store saves a connection that has just opened, with its passwords
     */
    ConnectionOpener(
            WindowHost host,
            PageContext context,
            PromptQueue prompts,
            Tunnels tunnels,
            KeychainPasswords passwords,
            ObservableValue<List<Connection>> saved,
            Supplier<ClusterPins> pins,
            Consumer<Connection> store,
            Corrections dialogs) {
        this.host = host;
        this.context = context;
        this.prompts = prompts;
        this.tunnels = tunnels;
        this.passwords = passwords;
        this.saved = saved;
        this.pins = pins;
        this.store = store;
        this.dialogs = dialogs;
        // A connection that was edited or deleted meanwhile must not open with its old settings.
        saved.subscribe(
                (before, now) -> cancelIf(each -> !settingsOf(each, before).equals(settingsOf(each, now))));
    }

    /** Ignores where the passwords are stored, which another user's tab may change while this one opens. */
    private static Optional<Connection> settingsOf(Connection connection, List<Connection> all) {
        return OpenCluster.find(connection.name(), all).map(found -> found.with(Connection.Secrets.ASKED));
    }

    /** Connects, or else shows why that fails. If the connection is being opened, the user waits for that attempt. */
    void open(Request request) {
        for (Attempt attempt : attempts) {
            if (areSame(attempt.connection, request.connection())) {
                attempt.isAwaited = request.isAwaited();
                return;
            }
        }
        start(List.of(request), Mode.CONNECT);
    }

    /** Opens the connections, even if their clusters do not respond. */
    void reopen(List<Request> requests) {
        start(requests, Mode.RESTORE);
    }

    private void start(List<Request> requests, Mode mode) {
        for (Request request : requests) {
            Attempt attempt = new Attempt(request, mode);
            attempts.add(attempt);
            if (mode == Mode.CONNECT) {
                attempt.start();
            }
        }
        startNext();
    }

    /** Reopened tabs get their passwords in turn, and then connect concurrently. So a slow one delays no tab or prompt. */
    private void startNext() {
        attempts.stream()
                .filter(attempt -> attempt.phase != Phase.CONNECTING)
                .findFirst()
                .filter(attempt -> attempt.phase == Phase.QUEUED)
                .ifPresent(Attempt::start);
    }

    void cancelAll() {
        cancelIf(_ -> true);
    }

    ObservableValue<Boolean> isOpening(Connection connection) {
        return Bindings.createBooleanBinding(
                () -> attempts.stream().anyMatch(attempt -> areSame(attempt.connection, connection)), attempts);
    }

    /** Stops opening the connection. Its tunnel stops too, unless something else uses it. */
    void cancel(Connection connection) {
        cancelIf(each -> areSame(each, connection));
    }

    private void cancelIf(Predicate<Connection> isUnwanted) {
        for (Attempt attempt : List.copyOf(attempts).reversed()) {
            if (isUnwanted.test(attempt.connection.withoutPasswords())) {
                attempt.cancel();
            }
        }
    }

    private static boolean areSame(Connection one, Connection other) {
        if (one.name().isEmpty() && other.name().isEmpty()) {
            return one.form().hasAddressesOf(other.form());
        }
        return one.name().equals(other.name());
    }

    /** Fills in the passwords from the keychain, if the connection stores them there. Blocks. */
    Connection withKeychain(Connection connection) {
        return connection.secrets() == Connection.Secrets.KEYCHAIN
                ? connection.with(passwords.fill(connection.form()))
                : connection;
    }

    /** Finds the connection that this one's password belongs to. A tab may have signed in as another user. */
    private Optional<Connection> ownerOfPassword(Connection connection) {
        if (connection.name().isEmpty()) {
            return Optional.of(connection);
        }
        ConnectForm form = connection.form();
        return saved.getValue().stream()
                .filter(each -> each.name().equals(connection.name()))
                .filter(each -> each.form().user().equals(form.user()))
                .filter(each -> each.form().hasAddressesOf(form))
                .findFirst();
    }

    /** Saves the password only if it has passed the check, because a saved typo would never be asked for again. */
    private void rememberPassword(Connection typed, boolean isAccepted) {
        ConnectForm form = typed.form();
        Consumer<Connection> remember = owner -> store.accept(owner.with(Connection.Secrets.KEYCHAIN)
                .with(owner.form()
                        .withPasswords(form.password(), form.passwords().key())));
        ownerOfPassword(typed)
                .filter(_ -> isAccepted)
                .ifPresentOrElse(remember, () -> host.warn(text("connection.ask.notSaved", nameOf(typed))));
    }

    private static String nameOf(Connection connection) {
        return connection.name().isEmpty() ? connection.form().addresses() : connection.name();
    }

    private String text(String name, Object... arguments) {
        return context.texts().get(name, arguments);
    }

    /** One attempt, from the keychain to the tab. */
    private final class Attempt {
        private final Connection connection;
        private final Mode mode;
        private final Target target;
        private final UnaryOperator<ConnectionSettings> inApiOfTab;

        /** Keep the tunnel until the tab has it. If it stopped in between, ssh would ask again, also after Cancel. */
        private final List<ProcessTunnel.Hold> holds = new ArrayList<>();

        private BooleanSupplier isAwaited;
        private Phase phase = Phase.QUEUED;
        private Subscription running = Subscription.EMPTY;
        private Optional<Subscription> signIn = Optional.empty();
        private boolean remembersPassword;
        private Optional<String> rejectedPassword = Optional.empty();

        Attempt(Request request, Mode mode) {
            this.connection = request.connection();
            this.mode = mode;
            this.target = request.target();
            this.inApiOfTab = request.inApiOfTab();
            this.isAwaited = request.isAwaited();
        }

        void start() {
            phase = Phase.GETTING_PASSWORD;
            running = context.background().request(() -> withKeychain(connection), this::askIfNeeded, _ -> cancel());
        }

        /** Interrupts the work, which releases its hold on the tunnel. */
        void cancel() {
            running.unsubscribe();
            finish(() -> {});
        }

        private void finish(Runnable outcome) {
            if (attempts.remove(this)) {
                signIn.ifPresent(Subscription::unsubscribe);
                outcome.run();
                holds.forEach(ProcessTunnel.Hold::close);
                target.ended();
                startNext();
            }
        }

        private void askIfNeeded(Connection found) {
            if (found.form().lacksPassword()) {
                ask(found);
            } else {
                connect(found);
            }
        }

        private void ask(Connection found) {
            running = prompts.add(this, _ -> false, _ -> prompt(found));
        }

        private void prompt(Connection found) {
            if (signIn.isEmpty()) {
                // The password can only be checked through the connection's own tunnel, which may prompt too.
                signIn = Optional.of(prompts.reserve(found.form()
                        .validSshHost()
                        .<Set<?>>map(ssh -> Set.of(this, ssh))
                        .orElse(Set.of(this))));
            }
            boolean canRemember = ownerOfPassword(found).isPresent();
            ConnectPrompts.askPassword(
                    host.window(), found, rejectedPassword.isPresent(), canRemember, context.texts(), reply -> {
                        remembersPassword = reply.filter(typed -> typed.secrets() == Connection.Secrets.KEYCHAIN)
                                .isPresent();
                        reply.ifPresentOrElse(this::connect, this::cancel);
                    });
        }

        private void connect(Connection ready) {
            Optional<String> expectedId = pins.get().idOf(ready.origin());
            Optional<MemberAddresses> members = knownMembers(ready);
            running =
                    context.background().request(() -> reach(ready, expectedId, members), Runnable::run, _ -> cancel());
            phase = Phase.CONNECTING;
            startNext();
        }

        /** An address means the cluster that has it now. Only a saved connection or a reopened tab means its old one. */
        private Optional<MemberAddresses> knownMembers(Connection ready) {
            boolean meansOldCluster = ready.name().isEmpty()
                    ? mode == Mode.RESTORE
                    : pins.get().idOf(ready.origin()).isPresent();
            return pins.get().membersOf(ready.origin()).filter(_ -> meansOldCluster);
        }

        /** Blocks, and returns the action to run next on the FX thread. */
        private Runnable reach(Connection ready, Optional<String> expectedId, Optional<MemberAddresses> members)
                throws InterruptedException {
            Runnable check = () -> dialogs.create(ready, target).showAndCheck(ready);
            try {
                ConnectionSettings access = ready.form()
                        .access(tunnels)
                        .withEnvironment(context.environment())
                        .expecting(expectedId)
                        .withMembers(members);
                Optional<ApiVersion> api = mode == Mode.CONNECT ? detectApi(access) : Optional.of(access.api());
                return api.isEmpty()
                        ? () -> fail(check)
                        : () -> verify(access.with(ready.api().orElseGet(api::get)), ready);
            } catch (ConnectForm.InvalidFieldException _) {
                return mode == Mode.CONNECT
                        ? () -> fail(check)
                        : () -> warn(text("connection.notAgain", ready.form().addresses()), check);
            } catch (TunnelException e) {
                ShownErrors.logCause(e.failure().kind());
                // The connection check would repeat the SSH login and its prompts.
                return () -> warn(
                        text("tasks.inCluster", nameOf(connection), e.failure().describe(ConnectionOpener.this::text)),
                        () -> dialogs.create(ready, target).show(ready));
            }
        }

        private static Optional<ApiVersion> detectApi(ConnectionSettings access)
                throws TunnelException, InterruptedException {
            try (var _ = access.hold()) {
                if (access.via().isPresent()) {
                    TunnelException.check(access.via().get().open());
                }
                return ApiSearch.of(access);
            }
        }

        /** Shows the tab. A password that the user has typed is checked first. */
        private void verify(ConnectionSettings access, Connection ready) {
            Runnable show = () -> target.accept(access, connection.with(ready.form()), isAwaited.getAsBoolean());
            if (signIn.isEmpty()) {
                finish(show);
                return;
            }
            holds.add(access.hold());
            ConnectionSettings ofTab = ready.api().isPresent() ? access : inApiOfTab.apply(access);
            running = context.background().request(() -> check(ofTab, ready, show), Runnable::run, _ -> cancel());
        }

        /** Blocks, and returns the action to run next on the FX thread. The tab reports every other failure. */
        private Runnable check(ConnectionSettings access, Connection ready, Runnable show) throws InterruptedException {
            // A request would time out while the user types at ssh's prompt.
            if (access.via().isPresent() && access.via().get().open().isPresent()) {
                return () -> finishSignIn(ready, show, false);
            }
            if (isRejected(access, ready.form().password())) {
                return () -> retry(ready);
            }
            boolean isAccepted = remembersPassword
                    && new ConnectionCheck(
                                    MemberAddresses.reachable(access),
                                    context.environment().scheduler(),
                                    _ -> {})
                            .run()
                            .hasAcceptedLogin();
            return () -> finishSignIn(ready, show, isAccepted);
        }

        private boolean isRejected(ConnectionSettings access, String password) throws InterruptedException {
            try {
                ClusterAccounts.checkLogin(access);
                return false;
            } catch (EtcdException failure) {
                if (rejectedPassword.equals(Optional.of(password))) {
                    // It may be right, because v2 reports a missing permission like a wrong password.
                    return failure.needsLogin();
                }
                return failure.mayNeedLogin();
            }
        }

        private void retry(Connection rejected) {
            rejectedPassword = Optional.of(rejected.form().password());
            if (mode == Mode.RESTORE || isAwaited.getAsBoolean()) {
                ask(rejected);
            } else {
                fail(() -> dialogs.create(rejected, target).show(rejected));
            }
        }

        private void finishSignIn(Connection typed, Runnable show, boolean isAccepted) {
            finish(() -> {
                show.run();
                if (remembersPassword) {
                    rememberPassword(typed, isAccepted);
                }
            });
        }

        /** Opens the dialog, or only offers it if the user has turned to something else. */
        private void fail(Runnable showOptions) {
            if (isAwaited.getAsBoolean()) {
                finish(showOptions);
            } else {
                warn(text("connection.notOpened", nameOf(connection)), showOptions);
            }
        }

        private void warn(String message, Runnable showOptions) {
            finish(() -> host.warn(message, text("connect.options"), showOptions));
        }
    }
}
