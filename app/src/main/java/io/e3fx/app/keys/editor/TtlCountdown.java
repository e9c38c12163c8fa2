package io.e3fx.app.keys.editor;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.LeaseCountdowns;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.app.ui.TimeLeft;
import io.e3fx.client.tree.KeyNode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

/** Counts down the TTL of a key or directory, and reads its lease, while it is visible. Confined to the FX thread. */
final class TtlCountdown {

    private static final Duration TICK = Duration.ofMillis(500);

    /**
     * What to show.
     *
     * @param end absent if the key has no TTL, or its TTL is unknown
     * @param isRenewed whether a client is renewing the lease, so that {@code end} keeps moving
     */
    record Reading(Optional<KeyNode> key, String text, Optional<Instant> end, boolean isRenewed) {}

    private final TtlContext context;
    private final Texts texts;
    private final Optional<LeaseCountdowns> leases;
    private final Ticker ticker;
    private final ReadOnlyObjectWrapper<Reading> reading =
            new ReadOnlyObjectWrapper<>(new Reading(Optional.empty(), "", Optional.empty(), false));
    private Optional<KeyNode> shown = Optional.empty();
    private Optional<Instant> end = Optional.empty();
    private boolean isVisible;

    TtlCountdown(TtlContext context, Texts texts, Background background) {
        this.context = context;
        this.texts = texts;
        leases = context.leases().map(source -> new LeaseCountdowns(source::times, background, this::publish));
        ticker = new Ticker(background.scheduler(), TICK, this::tick);
    }

    ReadOnlyObjectProperty<Reading> readingProperty() {
        return reading.getReadOnlyProperty();
    }

    void setVisible(boolean isVisible) {
        this.isVisible = isVisible;
        tick();
    }

    void show(KeyNode node) {
        boolean isOther = !shown.map(KeyNode::path).equals(Optional.of(node.path()));
        // The end stays until the key's new lease has been read, so that no button moves under the mouse.
        boolean awaitsLease = !isOther && node.lease() != 0 && node.expiration().isEmpty();
        if (!awaitsLease) {
            end = node.expiration();
        }
        shown = Optional.of(node);
        context.model().show(node);
        leases.ifPresent(known -> known.seed(node));
        // Leave a new lease of the same key for the next tick, because every put may attach it to another one.
        if (isOther) {
            readLease();
        }
        publish();
    }

    private void tick() {
        readLease();
        publish();
    }

    private void readLease() {
        if (isVisible) {
            leases.ifPresent(known -> known.load(List.of(lease())));
        }
    }

    private long lease() {
        return shown.map(KeyNode::lease).orElse(0L);
    }

    private void publish() {
        ticker.setPlaying(isVisible && shown.filter(KeyNode::expires).isPresent());
        leases.flatMap(known -> known.expiration(lease())).ifPresent(read -> {
            context.model().renewed(read);
            end = Optional.of(read);
        });
        Optional<TimeLeft> left = leases.flatMap(known -> known.timeLeft(lease()));
        boolean isRenewed = left.filter(TimeLeft::isRenewed).isPresent();
        shown.ifPresent(node -> reading.set(new Reading(shown, describe(node, left), end, isRenewed)));
    }

    private String describe(KeyNode node, Optional<TimeLeft> leaseLeft) {
        if (!node.expires()) {
            return texts.get("details.permanent");
        }
        return timeLeft(node, leaseLeft)
                .map(time -> texts.get("ttl.left", time))
                .orElseGet(() -> texts.get("ttl.unknown"));
    }

    private Optional<String> timeLeft(KeyNode node, Optional<TimeLeft> leaseLeft) {
        if (context.isStored()) {
            return node.ttl().map(ttl -> texts.get("snapshot.ttl", texts.duration(ttl)));
        }
        if (leases.isPresent() && node.lease() != 0) {
            return leaseLeft.map(time -> time.text(texts));
        }
        return end.map(time -> Duration.between(context.clock().instant(), time))
                .map(left -> left.isNegative() ? texts.get("details.expired") : texts.duration(left));
    }
}
