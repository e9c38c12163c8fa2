package io.e3fx.node.config;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The initial members of a cluster, as configured on this member. Validated lazily, because a member with existing data
 * reads the membership from that data instead.
 *
 * @param text comma-separated {@code NAME=URL} pairs; a name may be repeated
 * @param localName this member's name
 * @param advertised this member's advertised peer URLs
 * @param scheme the peer URL scheme, which all members must share
 */
public record InitialCluster(String text, String localName, List<NodeUrl> advertised, NodeUrl.Scheme scheme) {

    public InitialCluster {
        advertised = List.copyOf(advertised);
    }

    /**
     * Returns the initial members. Call only if the data directory is empty.
     *
     * @return each member's sorted, non-empty peer URLs by name, in the configured order
     * @throws ConfigException with exit status 1 unless all URLs are unique and use the same scheme, and this member is
     *     listed with exactly its advertised URLs
     */
    public SequencedMap<String, List<NodeUrl>> peerUrlsByName() throws ConfigException {
        var members = withLocal();
        List<NodeUrl> own = members.getOrDefault(localName, List.of());
        checkAdvertised(own);
        checkUnique(members);
        checkSchemes(members);
        return Collections.unmodifiableSequencedMap(members);
    }

    /**
     * Returns the members of the running cluster that this member joins, including itself. Call only if the data
     * directory is empty. The advertised URLs are not checked, because the cluster recorded this member's URLs when it
     * was added.
     *
     * @return each member's sorted, non-empty peer URLs by name, in the configured order
     * @throws ConfigException with exit status 1 unless all URLs are unique and use the same scheme, and this member is
     *     listed
     */
    public SequencedMap<String, List<NodeUrl>> runningPeerUrlsByName() throws ConfigException {
        var members = withLocal();
        checkUnique(members);
        checkSchemes(members);
        return Collections.unmodifiableSequencedMap(members);
    }

    private LinkedHashMap<String, List<NodeUrl>> withLocal() throws ConfigException {
        var members = parse();
        if (!members.containsKey(localName)) {
            throw ConfigException.plain(
                    "couldn't find local name " + FlagTexts.quote(localName) + " in the initial cluster configuration");
        }
        return members;
    }

    private LinkedHashMap<String, List<NodeUrl>> parse() throws ConfigException {
        var members = new LinkedHashMap<String, List<NodeUrl>>();
        for (String entry : text.split(",", -1)) {
            if (entry.isEmpty()) {
                continue;
            }
            int equals = entry.indexOf('=');
            String name = equals < 0 ? entry : entry.substring(0, equals);
            String url = equals < 0 ? "" : entry.substring(equals + 1);
            try {
                members.computeIfAbsent(name, _ -> new ArrayList<>()).add(NodeUrl.parse(url));
            } catch (InvalidValueException e) {
                throw ConfigException.plain("error setting up initial cluster: " + e.getMessage());
            }
        }
        members.replaceAll((_, urls) -> urls.stream().sorted().toList());
        return members;
    }

    private static void checkUnique(Map<String, List<NodeUrl>> members) throws ConfigException {
        var seen = new HashSet<NodeUrl>();
        for (List<NodeUrl> urls : members.values()) {
            for (NodeUrl url : urls) {
                if (!seen.add(url)) {
                    throw ConfigException.plain("initial cluster " + list(members) + " has duplicate url");
                }
            }
        }
    }

    private void checkSchemes(Map<String, List<NodeUrl>> members) throws ConfigException {
        for (List<NodeUrl> urls : members.values()) {
            for (NodeUrl url : urls) {
                if (url.scheme() != scheme) {
                    throw ConfigException.plain(
                            ("--initial-cluster has %s, but --listen-peer-urls has %s: either all members use"
                                            + " peer TLS, or none does")
                                    .formatted(url, scheme.text()));
                }
            }
        }
    }

    private void checkAdvertised(List<NodeUrl> own) throws ConfigException {
        List<NodeUrl> onlyInCluster =
                own.stream().filter(url -> !advertised.contains(url)).toList();
        if (!onlyInCluster.isEmpty()) {
            throw ConfigException.plain("--initial-cluster has "
                    + list(Map.of(localName, onlyInCluster))
                    + " but missing from --initial-advertise-peer-urls="
                    + FlagTexts.list(advertised));
        }
        List<NodeUrl> onlyAdvertised =
                advertised.stream().filter(url -> !own.contains(url)).toList();
        if (!onlyAdvertised.isEmpty()) {
            throw ConfigException.plain("--initial-advertise-peer-urls has "
                    + FlagTexts.list(onlyAdvertised)
                    + " but missing from --initial-cluster="
                    + list(Map.of(localName, own)));
        }
    }

    private static String list(Map<String, List<NodeUrl>> members) {
        return new TreeMap<>(members)
                .entrySet().stream()
                        .flatMap(member -> member.getValue().stream().map(url -> member.getKey() + "=" + url))
                        .collect(Collectors.joining(","));
    }
}
