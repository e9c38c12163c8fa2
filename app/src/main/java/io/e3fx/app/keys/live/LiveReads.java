package io.e3fx.app.keys.live;

import io.e3fx.app.keys.live.Follower.Cause;
import io.e3fx.app.session.KeySource;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Background;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import javafx.util.Subscription;

/**
 * Owns the reads that keep one tab's keys on screen: their source, their order with the watch's events, and their repetition.
 * A part of the tab sends each {@link Read} through its {@link #reads}, and {@linkplain #follow follows} the changes.
 * Confined to the FX thread.
 */
public final class LiveReads {
    private final Reads.Tab tab;
    private final List<Follower> followers = new ArrayList<>();
    private boolean isNarrowed;

    /** Creates the owner of a tab that shows the current keys. */
    public LiveReads(KeyAccess current, Background background) {
        tab = new Reads.Tab(new KeySource.Live(current), background);
    }

    public Background background() {
        return tab.background;
    }

    /** The cluster's current keys, whatever the tab shows. */
    public KeyAccess current() {
        return tab.current.keys();
    }

    /** The keys that the tab shows. */
    public KeySource source() {
        return tab.source;
    }

    /** Whether shown keys can change without an event, because the watch covers only a few. */
    public boolean isNarrowed() {
        return isNarrowed && !tab.source.isPast();
    }

    /** Creates a reader's queue, which sends each read at once. It needs no closing. */
    public Reads reads(Reads.Kind kind) {
        return reads(kind, Integer.MAX_VALUE);
    }

    public Reads reads(Reads.Kind kind, int maxInFlight) {
        return new Reads(tab, kind, maxInFlight);
    }

    /** Notifies the follower, after those that were added earlier, until the subscription ends. */
    public Subscription follow(Follower follower) {
        followers.add(follower);
        return () -> followers.remove(follower);
    }

    /** Passes on the watch's updates in order, and consecutive events together. */
    public void accept(List<WatchUpdate> updates) {
        List<Event> events = new ArrayList<>();
        for (WatchUpdate update : updates) {
            if (update instanceof WatchUpdate.Changed(Event event)) {
                events.add(event);
            } else {
                changed(List.copyOf(events));
                events.clear();
                watchChanged(update);
            }
        }
        changed(events);
    }

    private void changed(List<Event> events) {
        if (!events.isEmpty()) {
            events.forEach(tab.order::add);
            notifyOfCurrentKeys(follower -> follower.changed(events));
        }
    }

    private void watchChanged(WatchUpdate update) {
        if (update instanceof WatchUpdate.Reload(long revision)) {
            tab.order.skipTo(revision);
            tab.startOver(Cause.GAP, () -> notifyOfCurrentKeys(follower -> follower.reload(Cause.GAP)));
            return;
        }
        if (update instanceof WatchUpdate.Narrowed) {
            isNarrowed = true;
            tab.order.forgetRecent();
        } else if (update instanceof WatchUpdate.Live) {
            isNarrowed = false;
        }
        notifyEach(follower -> follower.watchChanged(update));
    }

    /** Passes on a write that has no event: in v2, one to a hidden key, or the refresh of a TTL. */
    public void acceptSilent(Event write) {
        // Its response is a read of the key, which later events may have overtaken.
        EventOrder.Read read = tab.order.begin(write.node().path().asPlainPath(), Integer.MAX_VALUE);
        read.end();
        List<Event> later = read.after(write.revision());
        tab.order.addSilent(write);
        notifyOfCurrentKeys(follower -> follower.written(write, later));
    }

    /** Shows another source, for example a past revision. */
    public void readFrom(KeySource next) {
        Cause cause = next.isPast() || tab.source.isPast() ? Cause.OTHER_REVISION : Cause.OTHER_SOURCE;
        tab.source = next;
        tab.order.skipTo(0);
        tab.startOver(cause, () -> notifyEach(follower -> follower.reload(cause)));
    }

    /** Reads everything again, for the user. */
    public void refresh() {
        notifyEach(follower -> follower.reload(Cause.REFRESH));
    }

    /** Repeats the reads that have failed. Call it after an outage or an election. */
    public void recover() {
        notifyEach(Follower::recover);
    }

    /** Call it about once a second. */
    public void tick(Instant now) {
        notifyEach(follower -> follower.tick(now));
    }

    private void notifyOfCurrentKeys(Consumer<Follower> call) {
        notifyEach(follower -> {
            if (!tab.source.isPast() || follower.holdsCurrentKeys()) {
                call.accept(follower);
            }
        });
    }

    private void notifyEach(Consumer<Follower> call) {
        List.copyOf(followers).forEach(call);
    }
}
