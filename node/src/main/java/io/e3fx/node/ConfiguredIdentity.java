package io.e3fx.node;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.cluster.MovedPeers;
import io.e3fx.node.config.ConfigException;
import io.e3fx.node.config.NodeConfig;
import io.e3fx.node.config.NodeUrl;
import io.e3fx.node.machine.Heap;
import io.e3fx.node.raft.InitialSnapshot;
import io.e3fx.node.storage.DataFolder;
import io.e3fx.node.storage.Identity;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Derives this member's identity from its flags. */
record ConfiguredIdentity(NodeConfig config, Bootstrap bootstrap, Heap heap) implements DataFolder.IdentitySource {
    @Override
    public String name() {
        return config.name();
    }

    @Override
    public DataFolder.BootstrapResult identify() throws IOException {
        DataId data = new DataId(new SecureRandom().nextLong());
        try {
            return switch (config.cluster().state()) {
                case EXISTING ->
                    bootstrap.join(
                            config.name(), memberUrls(config.cluster().initial().runningPeerUrlsByName()), data);
                case NEW -> bootstrapNew(initialMember(data));
            };
        } catch (ConfigException e) {
            throw new IOException(e.line(), e);
        }
    }

    @Override
    public DataFolder.BootstrapResult confirm(Identity restored) throws IOException {
        if (config.storage().forcesNewCluster()
                && restored.initialMembership().members().size() > 1) {
            throw new IOException("--force-new-cluster cannot be used on the first start after a restore of several"
                    + " members: restore again, with only this member in --initial-cluster");
        }
        return bootstrapNew(restored);
    }

    private DataFolder.BootstrapResult bootstrapNew(Identity identity) throws IOException {
        return bootstrap.bootstrapNew(identity, movedPeers(config, identity));
    }

    static MovedPeers movedPeers(NodeConfig config, Identity identity) {
        Map<String, MemberUrl> urls = new TreeMap<>();
        config.cluster().movedPeerUrls().forEach((member, url) -> urls.put(member, new MemberUrl(url.text())));
        return MovedPeers.of(urls, identity.initialMembers());
    }

    @Override
    public long stateDigest(Path database, Membership members) throws IOException {
        return InitialSnapshot.ofRestore(database).stateDigest(members, heap);
    }

    private Identity initialMember(DataId data) throws ConfigException {
        InitialMembers initialMembers = new InitialMembers(config.cluster().token(), initialMembers());
        return new Identity(config.name(), initialMembers, Optional.empty(), data, 0);
    }

    @Override
    public Optional<MemberId> memberId() {
        try {
            return Optional.ofNullable(initialMembers().get(config.name()))
                    .map(urls -> MemberId.initial(urls, config.cluster().token()));
        } catch (ConfigException e) {
            // etcd ignores the --initial-* flags on a restart, so an invalid value is not an error.
            return Optional.empty();
        }
    }

    private SortedMap<String, List<MemberUrl>> initialMembers() throws ConfigException {
        return memberUrls(config.cluster().initial().peerUrlsByName());
    }

    private static SortedMap<String, List<MemberUrl>> memberUrls(Map<String, List<NodeUrl>> byName) {
        SortedMap<String, List<MemberUrl>> members = new TreeMap<>();
        byName.forEach((name, urls) -> members.put(name, memberUrls(urls)));
        return members;
    }

    static List<MemberUrl> memberUrls(List<NodeUrl> urls) {
        return urls.stream().map(url -> new MemberUrl(url.text())).toList();
    }
}
