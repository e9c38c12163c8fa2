package io.e3fx.app.shell.workspace;

import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.members.MemberData;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.client.EtcdException;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.util.Subscription;

/** Shows one member's local, possibly stale keys until the cluster has a quorum again. Confined to the FX thread. */
final class MemberDataViewModel {

    private final ShownCluster cluster;
    private final Latest reads;
    private final Consumer<EtcdException> failed;

    /** Whether an attempt in this outage has shown that even a member's data needs a quorum, as a login does. */
    private boolean needsQuorum;

    MemberDataViewModel(ShownCluster cluster, Background background, Consumer<EtcdException> failed) {
        this.cluster = cluster;
        this.reads = new Latest(background);
        this.failed = failed;
    }

    /** The member data being displayed; empty while the page shows data that a quorum has confirmed. */
    Optional<MemberData> shown() {
        return cluster.source() instanceof KeySource.Member(MemberData data) ? Optional.of(data) : Optional.empty();
    }

    /** Whether the user may ask for {@link #show}. A page that has never been connected tries it unasked. */
    boolean isOffered() {
        return isAvailable() && cluster.statusProperty().get().endpoint().isPresent();
    }

    private boolean isAvailable() {
        return cluster.statusProperty().get().lacksQuorum()
                && !needsQuorum
                && cluster.session().memberData().isPresent();
    }

    /** Switches to the local data of the most up-to-date member. */
    void show() {
        cluster.session()
                .memberData()
                .ifPresent(source -> reads.request(
                        source::newest, data -> cluster.readFrom(new KeySource.Member(data)), this::fail));
    }

    private void fail(EtcdException failure) {
        needsQuorum = failure.is(EtcdException.Reason.NO_QUORUM);
        failed.accept(failure);
    }

    /**
     * Starts switching between live keys and one member's local data as the connection status changes. Without a
     * quorum, the page switches to local data automatically only if it has never been connected. Otherwise the user
     * must ask for the switch, because the keys already shown may be newer than the member's.
     */
    Subscription follow() {
        return cluster.statusProperty().subscribe(this::accept).and(reads::cancel);
    }

    private void accept(ConnectionStatus status) {
        if (status.isConnected()) {
            reads.cancel();
            needsQuorum = false;
            if (shown().isPresent()) {
                cluster.readLive();
            }
        } else if (status.endpoint().isEmpty() && shown().isEmpty() && isAvailable()) {
            show();
        }
    }
}
