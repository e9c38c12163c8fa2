package io.e3fx.launcher.cluster.spec;

import io.e3fx.client.transport.Endpoint;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The directory of a local cluster, and the names, ports and files of its members. Immutable.
 *
 * @param members in the order in which they were added; names and ports are unique
 * @param settings the settings shared by all members
 */
public record ClusterLayout(Path folder, List<MemberLayout> members, ClusterSettings settings) {

    public ClusterLayout {
        members = List.copyOf(members);
    }

    public ClusterLayout(Path folder, List<MemberLayout> members) {
        this(folder, members, ClusterSettings.NONE);
    }

    public static ClusterLayout of(Path folder, ClusterRecord cluster) {
        return new ClusterLayout(
                folder,
                cluster.members().stream()
                        .map(member -> new MemberLayout(
                                member.name(),
                                member.ports(),
                                member.origin(),
                                folder.resolve(member.name() + ".etcd"),
                                folder.resolve(member.name() + ".log"),
                                LocalAccess.of(folder, cluster.settings())))
                        .toList(),
                cluster.settings());
    }

    /**
     * Returns the named member.
     *
     * @throws NoSuchElementException if there is no such member
     */
    public MemberLayout member(String name) {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException("unknown member " + name));
    }

    public LocalAccess access() {
        return LocalAccess.of(folder, settings);
    }

    public List<Endpoint> endpoints() {
        return members.stream().map(MemberLayout::endpoint).toList();
    }

    /** Returns the members' comma-separated URLs for containers; empty without an additional client address. */
    public Optional<String> listenEndpoints() {
        return settings.listen().map(this::endpointsAt);
    }

    /** Returns the members' comma-separated URLs at this address. For a wildcard, they name a container's host. */
    public String endpointsAt(ListenAddress address) {
        return members.stream()
                .map(member -> member.urlForContainers(address).toString())
                .collect(Collectors.joining(","));
    }

    /**
     * Returns the member's {@code --initial-cluster} value. An initial member lists only the initial members; a member
     * added later lists all members.
     */
    public String initialCluster(MemberLayout target) {
        return members.stream()
                .filter(member -> switch (target.origin()) {
                    case INITIAL -> member.origin() == MemberLayout.Origin.INITIAL;
                    case JOINED, LEARNER -> true;
                })
                .map(member -> member.name() + "="
                        + (target.origin() == MemberLayout.Origin.INITIAL ? initialPeerUrl(member) : member.peerUrl()))
                .collect(Collectors.joining(","));
    }

    /** Returns the peer URL for the member's first start. An initial member derives its ID from it, even after a move. */
    public URI initialPeerUrl(MemberLayout member) {
        return switch (member.origin()) {
            case INITIAL ->
                member.url(settings.initialPeerPorts()
                        .getOrDefault(member.name(), member.ports().peerPort()));
            case JOINED, LEARNER -> member.peerUrl();
        };
    }
}
