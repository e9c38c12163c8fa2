package io.e3fx.app.keys.editor;

import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.LeaseCountdowns;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.TimeLeft;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.KeyNode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import javafx.scene.control.Hyperlink;

/** Shows the lease that a key is attached to, and reads its TTL while it is on screen. Confined to the FX thread. */
final class LeaseRow extends PropertyLine {

    private final LeaseCountdowns countdowns;
    private final Hyperlink link;
    private Optional<KeyNode> key = Optional.empty();

    /**
     * Creates a hidden row.
     *
     * @param open shows the lease with the given ID
     * @param onRead called after each read
     */
    LeaseRow(ClusterLeases leases, Background background, Texts texts, LongConsumer open, Runnable onRead) {
        Hyperlink name = new Hyperlink();
        super(texts.get("details.lease"), name);
        link = name;
        countdowns = new LeaseCountdowns(leases::times, background, onRead);
        link.setId("lease");
        link.setOnAction(_ -> open.accept(lease()));
        Nodes.show(this, false);
    }

    /** Shows the lease of this key, or hides the row if it has none. */
    void show(KeyNode newKey) {
        boolean isOther = !key.map(KeyNode::path).equals(Optional.of(newKey.path()));
        key = Optional.of(newKey);
        countdowns.seed(newKey);
        link.setText(lease() == 0 ? "" : Lease.hexId(lease()));
        Nodes.show(this, lease() != 0);
        // Leave a new lease of the same key for the next tick, because every put may attach it to another one.
        if (isOther) {
            tick();
        }
    }

    /** Reads the lease if that is due. */
    void tick() {
        if (Nodes.onScreen(getParent()).getValue()) {
            countdowns.load(List.of(lease()));
        }
    }

    Optional<TimeLeft> timeLeft() {
        return countdowns.timeLeft(lease());
    }

    Optional<Instant> expiration() {
        return countdowns.expiration(lease());
    }

    private long lease() {
        return key.map(KeyNode::lease).orElse(0L);
    }
}
