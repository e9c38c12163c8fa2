package io.e3fx.app.keys.editor;

import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import javafx.scene.control.Hyperlink;

/**
 * Shows the lease that a key is attached to. Watches do not report renewals, so the lease is polled while it is shown.
 * Confined to the FX thread.
 */
final class LeaseRow extends PropertyLine {

    private static final Duration INTERVAL = Duration.ofSeconds(3);
    private static final Duration MIN_INTERVAL = Duration.ofMillis(500);

    private final ClusterLeases leases;
    private final Latest reading;
    private final InstantSource clock;
    private final Consumer<? super Lease> onRead;
    private final Hyperlink link;
    private Optional<KeyNode> key = Optional.empty();
    private Optional<Lease> lease = Optional.empty();
    private Instant nextRead = Instant.MAX;
    private Instant earliestRead = Instant.MIN;

    /**
     * Creates a hidden row.
     *
     * @param open shows the lease with the given ID
     * @param onRead receives the lease after each poll
     */
    LeaseRow(
            ClusterLeases leases,
            Background background,
            Texts texts,
            InstantSource clock,
            LongConsumer open,
            Consumer<? super Lease> onRead) {
        Hyperlink name = new Hyperlink();
        super(texts.get("details.lease"), name);
        this.link = name;
        this.leases = leases;
        this.reading = new Latest(background);
        this.clock = clock;
        this.onRead = onRead;
        link.setId("lease");
        link.setOnAction(_ -> lease.map(Lease::id).ifPresent(open::accept));
        Nodes.show(this, false);
    }

    /** Shows the lease of this key, or hides the row if there is no key. */
    void show(Optional<KeyNode> newKey) {
        boolean isSameKey = newKey.map(KeyNode::path).equals(key.map(KeyNode::path));
        boolean isSameLease = newKey.map(KeyNode::lease).equals(key.map(KeyNode::lease));
        key = newKey;
        if (!isSameKey || !isSameLease) {
            reading.cancel();
            found(Optional.empty());
            // Read the lease of a newly selected key immediately. For the same key, limit the rate of reads, because
            // every put may attach it to a new lease.
            nextRead = isSameKey ? earliestRead : Instant.MIN;
        }
    }

    /** Polls the lease if a poll is due. */
    void tick() {
        if (getScene() != null && key.isPresent() && !clock.instant().isBefore(nextRead)) {
            TreePath requested = key.get().path();
            earliestRead = clock.instant().plus(MIN_INTERVAL);
            nextRead = Instant.MAX;
            reading.request(
                    () -> leases.ofKey(requested),
                    response -> {
                        nextRead = clock.instant()
                                .plus(response.map(this::interval).orElse(INTERVAL));
                        found(response);
                        response.ifPresent(onRead);
                    },
                    _ -> nextRead = clock.instant().plus(INTERVAL));
        }
    }

    /**
     * Returns the time until the next poll. A lease that expires soon is polled more often. Otherwise its countdown
     * could reach zero although a client keeps renewing it.
     */
    private Duration interval(Lease response) {
        Duration half = Duration.between(clock.instant(), response.expiration()).dividedBy(2);
        return half.compareTo(INTERVAL) > 0 ? INTERVAL : half.compareTo(MIN_INTERVAL) < 0 ? MIN_INTERVAL : half;
    }

    private void found(Optional<Lease> newLease) {
        lease = newLease;
        link.setText(lease.map(Lease::hexId).orElse(""));
        Nodes.show(this, lease.isPresent());
    }
}
