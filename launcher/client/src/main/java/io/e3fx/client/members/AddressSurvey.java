package io.e3fx.client.members;

import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What an {@link AddressSurveyor} found at several addresses that are meant to lead to one cluster. Immutable.
 *
 * @param visits one for each address, in the order given
 * @param clusters the clusters that are proven to be different; an address that does not respond is in none of them
 * @param divergedRevisions empty unless members of one cluster are proven to hold different data; then the revision at
 *     each address
 */
public record AddressSurvey(List<Visit> visits, List<Cluster> clusters, Map<Endpoint, Long> divergedRevisions) {

    public static final AddressSurvey NONE = new AddressSurvey(List.of(), List.of(), Map.of());

    /** The result of a linearizable read. */
    public sealed interface Read {
        /** The member has a quorum. The revision is absent if the user may not read any key. */
        record Succeeded(OptionalLong revision) implements Read {}

        record Failed(EtcdException failure) implements Read {}

        /** The cluster requires a user, or has rejected the password. */
        record NeedsLogin() implements Read {}

        /** No read was possible, because the member is a learner or the survey uses the v2 API. */
        record Skipped() implements Read {}
    }

    /**
     * The responses from one address.
     *
     * @param clusterId absent if no member has identified its cluster there
     * @param members the member list at this address; empty if it is unknown
     */
    public record Visit(Endpoint address, Optional<String> clusterId, List<Member> members, Read read) {

        public boolean hasQuorum() {
            return read instanceof Read.Succeeded;
        }

        public OptionalLong revision() {
            return read instanceof Read.Succeeded(OptionalLong revision) ? revision : OptionalLong.empty();
        }

        Set<String> memberIds() {
            return members.stream().map(Member::id).collect(Collectors.toSet());
        }
    }

    /**
     * A cluster and the addresses that lead to it.
     *
     * @param id absent if the cluster has rejected the login
     */
    public record Cluster(Optional<String> id, List<Endpoint> addresses, List<String> memberNames) {

        /** Returns the addresses, followed by the ID and the members if they are known. */
        @Override
        public String toString() {
            String names = memberNames.isEmpty() ? "" : ": " + String.join(", ", memberNames);
            return addresses.stream().map(Endpoint::authority).collect(Collectors.joining(", "))
                    + id.map(known -> " (ID " + known + names + ")").orElse("");
        }
    }

    /** Whether the addresses lead to more than one cluster. */
    public boolean isSplit() {
        return clusters.size() > 1;
    }

    /** Returns the addresses whose cluster is not known. */
    public List<Endpoint> unidentified() {
        return visits.stream()
                .filter(visit -> visit.clusterId().isEmpty())
                .map(Visit::address)
                .toList();
    }

    /** Whether every address has reported the same cluster, and no two member lists differ. */
    public boolean isOneCluster() {
        long lists = visits.stream()
                .map(Visit::memberIds)
                .filter(ids -> !ids.isEmpty())
                .distinct()
                .count();
        return clusters.size() == 1 && unidentified().isEmpty() && lists <= 1;
    }
}
