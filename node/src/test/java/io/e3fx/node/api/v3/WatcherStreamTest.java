package io.e3fx.node.api.v3;

import static io.e3fx.node.api.v3.WatchDriver.cancel;
import static io.e3fx.node.api.v3.WatchDriver.key;
import static io.e3fx.node.api.v3.WatchDriver.progress;
import static io.e3fx.node.api.v3.WatchDriver.range;
import static io.e3fx.node.api.v3.WatchedStore.deleting;
import static io.e3fx.node.api.v3.WatchedStore.putting;
import static java.util.Comparator.comparingLong;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.e3fx.messages.WatchCreateRequest;
import io.e3fx.messages.WatchCreateRequest.FilterType;
import io.e3fx.messages.WatchRequest;
import io.e3fx.messages.WatchResponse;
import io.e3fx.node.api.http.CallStatus;
import io.e3fx.node.api.http.Readiness;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.StatusCode;
import io.e3fx.node.api.http.auth.Bcrypt;
import io.e3fx.node.api.http.rpc.ResponseStream.Next;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener.Changes;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.node.v3.V3Request;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the responses of a watch stream to requests and store changes, without a network. */
class WatcherStreamTest {
    private final WatchedStore store = new WatchedStore();
    private final WatchDriver driver = new WatchDriver(store);

    @Test
    void sendsOneResponsePerRevisionEvenIfAppliedTogether() {
        assertCreated(key("a"), "0@1 created");
        assertResponses();

        store.apply(putting("a", "1"), putting("b", "1"), putting("a", "2"), deleting("a"));
        assertResponses("0@2 a=1", "0@4 a=2", "0@5 -a");
    }

    @Test
    void groupsEventsOfRevisionInTransactionOrder() {
        assertCreated(range("a", "c"), "0@1 created");

        store.apply(new V3Request.Txn(
                List.of(), List.of(putting("b", "1"), putting("c", "2"), putting("a", "3")), List.of()));
        assertResponses("0@2 b=1 a=3");
    }

    @Test
    void batchesPastRevisionsButSendsEachNewRevisionSeparately() {
        store.apply(putting("a", "1"), putting("a", "2"), putting("b", "1"));
        assertCreated(key("a").setStartRevision(2), "0@4 created");
        assertResponses("0@4 a=1 a=2");

        store.apply(putting("a", "3"), putting("a", "4"));
        assertResponses("0@5 a=3", "0@6 a=4");
    }

    @Test
    void waitsForFutureStartRevision() {
        assertCreated(key("a").setStartRevision(4), "0@1 created");

        store.put("a", "1");
        assertResponses();
        store.apply(putting("a", "2"), putting("a", "3"), putting("a", "4"));
        assertResponses("0@4 a=3", "0@5 a=4");
    }

    @Test
    void laggingWatcherCatchesUpInBatches() {
        assertCreated(key("a"), "0@1 created");
        store.apply(IntStream.range(0, 1500).mapToObj(i -> putting("a", "" + i)).toArray(V3Request[]::new));

        assertThat(driver.drain()).extracting(WatchResponse::getEventsCount).containsExactly(1000, 500);
    }

    @Test
    void compactedStartRevisionCancelsWatcher() {
        store.apply(putting("a", "1"), putting("a", "2"), putting("a", "3"));
        store.apply(new V3Request.Compact(3));

        assertCreated(key("a").setStartRevision(2), "0@4 created");
        assertResponses("0@0 canceled compacted 3");
        assertCreated(key("a").setStartRevision(3), "1@4 created");
        assertResponses("1@4 a=2 a=3");
    }

    @Test
    void compactionCancelsOnlyWatchersWithUnreadEvents() {
        assertCreated(key("a"), "0@1 created");
        assertCreated(key("b"), "1@1 created");
        store.apply(putting("a", "1"), putting("x", "1"), putting("x", "2"));
        store.apply(new V3Request.Compact(4));
        store.put("b", "1");

        assertResponses("0@0 canceled compacted 4", "1@5 b=1");
        store.put("a", "2");
        assertResponses();
    }

    @Test
    void rejectedWatchersDoNotAffectStream() {
        assertCreated(range("b", "b"), "-1@1 created canceled: mvcc: watcher range is empty");
        assertCreated(range("b", "a"), "-1@1 created canceled: mvcc: watcher range is empty");
        assertCreated(
                key("a").setStartRevision(-1), "-1@1 created canceled: mvcc: required revision has been compacted");
        assertCreated(key("a").setWatchId(7), "7@1 created");
        assertCreated(
                key("a").setWatchId(7), "-1@1 created canceled: mvcc: duplicate watch ID provided on the WatchStream");

        store.put("a", "1");
        assertResponses("7@2 a=1");
    }

    @Test
    void requiresReadPermissionOnWholeRange() {
        KeyRange a = KeyRange.of(ByteString.of("a"));
        for (V3AuthChange command : List.of(
                new V3AuthChange.AddUser("root", Optional.empty()),
                new V3AuthChange.GrantRole("root", "root"),
                new V3AuthChange.AddUser("alice", Optional.empty()),
                new V3AuthChange.AddRole("reader"),
                new V3AuthChange.GrantPermission("reader", new V3Permission(V3Permission.Type.READ, a)),
                new V3AuthChange.GrantRole("alice", "reader"),
                new V3AuthChange.Enable())) {
            var _ = store.consensus.propose(new Command.ChangeV3Auth(command, new Caller.Member(), Instant.EPOCH));
        }
        assertCreated(
                key("a"),
                "-1@1 created canceled: rpc error: code = InvalidArgument desc = etcdserver: user name is empty");
        driver.user = Optional.of("alice");
        assertCreated(
                range("a", "b"),
                "-1@1 created canceled: rpc error: code = PermissionDenied desc = etcdserver: permission denied");
        assertCreated(key("a"), "0@1 created");
    }

    @Test
    void enforcesWatcherLimit() {
        for (int i = 1; i < StoreFeed.MAX_WATCHERS; i++) {
            driver.create(key("k" + i));
        }
        WatchDriver other = new WatchDriver(store);
        assertThat(other.create(key("a")).getCanceled()).isFalse();
        assertThat(other.create(key("a")).getCancelReason()).isEqualTo("etcdserver: too many requests");

        driver.stream.close();
        assertThat(other.create(key("a")).getCanceled()).isFalse();
    }

    @Test
    void assignsFreeIdsStartingAtZero() {
        assertCreated(key("a"), "0@1 created");
        assertCreated(key("a").setWatchId(1), "1@1 created");
        assertCreated(key("a"), "2@1 created");
    }

    @Test
    void emptyWatchKeyIsTreatedAsZeroByte() {
        assertCreated(key(""), "0@1 created");
        assertCreated(range("", "\0"), "1@1 created");
        assertCreated(range("b", "\0"), "2@1 created");

        store.apply(putting("a", "1"), putting("\0", "2"), putting("c", "3"));
        assertResponses("0@3 \0=2", "1@2 a=1", "1@3 \0=2", "1@4 c=3", "2@4 c=3");
    }

    @Test
    void canceledWatcherSendsNothing() {
        assertCreated(key("a"), "0@1 created");
        store.put("a", "1");
        assertThat(WatchDriver.summary(driver.exchange(cancel(0)))).isEqualTo("0@2 canceled");
        store.put("a", "2");
        assertResponses();

        driver.send(cancel(0));
        assertResponses();
        driver.send(WatchRequest.getDefaultInstance());
        assertResponses();
    }

    @Test
    void filtersSuppressPutOrDeleteEvents() {
        assertCreated(key("a").addFilters(FilterType.NOPUT), "0@1 created");
        assertCreated(key("a").addFilters(FilterType.NODELETE), "1@1 created");

        store.apply(putting("a", "1"), deleting("a"), putting("a", "2"));
        assertResponses("0@3 -a", "1@2 a=1", "1@4 a=2");
    }

    @Test
    void includesPrevKvIfRequestedAndPresent() {
        store.put("a", "0");
        assertCreated(key("a").setPrevKv(true), "0@2 created");
        store.apply(putting("a", "1"), deleting("a"), putting("a", "2"));
        assertResponses("0@3 a=1<0", "0@4 -a<1", "0@5 a=2");

        store.apply(new V3Request.Compact(4));
        assertCreated(key("a").setPrevKv(true).setStartRevision(4), "1@5 created");
        assertResponses("1@5 -a a=2");
    }

    @Test
    void sendsNoOtherResponseBetweenFragments() {
        String value = "x".repeat(700_000);
        List<String> keys = List.of("a", "b", "c", "d");
        keys.forEach(key -> store.put(key, value));
        assertCreated(range("a", "z").setStartRevision(2).setFragment(true), "0@5 created");
        assertCreated(key("e"), "1@5 created");

        WatchResponse first = driver.next().orElseThrow();
        store.put("e", "1");
        store.apply(new V3Request.Compact(6));
        assertThat(driver.stream.acceptsRequests()).isFalse();
        WatchResponse second = driver.next().orElseThrow();

        assertThat(first.getFragment()).isTrue();
        assertThat(second.getFragment()).isFalse();
        assertThat(List.of(first, second))
                .allMatch(part -> part.getEventsCount() == 2 && part.getHeader().getRevision() == 5);
        assertResponses("0@6 e=1", "1@6 e=1");
    }

    @Test
    void sendsProgressOnceAllWatchersHaveCaughtUp() {
        assertCreated(key("a"), "0@1 created");
        assertCreated(range("a", "c"), "1@1 created");
        assertThat(WatchDriver.summary(driver.exchange(progress()))).isEqualTo("-1@1");

        store.apply(putting("a", "1"), putting("b", "1"), putting("c", "1"));
        driver.send(progress());
        List<WatchResponse> responses = driver.drain();
        assertThat(responses)
                .extracting(WatchDriver::summary)
                .containsExactlyInAnyOrder("0@2 a=1", "1@2 a=1", "1@3 b=1", "-1@4")
                .endsWith("-1@4");
    }

    @Test
    void sendsRequestedProgressWhileEventsKeepArriving() {
        assertCreated(key("a"), "0@1 created");
        store.apply(putting("a", "1"), putting("a", "2"));
        assertThat(WatchDriver.summary(driver.exchange(progress()))).isEqualTo("0@2 a=1");
        store.apply(putting("a", "3"), putting("a", "4"));

        assertThat(driver.drain())
                .extracting(WatchDriver::summary)
                .containsExactly("0@3 a=2", "-1@3", "0@4 a=3", "0@5 a=4");
    }

    @Test
    void dropsProgressRequestUntilEveryWatcherHasStarted() {
        assertCreated(key("a"), "0@1 created");
        assertCreated(key("b").setStartRevision(3), "1@1 created");
        for (String value : List.of("1", "2")) {
            driver.send(progress());
            assertThat(driver.drain()).isEmpty();
            store.put("x", value);
        }

        assertThat(driver.drain()).isEmpty();
        assertThat(WatchDriver.summary(driver.exchange(progress()))).isEqualTo("-1@3");
    }

    @Test
    void progressWaitsForFeedThatLagsBehindSentEvents() {
        StoreFeed feed = new StoreFeed(Duration.ofSeconds(5));
        WatchDriver ahead = new WatchDriver(feed, store.methods.context, Duration.ofDays(1));
        store.put("a", "1");
        feed.replaced(store.methods.consensus.applied());
        store.put("a", "2");
        ahead.create(key("a").setStartRevision(2));
        assertThat(ahead.drain()).extracting(WatchDriver::summary).containsExactly("0@3 a=1 a=2");

        ahead.send(progress());
        assertThat(ahead.drain()).isEmpty();

        ahead.wakeUps.drainPermits();
        feed.changed(store.methods.consensus.applied(), new Changes(List.of(), List.of(), List.of()));
        assertThat(ahead.wakeUps.availablePermits()).isPositive();
        assertThat(ahead.drain()).extracting(WatchDriver::summary).containsExactly("-1@3");
    }

    @Test
    void progressDoesNotPrecedeEventsOfAnotherWatcher() {
        assertCreated(key("a"), "0@1 created");
        assertCreated(key("b"), "1@1 created");
        store.apply(putting("a", "1"), putting("a", "2"));
        assertThat(WatchDriver.summary(driver.exchange(progress()))).isEqualTo("0@2 a=1");
        store.apply(putting("a", "3"), putting("b", "1"));

        assertThat(driver.drain())
                .extracting(WatchDriver::summary)
                .containsExactly("0@3 a=2", "1@5 b=1", "0@4 a=3", "-1@5");
    }

    @Test
    void pendingProgressDoesNotPrecedeNewWatcher() {
        assertCreated(key("a"), "0@1 created");
        driver.send(progress());
        store.put("a", "1");
        driver.create(key("b"));

        assertThat(driver.drain()).extracting(WatchDriver::summary).containsExactly("0@2 a=1", "-1@2");
    }

    @Test
    void sendsPeriodicProgressOnlyToWatchersThatHaveStarted() throws Exception {
        WatchDriver notified = new WatchDriver(store, Duration.ofMillis(1));
        store.put("x", "1");
        notified.create(key("a").setProgressNotify(true).setStartRevision(3));

        assertThat(notified.wakeUps.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        assertThat(notified.next()).isEmpty();

        store.put("x", "2");
        Optional<WatchResponse> response = notified.next();
        while (response.isEmpty() && notified.wakeUps.tryAcquire(20, TimeUnit.SECONDS)) {
            response = notified.next();
        }
        assertThat(response.map(WatchDriver::summary)).contains("0@3");
        notified.stream.close();
    }

    @Test
    void idleWatchersSendProgressIfRequested() throws Exception {
        WatchDriver notified = new WatchDriver(store, Duration.ofMillis(1));
        notified.create(key("a"));
        notified.create(key("b").setProgressNotify(true));
        store.put("x", "1");

        assertThat(notified.wakeUps.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        assertThat(WatchDriver.summary(notified.next().orElseThrow())).isEqualTo("1@2");
        notified.stream.close();
    }

    @Test
    void watchersResumeFromTheirRevisionAfterSnapshotIsInstalled() {
        assertCreated(key("a"), "0@1 created");
        store.put("a", "1");
        assertResponses("0@2 a=1");
        WatchedStore leader = new WatchedStore();
        leader.apply(putting("a", "1"), putting("a", "2"), putting("b", "1"), putting("a", "3"));
        State snapshot = leader.consensus.applied().state();
        driver.wakeUps.drainPermits();
        store.consensus.replaceWith(snapshot);

        assertThat(driver.wakeUps.availablePermits()).isEqualTo(1);
        assertResponses("0@3 a=2", "0@5 a=3");

        leader.apply(putting("b", "1"), putting("b", "2"), new V3Request.Compact(7));
        store.consensus.replaceWith(leader.consensus.applied().state());
        assertResponses("0@0 canceled compacted 7");
    }

    @Test
    void writesToUnwatchedKeysDoNotWakeStream() {
        assertCreated(key("a"), "0@1 created");
        assertCreated(range("b", "c"), "1@1 created");
        assertResponses();
        driver.wakeUps.drainPermits();

        store.apply(putting("aa", "1"), putting("c", "1"));
        assertThat(driver.wakeUps.availablePermits()).isZero();
        store.apply(putting("a", "1"), putting("bb", "1"));
        assertThat(driver.wakeUps.availablePermits()).isEqualTo(1);
    }

    @Test
    void createsNoWatchersUntilMemberHasCaughtUp() throws Exception {
        Readiness readiness = new Readiness(Duration.ofSeconds(20));
        WatchDriver early = driver(readiness);
        early.send(WatchDriver.creation(key("a")));
        assertThat(early.next()).isEmpty();
        assertThat(early.stream.acceptsRequests()).isFalse();
        readiness.ready();
        assertThat(early.wakeUps.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
        assertThat(early.next().orElseThrow().getCreated()).isTrue();

        WatchDriver neverReady = driver(new Readiness(Duration.ZERO));
        neverReady.send(WatchDriver.creation(key("a")));
        Next<Message> next = neverReady.stream.next();
        while (next instanceof Next.Nothing) {
            assertThat(neverReady.wakeUps.tryAcquire(20, TimeUnit.SECONDS)).isTrue();
            next = neverReady.stream.next();
        }
        assertThat(next)
                .isEqualTo(new Next.End<>(new CallStatus(StatusCode.UNAVAILABLE, "etcdserver: request timed out")));
    }

    private WatchDriver driver(Readiness readiness) {
        ServedMember member = store.methods.member;
        StoreFeed feed = store.methods.feed;
        ServedMember behind = new ServedMember(
                member.self(),
                member.consensus(),
                member.administration(),
                member.stats(),
                readiness,
                member.clock(),
                Bcrypt.THREADS);
        return new WatchDriver(
                store,
                new ServiceContext(
                        behind,
                        feed.storeReadiness(),
                        new Callers(feed.tokens(), member.clock(), AuthSettings.DEFAULT)),
                Duration.ofDays(1));
    }

    private void assertCreated(WatchCreateRequest.Builder request, String response) {
        assertThat(WatchDriver.summary(driver.create(request))).isEqualTo(response);
    }

    /** Compares the responses sorted by watch ID, because the order between watchers is unspecified. */
    private void assertResponses(String... responses) {
        assertThat(driver.drain().stream().sorted(comparingLong(WatchResponse::getWatchId)))
                .extracting(WatchDriver::summary)
                .containsExactly(responses);
    }
}
