package io.e3fx.app.shell;

import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.WindowHost;
import io.e3fx.app.session.check.ApiSearch;
import io.e3fx.app.session.check.OtherMembers;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;

/**
 * Offers the other members for a connection that was saved with one address. Saving does not wait for it. Confined to
 * the FX thread.
 *
 * @param searches closed when the app quits, which would otherwise wait for a cluster that does not respond
 * @param edit shows the connection with the added addresses, for the user to save
 */
record MemberOffer(
        WindowHost host,
        PageContext context,
        Subscriptions searches,
        ObservableValue<List<Connection>> saved,
        Consumer<Connection> edit) {

    void afterConnecting(Connection connection, ConnectionSettings access) {
        if (access.endpoints().size() == 1) {
            searches.add(context.background()
                    .runInterruptibly(() -> OtherMembers.find(access), others -> show(connection, others)));
        }
    }

    /** Saving never starts a tunnel, or logs in without the password. */
    void afterSaving(Connection connection, Optional<String> expectedId) {
        ConnectForm form = connection.form();
        if (form.storageKeys().size() == 1 && !form.hasTunnel() && !form.lacksPassword()) {
            searches.add(context.background()
                    .runInterruptibly(() -> find(form, expectedId), others -> show(connection, others)));
        }
    }

    private List<Endpoint> find(ConnectForm form, Optional<String> expectedId) throws InterruptedException {
        try {
            ConnectionSettings access =
                    form.access().withEnvironment(context.environment()).expecting(expectedId);
            Optional<ApiVersion> api = ApiSearch.of(access);
            return api.isPresent() ? OtherMembers.find(access.with(api.get())) : List.of();
        } catch (ConnectForm.InvalidFieldException _) {
            return List.of();
        }
    }

    private void show(Connection connection, List<Endpoint> others) {
        ObservableValue<Boolean> isOutdated = saved.map(all -> !all.contains(connection.withoutPasswords()));
        if (!others.isEmpty() && !isOutdated.getValue()) {
            host.advise(
                    context.texts().get("connection.oneMember", connection.name()),
                    context.texts().get("connection.addMembers", others.size()),
                    () -> edit.accept(connection.with(connection.form().withMoreAddresses(others))),
                    isOutdated);
        }
    }
}
