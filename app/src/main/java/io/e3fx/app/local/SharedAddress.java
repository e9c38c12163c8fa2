package io.e3fx.app.local;

import io.e3fx.app.page.CommandBox;
import io.e3fx.app.page.WindowHost;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Credentials;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.SharedAccess;
import io.e3fx.launcher.cluster.spec.Security;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import javafx.scene.Node;
import javafx.scene.control.Button;

/** Shows the address and the login to hand out for a cluster that accepts other computers. Confined to the FX thread. */
record SharedAddress(LocalViewModel cluster, WindowHost host, Texts texts) {

    private static final int MAX_ANNOUNCED_NETWORKS = 3;

    /** Shows a notification that leads to the dialog. */
    void announce() {
        cluster.readSharedAccess(shared -> {
            String action = texts.get("share.address");
            if (shared.mayAdmitGuests()) {
                host.warn(texts.get("share.open", cluster.name()), action, this::show);
                return;
            }
            String urls = shared.networks().stream()
                    .limit(MAX_ANNOUNCED_NETWORKS)
                    .map(SharedAccess.Network::firstEndpoint)
                    .collect(Collectors.joining(", "));
            String message =
                    urls.isEmpty() ? texts.get("share.offline") : texts.get("share.started", cluster.name(), urls);
            host.toastWithAction(message, action, this::show, cluster.observe(LocalViewModel::isStopped));
        });
    }

    /** Opens the dialog, with the addresses that the computer has now. */
    void show() {
        cluster.readSharedAccess(shared -> {
            if (Dialogs.isAnyOpen(host.window())) {
                return;
            }
            List<Node> parts = new ArrayList<>();
            if (shared.mayAdmitGuests()) {
                Banner warning = new Banner();
                warning.display(
                        Banner.Tone.WARNING, texts.get("share.open", cluster.name()), texts.get("share.open.remedy"));
                parts.add(warning);
            }
            if (!cluster.isShared()) {
                parts.add(RequestDialog.message(texts.get("share.stopped")));
            }
            addEndpoints(shared, parts);
            addLogin(shared, parts);
            Dialogs.show(
                    host.window(), Icon.CONNECT, texts.get("share.title", cluster.name()), parts.toArray(Node[]::new));
        });
    }

    private void addEndpoints(SharedAccess shared, List<Node> parts) {
        if (shared.networks().isEmpty()) {
            parts.add(RequestDialog.message(texts.get("share.offline")));
        }
        for (SharedAccess.Network network : shared.networks()) {
            parts.add(RequestDialog.field(
                    texts.get("share.network", network.name()), new CommandBox(network.endpoints(), texts)));
        }
        shared.containerEndpoints().ifPresent(urls -> {
            parts.add(RequestDialog.field(texts.get("share.container"), new CommandBox(urls, texts)));
            parts.add(Nodes.paragraph(texts.get("share.clients"), "remark"));
        });
    }

    private void addLogin(SharedAccess shared, List<Node> parts) {
        Optional<Credentials> root = shared.login().credentials();
        if (root.isPresent()) {
            Button copy = Nodes.button(
                    Icon.COPY,
                    texts.get("share.copyPassword"),
                    () -> host.copy(root.get().password(), texts.get("accounts.password")));
            copy.setId("share-password");
            parts.add(Nodes.column("field", RequestDialog.message(texts.get("share.login")), copy));
        } else if (shared.login().isUsed()) {
            parts.add(RequestDialog.message(texts.get("share.noPassword")));
        }
        Security.Transport transport = shared.access().security().transport();
        parts.add(
                Nodes.paragraph(texts.get("share." + transport, shared.access().secrets()), "remark"));
    }
}
