package io.e3fx.app.shell.settings;

import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tls.TlsFiles;
import java.util.List;
import java.util.Optional;

/** A cluster's tab, as it is stored for the next launch. Immutable. */
public sealed interface OpenCluster {

    /**
     * A tab of a saved connection. It stores only what was selected in the tab.
     *
     * @param api the keyspace that the tab shows
     * @param user who has signed in, if that is not the connection's user; otherwise empty
     * @param start that user's start directory
     */
    record Saved(String name, Optional<ApiVersion> api, String user, String start) implements OpenCluster {

        public static Saved of(Connection tab, Connection saved) {
            String user = tab.form().user().strip();
            return user.isEmpty() || user.equals(saved.form().user().strip())
                    ? new Saved(saved.name(), tab.api(), "", "")
                    : new Saved(saved.name(), tab.api(), user, tab.form().start());
        }

        /** Returns the connection with the tab's keyspace and user. */
        public Connection applyTo(Connection saved) {
            ConnectForm form = user.isEmpty() ? saved.form() : saved.form().withLogin(user, start);
            return new Connection(
                    saved.name(),
                    saved.group(),
                    saved.kind(),
                    saved.colour(),
                    api.or(saved::api),
                    saved.secrets(),
                    form);
        }
    }

    /** A tab with its own settings. No saved connection has its name. */
    record Unsaved(Connection connection) implements OpenCluster {
        public Unsaved {
            connection = connection.withoutPasswords();
        }
    }

    /**
     * Links a tab that has its own settings, as all tabs had until format 4, to the saved connection of its name. If
     * that could take it away from its cluster and its drafts, or lift a protection, the tab loses the name instead.
     */
    static OpenCluster link(Connection tab, List<Connection> connections) {
        Optional<Connection> namesake = find(tab.name(), connections);
        if (namesake.isEmpty()) {
            return new Unsaved(tab);
        }
        Connection saved = namesake.get();
        return tab.form().sharesUrlWith(saved.form()) && !liftsProtection(tab.form(), saved.form())
                ? Saved.of(tab, saved)
                : new Unsaved(tab.named("").with(tab.form().withReadOnlyOf(saved.form())));
    }

    private static boolean liftsProtection(ConnectForm tab, ConnectForm saved) {
        boolean stopsVerifying = tab.check() == TlsFiles.Check.ON && saved.check() == TlsFiles.Check.OFF;
        return stopsVerifying || !saved.cautions().containsAll(tab.cautions());
    }

    /** Returns the saved connection that a tab of this name follows. */
    static Optional<Connection> find(String name, List<Connection> connections) {
        return connections.stream()
                .filter(saved -> !name.isEmpty() && saved.name().equals(name))
                .findFirst();
    }

    /** Returns the connection with which the tab reopens; empty if it is missing from the saved ones. */
    default Optional<Connection> resolve(List<Connection> connections) {
        return switch (this) {
            case Saved tab -> find(tab.name(), connections).map(tab::applyTo);
            case Unsaved(Connection own) -> Optional.of(own);
        };
    }
}
