package io.e3fx.app.shell;

import io.e3fx.app.local.LocalState;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.changes.ChangeLogId;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.shell.settings.ClusterSighting;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.LocalPorts;
import io.e3fx.files.Digests;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps the sessions of one local cluster at its current ports. A reset or restore starts a new history of revisions,
 * so the earlier sessions can send no further request. Confined to the FX thread.
 */
final class LocalConnection {

    private static final int ID_BYTES = 8;

    private final String storageId;
    private LocalPorts ports;
    private Optional<String> token = Optional.empty();

    LocalConnection(Path folder) {
        // The name is not enough, because the app has the same settings for every E3FX_HOME.
        byte[] path = folder.toAbsolutePath().normalize().toString().getBytes(StandardCharsets.UTF_8);
        storageId = "local-" + HexFormat.of().formatHex(Digests.sha256().digest(path), 0, ID_BYTES);
        ports = new LocalPorts(storageId, List.of());
    }

    /** Describes the cluster for the production marks, without asking its members. */
    ClusterSighting sighting(LocalState state) {
        return ClusterSighting.ofClosed(storageId, state.exists() ? state.endpoints() : List.of());
    }

    /** The IDs under which the drafts and settings of the v2 and v3 keyspaces are stored. */
    List<String> storageIds() {
        return Stream.of(ApiVersion.values())
                .map(api -> KeyspaceSession.keyspaceId(storageId, api))
                .toList();
    }

    ChangeLogId changeLog() {
        return ChangeLogId.ofLocal(storageId);
    }

    /** Applies the cluster's state, and returns whether its sessions may reach other members than before. */
    boolean update(LocalState state) {
        if (state.members().isEmpty()) {
            ports.vacateAll();
            return false;
        }
        if (!state.settings().token().equals(token)) {
            token = state.settings().token();
            ports.vacateAll();
            ports = new LocalPorts(storageId, state.endpoints());
        }
        List<Endpoint> running = state.members().stream()
                .filter(observed -> observed.state().processId().isPresent())
                .map(observed -> observed.member().endpoint())
                .toList();
        // The connection omits the addresses that other programs have, but the member list still advertises them.
        List<Endpoint> own =
                state.connection().map(ConnectionSettings::endpoints).orElseGet(state::endpoints);
        ports.vacate(state.endpoints().stream()
                .filter(address -> !own.contains(address))
                .toList());
        return ports.update(own, running);
    }

    /** Returns settings that follow the cluster. Requires an {@link #update} with an existing cluster. */
    ConnectionSettings bind(ConnectionSettings access) {
        return access.following(ports);
    }

    /** Whether the cluster was reset or restored after these settings were bound. */
    boolean isOutdated(ConnectionSettings access) {
        return !access.environment().local().equals(Optional.of(ports));
    }
}
