package io.e3fx.launcher.cluster;

import io.e3fx.client.EtcdException;
import io.e3fx.client.OutcomeUnknownException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.admin.AdminClient;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.v2.V2Client;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.MemberLayout;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads and changes the cluster's member list, retrying each change until a deadline. Confined to one thread.
 *
 * <p>Each attempt goes to the next member in turn. It authenticates with that member's admin token, so it needs no
 * password even if auth is enabled.
 *
 * @param serving the members to send requests to; not empty
 * @param deadline how long a change is retried
 */
record MemberList(List<MemberLayout> serving, Duration deadline) {

    /**
     * How long a membership change is retried. etcd accepts changes only after the members have been connected for 5 s.
     * The other 15 s allow for a reconnect and for slow requests.
     */
    private static final Duration DEADLINE = Duration.ofSeconds(20);

    /** How long to wait for a leader: several election timeouts of a local cluster. */
    private static final Duration LEADER_WAIT_TIMEOUT = Duration.ofSeconds(3);

    private static final Duration PAUSE = Duration.ofMillis(250);
    private static final int CONFLICT = 409;
    private static final int NOT_FOUND = 404;

    MemberList(List<MemberLayout> serving) {
        this(serving, DEADLINE);
    }

    /** Thrown when the cluster did not accept a change, so that the membership is unchanged. */
    static final class NotAcceptedException extends Exception {
        private final String message;

        NotAcceptedException(String message, Throwable cause) {
            super(message, cause);
            this.message = message;
        }

        String message() {
            return message;
        }
    }

    /** Returns the members that are connected to a leader, waiting briefly if an election may be in progress. */
    static List<MemberLayout> serving(List<MemberLayout> members, V2Client client) throws InterruptedException {
        long deadlineNanos = System.nanoTime() + LEADER_WAIT_TIMEOUT.toNanos();
        while (true) {
            List<MemberLayout> serving = new ArrayList<>();
            boolean isLeaderMissing = false;
            for (MemberLayout member : members) {
                try {
                    if (client.via(member.endpoint()).isReady()) {
                        serving.add(member);
                    } else {
                        isLeaderMissing = true;
                    }
                } catch (EtcdException _) {
                    // Skip a member that does not respond.
                }
            }
            if (!isLeaderMissing || System.nanoTime() > deadlineNanos) {
                return serving;
            }
            Thread.sleep(PAUSE);
        }
    }

    /**
     * The ID of the member; absent when it is not listed. The name takes precedence over the peer URL, which is outdated
     * if an added member had lost its data when the cluster moved.
     */
    Optional<String> id(MemberLayout wanted) throws ClusterException, InterruptedException {
        try (V2Client client = new V2Client(
                serving.stream().map(MemberLayout::endpoint).toList(),
                serving.getFirst().access().guestOptions())) {
            List<Member> listed = client.members().value();
            List<Member> named = listed.stream()
                    .filter(member -> member.name().equals(wanted.name()))
                    .toList();
            if (named.size() == 1) {
                return Optional.of(named.getFirst().id());
            }
            return listed.stream()
                    .filter(member -> member.peerUrls().contains(wanted.peerUrl()))
                    .map(Member::id)
                    .findFirst();
        } catch (EtcdException | IOException e) {
            throw new ClusterException("cannot list the members: " + e.getMessage(), e);
        }
    }

    /**
     * Adds a member unless it is already listed.
     *
     * @return whether this call added it
     * @throws NotAcceptedException if the cluster rejects the change
     * @throws ClusterException if it is unknown whether the change was applied
     */
    boolean add(URI peerUrl, boolean isLearner) throws ClusterException, NotAcceptedException, InterruptedException {
        Attempts attempts = new Attempts("start or remove the new member");
        boolean isNew = false;
        for (int attempt = 0; ; attempt++) {
            try (V2Client client = admin(attempt).membershipClient()) {
                if (client.members().value().stream()
                        .anyMatch(member -> member.peerUrls().contains(peerUrl))) {
                    return isNew;
                }
                isNew = true;
                if (isLearner) {
                    try (AdminClient admin = admin(attempt).client()) {
                        admin.addLearner(peerUrl);
                    }
                } else {
                    var _ = client.membership().add(List.of(peerUrl));
                }
                return true;
            } catch (RejectedException e) {
                if (e.error().httpStatus() != CONFLICT) {
                    throw attempts.rejected(e);
                }
                // A conflict means that the member was added after the list was read. The next attempt will find it in
                // the list.
                attempts.pause(e);
            } catch (EtcdException | IOException e) {
                attempts.pause(e);
            }
        }
    }

    /**
     * Removes a member unless it was already removed.
     *
     * @throws NotAcceptedException if the cluster rejects the change
     * @throws ClusterException if it is unknown whether the change was applied
     */
    void remove(String id) throws ClusterException, NotAcceptedException, InterruptedException {
        Attempts attempts = new Attempts("repeat the command");
        for (int attempt = 0; ; attempt++) {
            try (V2Client client = admin(attempt).membershipClient()) {
                var _ = client.membership().remove(id);
                return;
            } catch (RejectedException e) {
                if (e.error().httpStatus() == NOT_FOUND) {
                    return;
                }
                throw attempts.rejected(e);
            } catch (EtcdException | IOException e) {
                attempts.pause(e);
            }
        }
    }

    /** Makes a learner a voter, once it has caught up. Throws as {@link #remove} does. */
    void promote(String id) throws ClusterException, NotAcceptedException, InterruptedException {
        Attempts attempts = new Attempts("repeat the command");
        for (int attempt = 0; ; attempt++) {
            try (AdminClient admin = admin(attempt).client()) {
                admin.promote(id);
                return;
            } catch (RejectedException e) {
                if (e.error().httpStatus() != CONFLICT) {
                    throw attempts.rejected(e);
                }
                attempts.pause(e);
            } catch (EtcdException | IOException e) {
                attempts.pause(e);
            }
        }
    }

    private MemberAdmin admin(int attempt) {
        return MemberAdmin.of(serving.get(attempt % serving.size()));
    }

    /**
     * Tracks the failed attempts of one membership change. Once an attempt has an unknown outcome, the change may have
     * been applied, even if later attempts are rejected.
     */
    private final class Attempts {
        private final long deadlineNanos = System.nanoTime() + deadline.toNanos();
        private final String remedy;
        private boolean mayBeApplied;

        Attempts(String remedy) {
            this.remedy = remedy;
        }

        NotAcceptedException rejected(RejectedException e) throws ClusterException {
            requireKnownOutcome(e);
            return new NotAcceptedException("the cluster rejected the change: " + e.getMessage(), e);
        }

        void pause(Exception last) throws ClusterException, NotAcceptedException, InterruptedException {
            mayBeApplied |= last instanceof OutcomeUnknownException;
            if (System.nanoTime() > deadlineNanos) {
                requireKnownOutcome(last);
                throw new NotAcceptedException(
                        "the cluster did not accept the change within " + deadline.toSeconds() + " s: "
                                + last.getMessage(),
                        last);
            }
            Thread.sleep(PAUSE);
        }

        private void requireKnownOutcome(Exception last) throws ClusterException {
            if (mayBeApplied) {
                throw new ClusterException(
                        "the change may or may not have been applied (" + last.getMessage()
                                + "): once all members have been connected for 5 s, " + remedy,
                        last);
            }
        }
    }
}
