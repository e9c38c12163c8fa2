package io.e3fx.node.peer;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.faults.Direction;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.tls.PeerTls;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections to the other members. A link targets a member rather than an address: it tracks changes to the
 * member's peer URLs and tries each URL in turn. The URLs of removed members are retained, because a member's vote may
 * be needed to commit its own removal. Thread-safe.
 */
public final class PeerNetwork implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerNetwork.class);

    private final Optional<MemberId> self;
    private final PeerSockets sockets;
    private final Optional<Faults> faults;

    /**
     * The URLs of every member that this process has seen. Entries are never removed, but the map grows only when a
     * member is added.
     */
    private final Map<MemberId, List<MemberUrl>> urls = new ConcurrentHashMap<>();

    private final Map<MemberId, Set<PeerLink>> links = new ConcurrentHashMap<>();

    /** The members that run an incompatible release, so that each is logged only once. */
    private final Set<MemberId> incompatibleMembers = ConcurrentHashMap.newKeySet();

    private final Set<MemberUrl> incompatibleUrls = ConcurrentHashMap.newKeySet();

    private final Set<MemberUrl> rejectedUrls = ConcurrentHashMap.newKeySet();

    private volatile boolean isClosed;

    /**
     * Creates a network with no connections.
     *
     * @param self empty if this process is not a member yet
     * @param faults the faults injected into outgoing calls
     * @param maxBytes the maximum response size
     */
    public PeerNetwork(Optional<MemberId> self, Optional<PeerTls> tls, Optional<Faults> faults, int maxBytes) {
        this.self = self;
        this.sockets = new PeerSockets(tls, maxBytes);
        this.faults = faults;
    }

    /**
     * Updates the URLs of the current members. A connection to an old URL stays open while its member responds, because
     * that member listens at the new URL only after a restart.
     */
    public void updateUrls(Membership membership) {
        membership.members().forEach(member -> urls.put(member.id(), member.peerUrls()));
    }

    /**
     * Records a member's URL from the Raft configuration, unless URLs are already known for that member. This fallback
     * is needed for members that were removed before this process started.
     */
    public void remember(MemberId member, MemberUrl url) {
        var _ = urls.putIfAbsent(member, List.of(url));
    }

    /** Opens a link to a member. The caller must close the link. */
    public PeerLink link(MemberId member) {
        PeerLink link = PeerLink.open(
                member.text(),
                redials -> dial(member, redials),
                () -> faults.flatMap(one -> one.effectOn(Optional.of(member), Direction.OUT)),
                System::nanoTime);
        links.computeIfAbsent(member, _ -> ConcurrentHashMap.newKeySet()).add(link);
        if (isClosed) {
            link.close();
        }
        return link;
    }

    /** Closes a link from {@link #link(MemberId)} and stops tracking it. */
    public void close(MemberId member, PeerLink link) {
        links.getOrDefault(member, Set.of()).remove(link);
        link.close();
    }

    /** Connects to a peer URL whose member is not known yet. The caller closes the connection. */
    public PeerLink link(MemberUrl url) {
        return PeerLink.open(url.text(), _ -> dial(url), Optional::empty, System::nanoTime);
    }

    /** Whether the peer at this URL was found to use an incompatible protocol. */
    public boolean isIncompatible(MemberUrl url) {
        return incompatibleUrls.contains(url);
    }

    /** Whether either side has rejected a handshake at this URL, for example because of a certificate. */
    public boolean wasRejected(MemberUrl url) {
        return rejectedUrls.contains(url);
    }

    /**
     * Whether an attempt that has just failed lasted long enough for either side's timeout. The exception does not show
     * this: a peer's timeout and its rejection of our certificate can both arrive as a broken connection.
     */
    public static boolean mayHaveTimedOut(long startNanos) {
        return System.nanoTime() - startNanos >= PeerSockets.TIMEOUT.toNanos();
    }

    /**
     * Reopens all connections to an unresponsive member. The old connections could be slow to recover, because after
     * prolonged packet loss TCP may retransmit only every two minutes.
     */
    public void reconnect(MemberId member) {
        links.getOrDefault(member, Set.of()).forEach(PeerLink::reconnect);
    }

    /**
     * Reconnects to an unreachable member without waiting for the next retry. Called when a request arrives from that
     * member, which suggests that it is reachable again.
     */
    public void retryNow(MemberId member) {
        links.getOrDefault(member, Set.of()).forEach(PeerLink::retryNow);
    }

    private PeerConnection dial(MemberId member, int redials) throws IOException {
        try {
            PeerConnection wire = dial(urls.getOrDefault(member, List.of()), redials);
            incompatibleMembers.remove(member);
            return wire;
        } catch (PeerSockets.OtherReleaseException e) {
            if (incompatibleMembers.add(member)) {
                LOG.warn(
                        "member {} runs an incompatible release of e3fx: stop all members, then start them"
                                + " with the same release",
                        member);
            }
            throw e;
        }
    }

    private PeerConnection dial(MemberUrl url) throws IOException {
        long startNanos = System.nanoTime();
        try {
            return dial(List.of(url), 0);
        } catch (PeerSockets.OtherReleaseException e) {
            incompatibleUrls.add(url);
            throw e;
        } catch (IOException e) {
            boolean isDown = e instanceof ConnectException
                    || e instanceof NoRouteToHostException
                    || e instanceof UnknownHostException;
            if (!isDown && !mayHaveTimedOut(startNanos)) {
                rejectedUrls.add(url);
            }
            throw e;
        }
    }

    /** Each redial starts at another URL or address, so that one that reaches the wrong member does not hide the rest. */
    private PeerConnection dial(List<MemberUrl> candidateUrls, int redials) throws IOException {
        IOException failure = new IOException("no known address");
        for (MemberUrl url : rotated(candidateUrls, redials)) {
            try {
                List<InetAddress> addresses = List.of(InetAddress.getAllByName(url.host()));
                for (InetAddress address : rotated(addresses, redials / candidateUrls.size())) {
                    try {
                        return sockets.connect(url, new InetSocketAddress(address, url.port()), self);
                    } catch (IOException e) {
                        failure = e;
                    }
                }
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private static <T> List<T> rotated(List<T> items, int first) {
        List<T> result = new ArrayList<>(items);
        Collections.rotate(result, -first);
        return result;
    }

    @Override
    public void close() {
        isClosed = true;
        links.values().forEach(some -> some.forEach(PeerLink::close));
    }
}
