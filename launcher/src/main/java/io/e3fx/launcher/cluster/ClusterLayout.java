package io.e3fx.launcher.cluster;

import io.e3fx.launcher.client.Endpoint;
import java.nio.file.Path;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.stream.Collectors;

/**
 * The layout of a local cluster: its folder, and the names, ports and files of its members. Immutable.
 *
 * @param folder holds everything of the cluster
 * @param members in the order in which they came, with ports and names all different
 * @param settings the settings that all members start with
 */
public record ClusterLayout(Path folder, List<MemberLayout> members, ClusterSettings settings) {

    public ClusterLayout {
        members = List.copyOf(members);
    }

    /** A cluster whose members have the node's defaults. */
    public ClusterLayout(Path folder, List<MemberLayout> members) {
        this(folder, members, ClusterSettings.NONE);
    }

    /** The layout of a cluster in this folder. */
    static ClusterLayout of(Path folder, ClusterRecord cluster) {
        return new ClusterLayout(
                folder,
                cluster.members().stream()
                        .map(member -> new MemberLayout(
                                member.name(),
                                member.ports(),
                                member.origin(),
                                folder.resolve(member.name() + ".etcd"),
                                folder.resolve(member.name() + ".log")))
                        .toList(),
                cluster.settings());
    }

    /**
     * One member.
     *
     * @throws NoSuchElementException when none has this name
     */
    public MemberLayout member(String name) {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new NoSuchElementException("unknown member " + name));
    }

    /** Where clients reach the members. */
    public List<Endpoint> endpoints() {
        return members.stream().map(MemberLayout::endpoint).toList();
    }

    /** The value of this member's {@code --initial-cluster}: a founder names the founders, one that joins all members. */
    public String initialCluster(MemberLayout of) {
        return members.stream()
                .filter(member -> switch (of.origin()) {
                    case FOUNDER -> member.origin() == MemberLayout.Origin.FOUNDER;
                    case JOINED -> true;
                })
                .map(member -> member.name() + "=" + member.peerUrl())
                .collect(Collectors.joining(","));
    }
}
