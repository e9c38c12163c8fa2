package io.e3fx.launcher.cluster.spec;

import io.e3fx.client.cluster.Member;
import io.e3fx.client.transport.Endpoint;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The directory of a local cluster, and the names, ports and files of its members. Immutable.
 *
 * @param members in the order in which they were added; names and ports are unique
 * @param settings the settings shared by all members
 * @param removed the former members that another client has removed, and whose files still exist
 * @param external the members that another client has added, and that e3fx does not run
 * @param firstPort the first member's preferred client port; while that is in use, the member has another
 */
public record ClusterLayout(
        Path folder,
        List<MemberLayout> members,
        ClusterSettings settings,
        List<MemberLayout> removed,
        List<Member> external,
        int firstPort) {

    public ClusterLayout {
        members = List.copyOf(members);
        removed = List.copyOf(removed);
        external = List.copyOf(external);
    }

    public ClusterLayout(Path folder, List<MemberLayout> members, ClusterSettings settings) {
        this(folder, members, settings, List.of(), List.of(), firstClientPort(members));
    }

    private static int firstClientPort(List<MemberLayout> members) {
        return members.isEmpty() ? 0 : members.getFirst().ports().clientPort();
    }

    /**
     * Returns the layout of the record, corrected by the member list in the data directories. That list decides who is a
     * member and who votes, except for a member whose change e3fx has not finished.
     */
    public static ClusterLayout read(Path folder, ClusterRecord cluster) {
        ClusterLayout recorded = of(folder, cluster);
        Optional<StoredMemberList> list = StoredMemberList.newest(recorded.members);
        if (list.isEmpty()) {
            return recorded;
        }
        List<MemberLayout> members = new ArrayList<>();
        List<MemberLayout> removed = new ArrayList<>();
        List<Member> external = new ArrayList<>(list.get().members());
        for (MemberLayout member : recorded.members) {
            Optional<Member> listed = list.get().find(member);
            listed.ifPresent(external::remove);
            if (cluster.entry(member.name()).unfinished().isPresent()) {
                members.add(member);
            } else if (listed.isEmpty()) {
                removed.add(member);
            } else {
                members.add(listed.get().isLearner() ? member : member.promoted());
            }
        }
        // A cluster that has moved on without any of our members is not e3fx's to describe.
        if (members.isEmpty()) {
            return recorded;
        }
        int firstPort = cluster.entry(members.getFirst().name()).preferredClientPort();
        return new ClusterLayout(folder, members, cluster.settings(), removed, external, firstPort);
    }

    /** Returns the layout of the record alone. */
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
                cluster.settings(),
                List.of(),
                List.of(),
                cluster.firstPort());
    }

    /** Returns the cluster's name, which is the name of its folder. */
    public String name() {
        return String.valueOf(folder.getFileName());
    }

    /**
     * Returns the named member, which may have been removed.
     *
     * @throws NoSuchElementException if there is no such member
     */
    public MemberLayout member(String name) {
        return Stream.concat(members.stream(), removed.stream())
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException("unknown member " + name));
    }

    public boolean isRemoved(String name) {
        return removed.stream().anyMatch(member -> member.name().equals(name));
    }

    /** Returns the member that another client has added at this removed member's peer URL, if it has never started. */
    public Optional<Member> successorOf(String name) {
        if (!isRemoved(name)) {
            return Optional.empty();
        }
        return external.stream()
                .filter(Member::isUnstarted)
                .filter(added -> added.peerUrls().contains(member(name).peerUrl()))
                .findFirst();
    }

    /** Throws if another client has removed the named member. */
    public void requireNotRemoved(String name) throws ClusterException {
        if (isRemoved(name)) {
            throw new ClusterException(removalAdvice(name));
        }
    }

    /** Says what the command line can do with a removed member. */
    public String removalAdvice(String name) {

        return "%1$s was removed from the cluster: '%2$s %1$s' deletes its data, and '%3$s %1$s' adds it again"
                .formatted(
                        name,
                        ClusterName.optionCommandLine("remove", name()),
                        ClusterName.optionCommandLine("wipe", name()));
    }

    /** Returns the quorum if these members are running. An external voter counts only while it is known not to run. */
    public Quorum quorum(List<String> running) {
        int unstarted = (int) external.stream()
                .filter(member -> member.isUnstarted() && !member.isLearner())
                .count();
        List<String> voters = members.stream()
                .filter(member -> !member.isLearner())
                .map(MemberLayout::name)
                .toList();
        long runningVoters = voters.stream().filter(running::contains).count();
        return new Quorum(members.size() + unstarted, running.size(), runningVoters > (voters.size() + unstarted) / 2);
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
                .collect(Collectors.joining(",", "", externalPeers(target)));
    }

    /** A member must name all others when it joins. Later starts do not depend on what other clients have added. */
    private String externalPeers(MemberLayout target) {
        if (target.origin() == MemberLayout.Origin.INITIAL || Files.exists(target.dataDirectory())) {
            return "";
        }
        return external.stream()
                .flatMap(member -> member.peerUrls().stream().map(url -> "," + member.id() + "=" + url))
                .collect(Collectors.joining());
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
