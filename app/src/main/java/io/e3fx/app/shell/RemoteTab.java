package io.e3fx.app.shell;

import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.Connections;
import io.e3fx.app.connect.FormText;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.shell.settings.ClusterPins;
import io.e3fx.app.shell.settings.OpenCluster;
import io.e3fx.client.Credentials;
import java.util.List;
import java.util.Optional;

/**
 * The state of a remote cluster's tab. Immutable.
 *
 * @param connection the tab's name and colour, and the form with which it has connected
 * @param access where the tab is connected, as whom, and with which protections
 * @param pending an edit for which the tab has yet to reconnect
 * @param newLogin the credentials of a sign-in that has yet to reach the keychain
 */
record RemoteTab(
        Connection connection, ConnectionSettings access, Optional<Edit> pending, Optional<Credentials> newLogin) {

    /**
     * An edit that needs a new connection.
     *
     * @param isPrepared whether its passwords and files have been read, so that only a dialog or a task delays it
     */
    record Edit(ConnectForm form, boolean isPrepared) {}

    RemoteTab(Connection connection, ConnectionSettings access) {
        this(connection, access, Optional.empty(), Optional.empty());
    }

    String name() {
        return connection.name();
    }

    /** Returns the name, unless that now means another place than where the tab is connected. */
    String title() {
        return name().isEmpty() || pending.isPresent() ? access.title() : name();
    }

    /** Whether this is the connection's tab. A sign-in does not change that. */
    boolean isOf(Connection other) {
        ConnectForm form = pending.map(Edit::form).orElse(connection.form());
        return name().equals(other.name()) && form.connectsLike(other.form());
    }

    /** Whether both are unsaved, and the tab has signed in as the connection's user. */
    boolean isSignedInLike(Connection other) {
        boolean areUnsaved = name().isEmpty() && other.name().isEmpty();
        return areUnsaved
                && access.credentials().isPresent()
                && asConnection().form().connectsLike(other.form());
    }

    /** Whether the keychain gets the password of the tab's next sign-in. */
    boolean usesKeychain() {
        return connection.secrets() == Connection.Secrets.KEYCHAIN
                && !name().isEmpty()
                && !connection.form().user().isBlank();
    }

    /**
     * Returns the connection to save, so that the keychain can have the password of the tab's user. That is the tab's
     * own saved connection, unless it has none or that is another user's.
     */
    Connection withKeychainLogin(List<Connection> saved) {
        ConnectForm shown = asConnection().withoutPasswords().form();
        Connection owner = OpenCluster.find(name(), saved)
                .filter(own -> own.form().user().isBlank() || own.form().hasUserOf(shown))
                .map(own -> own.with(own.form().with(FormText.USER, shown.user())))
                .orElseGet(() -> connection.with(shown).named(Connections.freeName(saved, access.title())));
        return owner.with(Connection.Secrets.KEYCHAIN);
    }

    boolean isAtAddressOf(Connection other) {
        return connection.origin().sharesAddress(other.origin());
    }

    /** Returns the ID of the cluster that the tab must find when it reconnects with these settings. */
    Optional<String> expectedIdAfter(Connection edited, ClusterPins pins) {
        Optional<String> stored = pins.idOf(edited.origin());
        if (stored.isPresent()) {
            // The name stands for that cluster, whichever one this tab has seen.
            return stored;
        }
        if (isAtAddressOf(edited)) {
            // Another user or an added address is no consent to another cluster.
            return access.expectedId();
        }
        return Optional.empty();
    }

    RemoteTab readOnly() {
        ConnectionSettings locked = access.with(WriteCaution.READ_ONLY);
        return new RemoteTab(
                connection.with(connection.form().withCautions(locked.cautions())), locked, pending, newLogin);
    }

    /** Returns a connection that reopens what the tab shows, with its passwords. */
    Connection asConnection() {
        Connection shown = connection.with(access);
        String password = access.credentials().map(Credentials::password).orElse("");
        return shown.with(shown.form()
                .withPasswords(password, connection.form().passwords().key()));
    }

    /** Whether the addresses and a login are all that it takes to open the tab again. The production mark is stored by address. */
    boolean reopensByAddress(char defaultSeparator) {
        ConnectForm form = asConnection().form();
        if (!name().isEmpty()) {
            // The name carries the cluster's ID.
            return false;
        }
        if (form.cautions().contains(WriteCaution.READ_ONLY)) {
            // An address opens writable.
            return false;
        }
        return form.connectsLike(
                ConnectForm.of(form.addresses(), defaultSeparator).with(FormText.USER, form.user()));
    }

    /** Returns the state of a second tab, in which another user has signed in. */
    RemoteTab openedAs(ConnectionSettings other) {
        RemoteTab tab = new RemoteTab(connection, other);
        return pending.isPresent()
                ? tab.unsaved()
                : new RemoteTab(tab.choices(connection).applyTo(connection), other);
    }

    RemoteTab showing(ConnectionSettings shown) {
        return new RemoteTab(connection, shown, pending, newLogin);
    }

    RemoteTab withNewLogin(Optional<Credentials> login) {
        return new RemoteTab(connection, access, pending, login);
    }

    /** Returns the tab with settings for which it need not reconnect. */
    RemoteTab following(Connection saved, ConnectionSettings protectedAccess) {
        return new RemoteTab(saved, protectedAccess, Optional.empty(), newLogin);
    }

    /** Whether the tab has had no edit since it was in that state. */
    boolean isUneditedSince(RemoteTab earlier) {
        return connection.equals(earlier.connection) && pending.equals(earlier.pending);
    }

    /** Returns the tab without its name and its pending edit. */
    RemoteTab unsaved() {
        return following(asConnection().named(""), access);
    }

    /**
     * Returns the tab after an edit of its saved connection.
     *
     * @param old has the passwords that the dialog showed
     * @param now has the passwords that the user left there
     */
    RemoteTab edited(Connection old, Connection now) {
        OpenCluster.Saved choices = choices(old);
        boolean keepsLogin = old.form().user().equals(now.form().user())
                && old.form().start().equals(now.form().start());
        ConnectForm wanted =
                withKnownPasswords(keepsLogin ? choices.applyTo(now).form() : now.form(), old.form());
        if (needsReconnect(wanted, choices)) {
            return awaiting(now.with(wanted), false);
        }
        ConnectForm form = keepsLogin ? connection.form().withCautions(wanted.cautions()) : wanted;
        return following(now.with(form), access.withCautions(wanted.cautions()));
    }

    private boolean needsReconnect(ConnectForm wanted, OpenCluster.Saved choices) {
        if (pending.isPresent()) {
            // The tab has not followed the previous edit yet.
            return true;
        }
        if (!wanted.connectsLike(choices.applyTo(connection).form())) {
            // Only the safeguards can change in an open session.
            return true;
        }
        return !wanted.password().equals(newestForm().password());
    }

    /** Makes the edit pending. It may be meant for another cluster, so it lifts no protection of this one. */
    RemoteTab awaiting(Connection edited, boolean isPrepared) {
        ConnectForm form = connection.form().withCautions(access.cautions()).withReadOnlyOf(edited.form());
        return new RemoteTab(
                edited.with(form),
                access.withCautions(form.cautions()),
                Optional.of(new Edit(edited.form(), isPrepared)),
                newLogin);
    }

    OpenCluster stored(List<Connection> saved) {
        return OpenCluster.find(name(), saved)
                .<OpenCluster>map(this::choices)
                .orElseGet(() -> new OpenCluster.Unsaved(asConnection().named(pending.isEmpty() ? name() : "")));
    }

    /** Fills in the tab's passwords, unless the user has replaced or removed those that were shown. */
    private ConnectForm withKnownPasswords(ConnectForm wanted, ConnectForm shown) {
        ConnectForm known = newestForm();
        String shownPassword = wanted.hasUserOf(shown) ? shown.password() : "";
        boolean reusesPassword = wanted.password().equals(shownPassword) && wanted.mayReusePasswordOf(known);
        String password = reusesPassword ? known.password() : wanted.password();
        String keyPassword = wanted.passwords().key().isEmpty()
                ? known.passwords().key()
                : wanted.passwords().key();
        return wanted.withPasswords(wanted.user().isBlank() ? "" : password, keyPassword);
    }

    private OpenCluster.Saved choices(Connection saved) {
        return OpenCluster.Saved.of(asConnection().with(newestForm()), saved);
    }

    private ConnectForm newestForm() {
        return pending.map(Edit::form).orElseGet(() -> asConnection().form());
    }
}
