package io.e3fx.app.cluster.health;

import io.e3fx.app.cluster.health.KeyComparison.Column;
import io.e3fx.app.session.connection.Polling;
import io.e3fx.app.session.members.MemberReads;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.FailureText;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/**
 * Shows each member's copy of one key, and refreshes the copies while the comparison is visible. Confined to the FX
 * thread.
 */
final class MemberComparisonViewModel {

    private static final Duration INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_REFRESHED_BYTES = 64 * 1024;

    private final MemberReads reads;
    private final Supplier<ObservedCluster> cluster;
    private final Latest latest;
    private final ReadOnlyObjectWrapper<Optional<TreePath>> key = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyObjectWrapper<List<Column>> columns = new ReadOnlyObjectWrapper<>(List.of());
    private boolean isShown;

    MemberComparisonViewModel(MemberReads reads, Supplier<ObservedCluster> cluster, Background background) {
        this.reads = reads;
        this.cluster = cluster;
        this.latest = new Latest(background);
    }

    ReadOnlyObjectProperty<Optional<TreePath>> keyProperty() {
        return key.getReadOnlyProperty();
    }

    ReadOnlyObjectProperty<List<Column>> columnsProperty() {
        return columns.getReadOnlyProperty();
    }

    /** Starts comparing the given key. Passing the root key clears the comparison. */
    void compare(TreePath next) {
        Optional<TreePath> wanted = Optional.of(next).filter(candidate -> !candidate.isRoot());
        if (!wanted.equals(key.get())) {
            columns.set(List.of());
            key.set(wanted);
        }
        read(Duration.ZERO);
    }

    void setShown(boolean shown) {
        isShown = shown;
        read(Duration.ZERO);
    }

    /**
     * Whether the comparison is refreshed periodically. It is not for large values and v2 directories, which are read
     * only when the user asks.
     */
    boolean isRefreshed() {
        return columns.get().stream()
                .flatMap(column -> column.read().node().stream())
                .noneMatch(node -> node instanceof DirectoryNode
                        || node.value().map(Bytes::size).orElse(0) > MAX_REFRESHED_BYTES);
    }

    private void read(Duration delay) {
        latest.cancel();
        if (!isShown || key.get().isEmpty()) {
            return;
        }
        TreePath wanted = key.get().get();
        List<ObservedMember> members = cluster.get().members();
        latest.request(
                delay,
                () -> KeyComparison.compare(members, member -> read(member, wanted)),
                found -> {
                    columns.set(found);
                    readAgain();
                },
                _ -> readAgain());
    }

    private void readAgain() {
        if (isRefreshed()) {
            read(INTERVAL);
        }
    }

    private MemberReads.Replica read(ObservedMember member, TreePath wanted)
            throws EtcdException, InterruptedException {
        if (!member.observedState().isUp()) {
            throw new ClientException(Reason.UNREACHABLE, member.name());
        }
        if (member.route().kind() == MemberRoute.Kind.PROXIED) {
            throw new ClientException(
                    Reason.UNREACHABLE, FailureCause.PER_REQUEST_PROXY, FailureText.PER_REQUEST_PROXY);
        }
        return Polling.read(() -> reads.read(member.target(), wanted));
    }
}
