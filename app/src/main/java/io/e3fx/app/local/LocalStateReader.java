package io.e3fx.app.local;

import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.LocalLogin;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.ClusterSetup;
import io.e3fx.launcher.cluster.ClusterStatus;
import io.e3fx.launcher.cluster.ClusterSummary;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.StorageStatus;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import io.e3fx.launcher.cluster.spec.ClusterEvent;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterLayout;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads a local cluster's state, and repeats the expensive steps only if their input has changed. Thread-safe. */
final class LocalStateReader {

    private static final int READS_PER_PROBE = 5;

    private final KnownCluster cluster;
    private final ClusterTexts texts;
    private final LocalLogin login;
    private Map<Path, FileTime> certificateTimes = Map.of();
    private Optional<ConnectionSettings.Tls> tls = Optional.empty();
    private Optional<ClusterLayout> runningLayout = Optional.empty();
    private List<ClusterEvent.PortShifted> movedPorts = List.of();
    private List<ClusterStatus.ObservedMember> probedMembers = List.of();
    private List<Endpoint> ownEndpoints = List.of();
    private int readsSinceProbe;
    private volatile Set<String> responding = Set.of();

    LocalStateReader(KnownCluster cluster, ClusterTexts texts) {
        this.cluster = cluster;
        this.texts = texts;
        this.login = new LocalLogin(cluster);
    }

    void setResponding(Set<String> members) {
        responding = Set.copyOf(members);
    }

    synchronized LocalState read() {
        try {
            return present(cluster.readStatus(responding));
        } catch (ClusterException _) {
            return cluster.exists() ? new LocalState.Corrupt() : new LocalState.Absent();
        }
    }

    private LocalState present(ClusterStatus status) {
        Optional<ConnectionSettings> connection = Optional.empty();
        Optional<String> obstacle = Optional.empty();
        try {
            LocalAccess access = status.layout().access();
            connection = Optional.of(
                    new ConnectionSettings(ownEndpoints(status), login.read(status), tls(access), AddressMap.NONE));
            new ClusterSetup(cluster.folder()).requireFinished();
        } catch (ClusterException failure) {
            obstacle = Optional.of(texts.message(failure));
        } catch (IOException failure) {
            ShownErrors.logCause(failure);
            obstacle = Optional.of(ClusterException.reason(failure));
        }
        return new LocalState.Present(
                status,
                ClusterSummary.read(status),
                connection,
                obstacle,
                cluster.keepsRunning(),
                Files.exists(new ClusterFiles(cluster.folder()).seedingMarker()),
                StorageStatus.isOnFullDisk(cluster.folder()),
                movedPorts(status));
    }

    /** A stopped cluster is probed only when the user copies its addresses. */
    private List<Endpoint> ownEndpoints(ClusterStatus status) {
        if (!status.isRunning()) {
            return status.layout().endpoints();
        }
        if (!status.members().equals(probedMembers) || ++readsSinceProbe >= READS_PER_PROBE) {
            probedMembers = status.members();
            readsSinceProbe = 0;
            ownEndpoints = cluster.addresses(status).endpoints();
        }
        return ownEndpoints;
    }

    private Optional<ConnectionSettings.Tls> tls(LocalAccess access) throws IOException {
        if (!access.security().tls()) {
            return Optional.empty();
        }
        Map<Path, FileTime> times = new HashMap<>();
        for (String name : access.security().clientCertificates() ? List.of("ca", "client") : List.of("ca")) {
            times.put(access.certificate(name), Files.getLastModifiedTime(access.certificate(name)));
        }
        if (!times.equals(certificateTimes)) {
            tls = Optional.of(ConnectionSettings.Tls.read(access.tlsFiles(), ""));
            certificateTimes = times;
        }
        return tls;
    }

    private List<ClusterEvent.PortShifted> movedPorts(ClusterStatus status) {
        Optional<ClusterLayout> layout = status.isRunning() ? Optional.of(status.layout()) : Optional.empty();
        if (!layout.equals(runningLayout)) {
            runningLayout = layout;
            movedPorts = layout.isPresent() ? cluster.movedPorts() : List.of();
        }
        return movedPorts;
    }
}
