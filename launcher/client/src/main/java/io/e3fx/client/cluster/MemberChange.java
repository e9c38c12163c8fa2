package io.e3fx.client.cluster;

import java.net.URI;
import java.util.List;
import java.util.Set;

/** A change of membership through etcd's API. IDs are hexadecimal. */
public sealed interface MemberChange {

    record Add(List<URI> peerUrls, boolean isLearner) implements MemberChange {}

    record Promote(String id) implements MemberChange {}

    record Update(String id, List<URI> peerUrls) implements MemberChange {}

    record Remove(String id) implements MemberChange {}

    /** The ID of the changed member; empty for {@link Add}. */
    default String id() {
        return "";
    }

    /** The new peer URLs; empty for {@link Promote} and {@link Remove}. */
    default List<URI> peerUrls() {
        return List.of();
    }

    default boolean isAppliedIn(List<Member> members) {
        return switch (this) {
            case Add add -> members.stream().anyMatch(each -> hasUrls(each) && each.isLearner() == add.isLearner());
            case Promote _ -> members.stream().anyMatch(each -> each.id().equals(id()) && !each.isLearner());
            case Update _ -> members.stream().anyMatch(each -> each.id().equals(id()) && hasUrls(each));
            case Remove _ -> members.stream().noneMatch(each -> each.id().equals(id()));
        };
    }

    default boolean hasUrls(Member member) {
        return Set.copyOf(member.peerUrls()).equals(Set.copyOf(peerUrls()));
    }
}
