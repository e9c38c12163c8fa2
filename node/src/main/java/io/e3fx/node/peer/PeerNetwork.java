package io.e3fx.node.peer;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.faults.Direction;
import io.e3fx.node.faults.Faults;
import io.e3fx.node.tls.PeerTls;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The connections to the other members. A connection goes to a member, not to an address: it follows the member's peer URLs
 * when they change, and tries several one after the other. The network remembers removed members, because the vote of such a
 * member may be needed for its own removal. Thread-safe.
 */
public final class PeerNetwork implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(PeerNetwork.class);

    private final Optional<MemberId> self;
    private final PeerSockets sockets;
    private final Optional<Faults> faults;

    /** The URLs of all members that this process has seen, so as many as were ever added. */
    private final Map<MemberId, List<MemberUrl>> urls = new ConcurrentHashMap<>();

    private final Map<MemberId, Set<PeerLink>> links = new ConcurrentHashMap<>();

    /** The members whose release cannot share a cluster with this one; the log reports each once. */
    private final Set<MemberId> strangers = ConcurrentHashMap.newKeySet();

    private final Set<MemberUrl> incompatibleUrls = ConcurrentHashMap.newKeySet();

    private volatile boolean isClosed;

    /**
     * Creates it without a connection.
     *
     * @param self empty for a process that is no member yet
     * @param tls empty without TLS
     * @param faults the faults of outgoing calls
     * @param mostBytes of one answer
     */
    public PeerNetwork(Optional<MemberId> self, Optional<PeerTls> tls, Optional<Faults> faults, int mostBytes) {
        this.self = self;
        this.sockets = new PeerSockets(tls, mostBytes);
        this.faults = faults;
    }

    /** Takes the URLs of the present members. A connection to a member that has moved stays until it ends. */
    public void follow(Membership now) {
        now.members().forEach(member -> urls.put(member.id(), member.peerUrls()));
    }

    /**
     * Takes the URL of a member from the time when it got its vote, for a member that may have been removed before this
     * process started.
     */
    public void remember(MemberId member, MemberUrl url) {
        var _ = urls.putIfAbsent(member, List.of(url));
    }

    /** Connects to a member; the caller closes the connection. */
    public PeerLink link(MemberId member) {
        PeerLink link = PeerLink.open(
                member.text(),
                () -> dial(member),
                () -> faults.flatMap(one -> one.on(Optional.of(member), Direction.OUT)));
        links.computeIfAbsent(member, _ -> ConcurrentHashMap.newKeySet()).add(link);
        if (isClosed) {
            link.close();
        }
        return link;
    }

    /** Closes a connection that {@link #link} has made. */
    public void close(MemberId member, PeerLink link) {
        links.getOrDefault(member, Set.of()).remove(link);
        link.close();
    }

    /** Connects to a URL where a member may be; the caller closes the connection. */
    public PeerLink link(MemberUrl url) {
        return PeerLink.open(url.text(), () -> dial(url), Optional::empty);
    }

    /** Whether a link to this URL has found another peer protocol there. */
    public boolean isIncompatible(MemberUrl url) {
        return incompatibleUrls.contains(url);
    }

    /**
     * Makes all connections to a member anew, because nothing comes over them any more. After a network has swallowed packets
     * for a while, the system repeats them as rarely as every two minutes.
     */
    public void renew(MemberId member) {
        links.getOrDefault(member, Set.of()).forEach(PeerLink::renew);
    }

    /** Connects at once to a member that has called, and could not be reached before. */
    public void hurry(MemberId member) {
        links.getOrDefault(member, Set.of()).forEach(PeerLink::hurry);
    }

    private PeerConnection dial(MemberId member) throws IOException {
        try {
            PeerConnection wire = dial(urls.getOrDefault(member, List.of()));
            strangers.remove(member);
            return wire;
        } catch (PeerSockets.OtherReleaseException e) {
            if (strangers.add(member)) {
                LOG.warn(
                        "member {} runs an incompatible release of e3fx: stop all members, then start them"
                                + " with the same release",
                        member);
            }
            throw e;
        }
    }

    private PeerConnection dial(MemberUrl url) throws IOException {
        try {
            return dial(List.of(url));
        } catch (PeerSockets.OtherReleaseException e) {
            incompatibleUrls.add(url);
            throw e;
        }
    }

    private PeerConnection dial(List<MemberUrl> places) throws IOException {
        IOException failure = new IOException("no known address");
        for (MemberUrl url : places) {
            try {
                for (InetAddress address : InetAddress.getAllByName(url.host())) {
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

    @Override
    public void close() {
        isClosed = true;
        links.values().forEach(some -> some.forEach(PeerLink::close));
    }
}
