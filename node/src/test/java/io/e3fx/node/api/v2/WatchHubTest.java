package io.e3fx.node.api.v2;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.api.v2.V2Watcher.Next;
import io.e3fx.node.api.v2.V2Watcher.Span;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Deletion;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyChange;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyPaths;
import io.e3fx.node.v2.StoreError;
import io.e3fx.node.v2.V2ErrorCode;
import io.e3fx.node.v2.V2Event;
import io.e3fx.node.v2.WatchScope;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WatchHubTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final WatchLimits LIMITS = new WatchLimits(3, 6, 5);

    private final State start =
            State.initial(Membership.initial(Map.of("m", List.of(new MemberUrl("http://m:1"))), "token"));
    private final WatchHub hub = new WatchHub(LIMITS, start.v2().store());
    private final AtomicInteger wakeUps = new AtomicInteger();
    private State state = start;

    @Test
    void oneShotWatcherReceivesOnlyNextChange() {
        V2Watcher watcher = waiting("/a", WatchScope.Depth.NODE, 0, Span.ONCE);
        assertThat(watcher.next()).isEqualTo(new Next.Nothing());

        set("/a", "1");
        set("/a", "2");

        assertThat(received(watcher)).containsExactly("set /a 2");
        assertThat(watcher.next()).isEqualTo(new Next.Ended());
        assertThat(wakeUps).hasValue(1);
        assertThat(hub.watchers()).isZero();
    }

    @Test
    void streamReceivesEveryChangeInOrder() {
        V2Watcher watcher = waiting("/a", WatchScope.Depth.NODE, 0, Span.STREAM);

        set("/a", "1");
        set("/b", "1");
        set("/a", "2");

        assertThat(received(watcher)).containsExactly("set /a 2", "set /a 4");
        assertThat(watcher.next()).isEqualTo(new Next.Nothing());
        assertThat(hub.watchers()).isOne();
    }

    @Test
    void recursiveWatcherSeesDescendantsButNotSiblingsWithSamePrefix() {
        V2Watcher watcher = waiting("/foo", WatchScope.Depth.RECURSIVE, 0, Span.STREAM);

        set("/foobar", "1");
        set("/foo/bar/baz", "1");
        set("/foo/x", "1");

        assertThat(received(watcher)).containsExactly("set /foo/bar/baz 3", "set /foo/x 4");
    }

    @Test
    void nonRecursiveWatcherIgnoresChildren() {
        V2Watcher watcher = waiting("/d", WatchScope.Depth.NODE, 0, Span.STREAM);

        set("/d/x", "1");

        assertThat(received(watcher)).isEmpty();
    }

    @Test
    void rootWatcherSeesAllButHiddenKeys() {
        V2Watcher watcher = waiting("/", WatchScope.Depth.RECURSIVE, 0, Span.STREAM);

        set("/a/b", "1");
        set("/_a/b", "1");
        set("/a/_b", "1");

        assertThat(received(watcher)).containsExactly("set /a/b 2");
    }

    @Test
    void hiddenDirectoryIsVisibleOnlyToWatchersOfItOrItsDescendants() {
        V2Watcher at = waiting("/d/_h", WatchScope.Depth.RECURSIVE, 0, Span.STREAM);
        V2Watcher below = waiting("/d/_h/x", WatchScope.Depth.NODE, 0, Span.STREAM);
        V2Watcher above = waiting("/d", WatchScope.Depth.RECURSIVE, 0, Span.STREAM);

        set("/d/_h/x", "1");

        assertThat(received(at)).containsExactly("set /d/_h/x 2");
        assertThat(received(below)).containsExactly("set /d/_h/x 2");
        assertThat(received(above)).isEmpty();
    }

    @Test
    void removingDirectoryNotifiesWatchersOfExistingDescendants() {
        set("/d/s/x", "1");
        V2Watcher there = waiting("/d/s/x", WatchScope.Depth.NODE, 0, Span.ONCE);
        V2Watcher between = waiting("/d/s", WatchScope.Depth.RECURSIVE, 0, Span.ONCE);
        V2Watcher onMissingKey = waiting("/d/s/y", WatchScope.Depth.NODE, 0, Span.ONCE);
        V2Watcher above = waiting("/", WatchScope.Depth.RECURSIVE, 0, Span.ONCE);

        delete("/d", Deletion.RECURSIVE);

        assertThat(received(there)).containsExactly("delete /d 3");
        assertThat(received(between)).containsExactly("delete /d 3");
        assertThat(received(above)).containsExactly("delete /d 3");
        assertThat(received(onMissingKey)).isEmpty();
    }

    @Test
    void streamingWatcherReceivesRemovalOfItsKeyTwice() {
        set("/a", "1");
        V2Watcher watcher = waiting("/a", WatchScope.Depth.NODE, 0, Span.STREAM);
        V2Watcher above = waiting("/", WatchScope.Depth.RECURSIVE, 0, Span.STREAM);

        delete("/a", Deletion.FILE);

        assertThat(received(watcher)).containsExactly("delete /a 3", "delete /a 3");
        assertThat(received(above)).containsExactly("delete /a 3");
    }

    @Test
    void ttlRefreshDoesNotNotifyWatchers() {
        set("/a", "1");
        V2Watcher watcher = waiting("/a", WatchScope.Depth.NODE, 0, Span.STREAM);

        apply(new Command.V2Write(
                new KeyCommand.Update(KeyPaths.of("/a"), new Content.Same(), Expiry.after(9, NOW)), NOW));

        assertThat(received(watcher)).isEmpty();
        assertThat(wakeUps).hasValue(0);
    }

    @Test
    void returnsFirstMatchingEventFromHistory() {
        set("/a", "1");
        set("/b", "1");
        set("/a", "2");

        WatchRegistration registration = register("/a", WatchScope.Depth.NODE, 3, Span.ONCE);

        assertThat(registration).isInstanceOf(WatchRegistration.Found.class);
        WatchRegistration.Found found = (WatchRegistration.Found) registration;
        assertThat(describe(found.event())).isEqualTo("set /a 4");
        assertThat(found.etcdIndex()).isEqualTo(4);
        assertThat(hub.watchers()).isZero();
    }

    @Test
    void waitsIfHistoryHasNoMatch() {
        set("/b", "1");
        V2Watcher watcher = waiting("/a", WatchScope.Depth.NODE, 2, Span.ONCE);

        set("/a", "1");

        assertThat(received(watcher)).containsExactly("set /a 3");
    }

    @Test
    void watcherWithFutureWaitIndexSkipsEarlierEvents() {
        V2Watcher watcher = waiting("/a", WatchScope.Depth.NODE, 3, Span.ONCE);
        V2Watcher never = waiting("/a", WatchScope.Depth.NODE, -1, Span.ONCE); // -1 is read as unsigned: 2^64-1.

        set("/a", "1");
        set("/a", "2");

        assertThat(received(watcher)).containsExactly("set /a 3");
        assertThat(received(never)).isEmpty();
    }

    @Test
    void rejectsClearedIndexWithError401() {
        for (int i = 0; i < 1000; i++) {
            set("/a", "1");
        }

        assertThat(register("/a", WatchScope.Depth.NODE, 1, Span.ONCE))
                .isEqualTo(new WatchRegistration.Outdated(new StoreError(
                        V2ErrorCode.EVENT_INDEX_CLEARED,
                        Bytes.of("the requested history has been cleared [2/1]"),
                        1001)));
        assertThat(register("/a", WatchScope.Depth.NODE, 2, Span.ONCE)).isInstanceOf(WatchRegistration.Found.class);
    }

    @Test
    void reportsOldestIndexAfterLargeEventsEvictHistory() {
        String large = "v".repeat(900_000);
        for (int i = 0; i < 5; i++) {
            set("/a", large);
        }

        // Only the last event fits in the history. Each event takes 1.8 MB, because it also holds the previous value.
        assertThat(register("/a", WatchScope.Depth.NODE, 5, Span.ONCE))
                .isEqualTo(new WatchRegistration.Outdated(new StoreError(
                        V2ErrorCode.EVENT_INDEX_CLEARED, Bytes.of("the requested history has been cleared [6/5]"), 6)));
        assertThat(register("/a", WatchScope.Depth.NODE, 6, Span.ONCE)).isInstanceOf(WatchRegistration.Found.class);
    }

    @Test
    void slowWatcherGetsQueuedEventsAndIsCancelled() {
        V2Watcher watcher = waiting("/a", WatchScope.Depth.NODE, 0, Span.STREAM);

        for (int i = 0; i < 3; i++) {
            set("/a", "1");
        }
        assertThat(hub.watchers()).isOne();
        set("/a", "1");

        assertThat(hub.watchers()).isZero();
        assertThat(received(watcher)).containsExactly("set /a 2", "set /a 3", "set /a 4");
        assertThat(watcher.next()).isEqualTo(new Next.Ended());
    }

    @Test
    void manyEventsInOneLogEntryDoNotCancelWatcher() {
        V2Watcher watcher = waiting("/", WatchScope.Depth.RECURSIVE, 0, Span.STREAM);

        setAtOnce(LIMITS.maxBurstEvents());

        assertThat(hub.watchers()).isOne();
        assertThat(received(watcher)).hasSize(LIMITS.maxBurstEvents());
        assertThat(watcher.next()).isEqualTo(new Next.Nothing());
    }

    @Test
    void cancelsWatcherWhenOneLogEntryExceedsBurstLimit() {
        V2Watcher watcher = waiting("/", WatchScope.Depth.RECURSIVE, 0, Span.STREAM);

        setAtOnce(LIMITS.maxBurstEvents() + 1);

        assertThat(received(watcher)).hasSize(LIMITS.maxBurstEvents());
        assertThat(watcher.next()).isEqualTo(new Next.Ended());
    }

    @Test
    void enforcesWatcherLimit() {
        for (int i = 0; i < LIMITS.maxWatchers(); i++) {
            waiting("/a" + i, WatchScope.Depth.NODE, 0, Span.ONCE);
        }

        assertThat(register("/a", WatchScope.Depth.NODE, 0, Span.ONCE)).isEqualTo(new WatchRegistration.Full());
    }

    @Test
    void watchersGetTheEventsThatASnapshotSkipped() {
        set("/b/old", "1");
        V2Watcher once = waiting("/a", WatchScope.Depth.NODE, 0, Span.ONCE);
        V2Watcher stream = waiting("/b", WatchScope.Depth.RECURSIVE, 0, Span.STREAM);
        V2Watcher below = waiting("/c/d", WatchScope.Depth.NODE, 0, Span.ONCE);
        setElsewhere("/a", "/b/x", "/b/_hidden", "/a", "/b/y", "/c/e");
        state = state.apply(new Command.V2Write(new KeyCommand.Delete(KeyPaths.of("/c"), Deletion.RECURSIVE), NOW))
                .next();

        hub.replaced(new Applied(state, 9, 1));

        assertThat(wakeUps).hasValue(3);
        assertThat(received(once)).containsExactly("set /a 3");
        assertThat(received(below)).containsExactly("delete /c 9");
        assertThat(received(stream)).containsExactly("set /b/x 4", "set /b/y 7");
        set("/b/z", "1");
        assertThat(received(stream)).containsExactly("set /b/z 10");
    }

    private void setElsewhere(String... keys) {
        for (String key : keys) {
            var set = new KeyCommand.Set(KeyPaths.of(key), new Content.Value(Bytes.of("x")), Expiry.NEVER);
            state = state.apply(new Command.V2Write(set, NOW)).next();
        }
    }

    @Test
    void closeUnregistersAndIsIdempotent() {
        V2Watcher watcher = waiting("/a/b", WatchScope.Depth.NODE, 0, Span.STREAM);
        V2Watcher other = waiting("/a/b", WatchScope.Depth.NODE, 0, Span.STREAM);
        set("/a/b", "1");

        watcher.close();
        watcher.close();
        set("/a/b", "2");

        assertThat(watcher.next()).isEqualTo(new Next.Ended());
        assertThat(received(other)).containsExactly("set /a/b 2", "set /a/b 3");
        assertThat(hub.watchers()).isOne();
    }

    @Test
    void closingFinishedWatcherDoesNotUnregisterWatcherOfChildKey() {
        V2Watcher finished = waiting("/a", WatchScope.Depth.RECURSIVE, 0, Span.ONCE);
        set("/a/b", "1");
        waiting("/a/b", WatchScope.Depth.NODE, 0, Span.ONCE);

        finished.close();

        assertThat(hub.watchers()).isOne();
    }

    @Test
    void missesNoEventWhenRegisteringDuringWrites() throws InterruptedException {
        int writes = 300;
        CountDownLatch started = new CountDownLatch(1);
        Thread writer = new Thread(() -> {
            for (int i = 0; i < writes; i++) {
                set("/a", "1");
                started.countDown();
            }
        });
        writer.start();
        assertThat(started.await(10, TimeUnit.SECONDS)).isTrue();

        // Request each event by its index: some come from the history, others from a registered watcher.
        for (long waitIndex = 2; waitIndex < 2 + writes; waitIndex++) {
            assertThat(nextOf("/a", waitIndex)).isEqualTo("set /a " + waitIndex);
        }
        writer.join();
    }

    private String nextOf(String key, long waitIndex) throws InterruptedException {
        CountDownLatch woken = new CountDownLatch(1);
        WatchRegistration registration = hub.register(
                new WatchScope(KeyPaths.of(key), WatchScope.Depth.NODE), waitIndex, Span.ONCE, woken::countDown);
        if (registration instanceof WatchRegistration.Found found) {
            return describe(found.event());
        }
        assertThat(woken.await(10, TimeUnit.SECONDS)).isTrue();
        Next next = ((WatchRegistration.Waiting) registration).watcher().next();
        return describe(((Next.Event) next).event());
    }

    @ParameterizedTest
    @CsvSource({
        "/foo, /foo, true",
        "/foo, /foo/a, false",
        "/foo, /foobar, false",
        "/foo/a, /foo, false",
        "/_foo, /_foo, true",
        "/, /foo, false",
    })
    void nonRecursiveWatcherSeesOnlyItsKey(String watched, String changed, boolean seen) {
        assertThat(isNotified(watched, WatchScope.Depth.NODE, changed)).isEqualTo(seen);
    }

    @ParameterizedTest
    @CsvSource({
        "/foo, /foo, true",
        "/foo, /foo/a/b, true",
        "/foo, /foobar, false",
        "/foo, /fo, false",
        "/foo/a, /foo, false",
        "/, /foo, true",
        "/, /foo/a, true",
    })
    void recursiveWatcherSeesDescendants(String watched, String changed, boolean seen) {
        assertThat(isNotified(watched, WatchScope.Depth.RECURSIVE, changed)).isEqualTo(seen);
    }

    @ParameterizedTest
    @CsvSource({
        "/, /_h, false",
        "/, /a/_h/b, false",
        "/a, /a/_h, false",
        "/a, /a/b/_h/c, false",
        "/a/_h, /a/_h, true",
        "/a/_h, /a/_h/b, true",
        "/a/_h/b, /a/_h/b/c, true",
        "/a/_h, /a/_h/_i, false",
        "/a, /a/h_, true",
    })
    void ancestorWatcherSkipsHiddenKeys(String watched, String changed, boolean seen) {
        assertThat(isNotified(watched, WatchScope.Depth.RECURSIVE, changed)).isEqualTo(seen);
    }

    @Test
    void matchesWatchedPathByWholeSegments() {
        assertThat(isNotified("/a/b", WatchScope.Depth.RECURSIVE, "/a//b/c")).isTrue();
        assertThat(isNotified("/a/b", WatchScope.Depth.RECURSIVE, "/ab")).isFalse();
    }

    private boolean isNotified(String watched, WatchScope.Depth depth, String changed) {
        V2Watcher watcher = waiting(watched, depth, 0, Span.ONCE);
        set(changed, "1");
        return !received(watcher).isEmpty();
    }

    private WatchRegistration register(String key, WatchScope.Depth depth, long waitIndex, Span span) {
        return hub.register(new WatchScope(KeyPaths.of(key), depth), waitIndex, span, wakeUps::incrementAndGet);
    }

    private V2Watcher waiting(String key, WatchScope.Depth depth, long waitIndex, Span span) {
        return ((WatchRegistration.Waiting) register(key, depth, waitIndex, span)).watcher();
    }

    private void set(String key, String value) {
        Content content = new Content.Value(Bytes.of(value));
        apply(new Command.V2Write(new KeyCommand.Set(KeyPaths.of(key), content, Expiry.NEVER), NOW));
    }

    /** Sets several keys in one log entry. */
    private void setAtOnce(int keys) {
        List<KeyChange.Applied> changes = new ArrayList<>();
        for (int i = 0; i < keys; i++) {
            Content content = new Content.Value(Bytes.of("x"));
            State.Transition<?> transition = state.apply(
                    new Command.V2Write(new KeyCommand.Set(KeyPaths.of("/k" + i), content, Expiry.NEVER), NOW));
            state = transition.next();
            changes.addAll(transition.applied());
        }
        hub.changed(new Applied(state, 1, 1), new StateListener.Changes(changes, List.of(), List.of()));
    }

    private void delete(String key, Deletion deletion) {
        apply(new Command.V2Write(new KeyCommand.Delete(KeyPaths.of(key), deletion), NOW));
    }

    private void apply(Command<?> command) {
        State.Transition<?> transition = state.apply(command);
        state = transition.next();
        hub.changed(new Applied(state, 1, 1), new StateListener.Changes(transition.applied(), List.of(), List.of()));
    }

    private static List<String> received(V2Watcher watcher) {
        List<String> received = new ArrayList<>();
        while (watcher.next() instanceof Next.Event(V2Event event)) {
            received.add(describe(event));
        }
        return received;
    }

    private static String describe(V2Event event) {
        return event.action().text() + " " + event.node().key() + " " + event.etcdIndex();
    }
}
