package io.e3fx.app.shell.workspace;

import io.e3fx.app.local.LocalMembers;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.TerminalDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import javafx.beans.value.ObservableValue;

/** The commands that give the address of the tab's cluster to other programs. */
final class EndpointCommands {

    private EndpointCommands() {}

    static void register(Page page, ClusterViewModel cluster, CommandTable commands) {
        Texts texts = page.context().texts();
        ObservableValue<Boolean> allowsExamples = page.scope()
                .computed(
                        () -> !isGuarded(page),
                        page.availability().denied(Need.MAINTAIN),
                        page.safeguard().markedProperty());
        commands.on(
                        AppCommand.TERMINAL,
                        () -> TerminalDialog.show(page.host().window(), cluster, target(page, cluster), texts))
                .enableWhen(AppCommand.TERMINAL, allowsExamples);
        if (cluster.local().isEmpty()) {
            commands.on(
                    AppCommand.COPY_ENDPOINTS,
                    () -> copy(page, cluster.session().access().endpoints()));
            return;
        }
        LocalViewModel local = cluster.local().orElseThrow();
        commands.on(AppCommand.COPY_ENDPOINTS, () -> local.findOwnEndpoints(own -> copy(page, own)))
                .enableWhen(
                        AppCommand.COPY_ENDPOINTS,
                        local.observe(model -> model.state().status().isPresent()))
                // The port of a stopped cluster may belong to another server.
                .enableWhen(
                        AppCommand.TERMINAL,
                        local.observe(model -> model.state().runningEndpoint().isPresent()));
    }

    private static TerminalDialog.Target target(Page page, ClusterViewModel cluster) {
        return cluster.memberActions() instanceof LocalMembers members
                ? new TerminalDialog.Target(members.cluster().name(), true)
                : new TerminalDialog.Target(page.host().title(cluster), false);
    }

    /** Whether to withhold the examples. They write a key, and a terminal has none of the connection's safeguards. */
    static boolean isGuarded(Page page) {
        return !page.session().access().cautions().isEmpty()
                || page.safeguard().markedProperty().getValue();
    }

    private static void copy(Page page, List<Endpoint> endpoints) {
        if (endpoints.isEmpty()) {
            page.host().warn(page.text("local.portsTaken"));
        } else {
            page.host().copy(Endpoint.formatList(endpoints), page.text("empty.endpoints"));
        }
    }
}
