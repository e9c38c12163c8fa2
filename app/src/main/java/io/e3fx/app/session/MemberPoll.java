package io.e3fx.app.session;

import static io.e3fx.app.session.MemberView.Standing.DOWN;

import io.e3fx.app.session.MemberView.Standing;
import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.FanOut;
import io.e3fx.launcher.client.Maintenance;
import io.e3fx.launcher.client.Member;
import io.e3fx.launcher.client.MemberStats;
import io.e3fx.launcher.client.RefusedException;
import io.e3fx.launcher.client.Reply;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Asks the cluster for its members, and each of them for its role and indexes, again and again. Runs on one thread of
 * its own, which asks the members side by side.
 */
final class MemberPoll implements Runnable {

    private static final Duration PAUSE = Duration.ofMillis(500);

    /** Between two rounds when nothing has happened for a while: a window that is only open should cost little. */
    private static final Duration QUIET_PAUSE = Duration.ofSeconds(1);

    private static final int QUIET_ROUNDS = 20;

    /** A bound for the lists that clusters send, because each read may try all endpoints in turn. */
    private static final int MOST_ENDPOINTS = 32;

    private final ClusterClient client;
    private final ClusterAccess access;
    private final WatchLoop watch;
    private final ExecutorService executor;
    private final InstantSource clock;
    private final Consumer<? super ClusterView> sink;
    private final Consumer<? super Map<Endpoint, Standing>> found;
    private final Set<Endpoint> answered = new LinkedHashSet<>();
    private final Map<String, Instant> downSince = new HashMap<>();
    private List<Member> known = List.of();
    private Endpoint lastEndpoint;
    private boolean isPaused;

    /** Whether a request of the current round was rejected for its credentials. */
    private volatile boolean isDenied;

    /**
     * Creates it.
     *
     * @param watch is reopened when the credentials stop working, and then reports it
     * @param sink gets the state of the members
     * @param found gets the endpoints that may be asked, those of the access first, with the standing of the members there
     */
    MemberPoll(
            ClusterClient client,
            ClusterAccess access,
            WatchLoop watch,
            ExecutorService executor,
            InstantSource clock,
            Consumer<? super ClusterView> sink,
            Consumer<? super Map<Endpoint, Standing>> found) {
        this.client = client;
        this.access = access;
        this.watch = watch;
        this.found = found;
        this.executor = executor;
        this.clock = clock;
        this.sink = sink;
        this.lastEndpoint = client.endpoints().getFirst();
    }

    @Override
    public void run() {
        try {
            List<?> before = List.of();
            int quietRounds = 0;
            ClusterView view = ClusterView.NOTHING;
            while (!Thread.currentThread().isInterrupted()) {
                awaitResumed();
                boolean wasDenied = isDenied;
                // Members that require a login are not asked again until the user reconnects.
                if (!wasDenied || !known.isEmpty() || !watch.isSuspended()) {
                    isDenied = false;
                    view = ask();
                }
                if (isDenied && !wasDenied) {
                    watch.closeStream();
                }
                watch.polled(view.etcdIndex().orElse(0));
                sink.accept(view);
                List<?> now = List.of(view.etcdIndex(), standings(view));
                quietRounds = now.equals(before) ? quietRounds + 1 : 0;
                before = now;
                Thread.sleep(quietRounds < QUIET_ROUNDS ? PAUSE : QUIET_PAUSE);
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } catch (RejectedExecutionException _) {
            // The session was closed in the middle of a round.
        }
    }

    /** Pauses after the current round, or resumes. May be called by any thread. */
    synchronized void setPaused(boolean shallPause) {
        isPaused = shallPause;
        notifyAll();
    }

    private synchronized void awaitResumed() throws InterruptedException {
        while (isPaused) {
            wait();
        }
    }

    private static List<Standing> standings(ClusterView view) {
        return view.members().stream().map(MemberView::standing).toList();
    }

    private ClusterView ask() throws InterruptedException {
        Optional<Problem> problem = Optional.empty();
        try {
            Reply<List<Member>> reply = client.members();
            known = reply.value();
            lastEndpoint = reply.endpoint();
        } catch (EtcdException failure) {
            problem = Optional.of(Problem.of(failure));
            if (problem.get().needsLogin()) {
                // Nothing can be learned about the members, so they are not shown as down.
                known = List.of();
                isDenied = true;
            }
        }
        List<MemberView> members = FanOut.poll(executor, known, this::ask).stream()
                .map(this::remember)
                .toList();
        ClusterView view = new ClusterView(members, problem);
        tellWhereMembersAnswer(view);
        return view;
    }

    /**
     * Reports the endpoints that may be asked. A member that has answered once counts among them until the cluster no longer
     * lists it.
     */
    private void tellWhereMembersAnswer(ClusterView view) throws InterruptedException {
        List<Endpoint> listed = view.members().stream()
                .flatMap(member -> member.clientUrl().stream())
                .map(Endpoint::new)
                .toList();
        answered.retainAll(listed);
        view.members().stream()
                .filter(member -> member.standing().isUp())
                .flatMap(member -> member.clientUrl().stream())
                .map(Endpoint::new)
                .forEach(answered::add);
        List<Endpoint> all = Stream.concat(access.endpoints().stream(), answered.stream())
                .distinct()
                .limit(MOST_ENDPOINTS)
                .toList();
        Map<Endpoint, Standing> standings = new LinkedHashMap<>();
        for (Endpoint endpoint : all) {
            standings.put(endpoint, standing(endpoint, view));
        }
        found.accept(standings);
    }

    /**
     * The standing of the member that answers at an endpoint, which no member may advertise: a host's name, say, or the end
     * of a tunnel.
     */
    private Standing standing(Endpoint endpoint, ClusterView view) throws InterruptedException {
        Optional<MemberView> known = view.at(endpoint);
        if (known.isPresent()) {
            return known.get().standing();
        }
        try {
            MemberStats stats = client.via(endpoint).stats().value();
            boolean isIsolated = view.members().stream()
                    .filter(member -> member.id().equals(stats.id()))
                    .anyMatch(member -> member.standing() == Standing.ISOLATED);
            return isIsolated ? Standing.ISOLATED : standing(stats);
        } catch (EtcdException _) {
            return DOWN;
        }
    }

    private MemberView ask(Member member) throws InterruptedException {
        if (member.clientUrls().isEmpty()) {
            return view(member, Optional.empty(), Standing.UNSTARTED);
        }
        Endpoint endpoint;
        try {
            endpoint = endpoint(member);
        } catch (IllegalArgumentException _) {
            return view(member, Optional.of(member.clientUrls().getFirst()), DOWN);
        }
        Optional<URI> url = Optional.of(endpoint.uri());
        if (!access.mayAsk(endpoint)) {
            return view(member, url, DOWN);
        }
        try {
            ClusterClient direct = client.via(endpoint);
            Instant asked = clock.instant();
            Reply<MemberStats> stats = direct.stats();
            Duration latency = Duration.between(asked, clock.instant());
            Reply<?> newest = newest(direct, stats);
            return new MemberView(
                    member.id(),
                    name(member),
                    url,
                    standing(stats.value()),
                    newest.raftTerm(),
                    newest.raftIndex().isPresent() ? newest.raftIndex() : stats.raftIndex(),
                    newest.etcdIndex(),
                    Optional.of(latency),
                    Optional.empty(),
                    member.isLearner()
                            || stats.value()
                                    .status()
                                    .filter(Maintenance.Status::isLearner)
                                    .isPresent(),
                    stats.value().status());
        } catch (EtcdException _) {
            return view(member, url, DOWN);
        }
    }

    /** An answer with the member's indexes. One that refuses the user's question is up all the same. */
    private Reply<?> newest(ClusterClient member, Reply<MemberStats> stats) throws EtcdException, InterruptedException {
        if (watch.isSuspended()) {
            return stats;
        }
        try {
            return member.exists(access.start());
        } catch (RefusedException refused) {
            if (Problem.of(refused).mayNeedLogin()) {
                isDenied = true;
            }
            return stats;
        }
    }

    /** The first of its addresses that may be asked, or else the first. */
    private Endpoint endpoint(Member member) {
        List<Endpoint> all = member.clientUrls().stream()
                .map(url -> access.addresses().reachable(url, lastEndpoint))
                .toList();
        return all.stream().filter(access::mayAsk).findFirst().orElse(all.getFirst());
    }

    private MemberView remember(MemberView member) {
        if (member.standing() != DOWN) {
            downSince.remove(member.id());
            return member;
        }
        return member.since(downSince.computeIfAbsent(member.id(), _ -> clock.instant()));
    }

    private static MemberView view(Member member, Optional<URI> url, Standing standing) {
        OptionalLong none = OptionalLong.empty();
        return new MemberView(
                member.id(),
                name(member),
                url,
                standing,
                none,
                none,
                none,
                Optional.empty(),
                Optional.empty(),
                member.isLearner(),
                Optional.empty());
    }

    private static String name(Member member) {
        return member.isUnstarted() ? member.id() : member.name();
    }

    private static Standing standing(MemberStats stats) {
        boolean hasLeader = stats.leaderId().isPresent();
        return switch (stats.role()) {
            case LEADER -> hasLeader ? Standing.LEADER : Standing.LEADERLESS;
            case FOLLOWER -> hasLeader ? Standing.FOLLOWER : Standing.LEADERLESS;
            case CANDIDATE -> Standing.LEADERLESS;
            case UNTOLD -> Standing.UNTOLD;
        };
    }
}
