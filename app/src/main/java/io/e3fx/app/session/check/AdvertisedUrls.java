package io.e3fx.app.session.check;

import io.e3fx.app.session.connection.ConnectionFinding;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.cluster.MemberPoller;
import io.e3fx.client.members.MemberLocator;
import io.e3fx.client.members.TwinCheck;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Optional;

/** Suggests address mappings for the members that a {@link MemberLocator} does not find. Blocks; interruptible. */
final class AdvertisedUrls {

    private final Endpoint entered;
    private final MemberLocator locator;

    AdvertisedUrls(ConnectionSettings access, ClusterClient client) {
        this.entered = access.endpoints().getFirst();
        // Pass a TwinCheck that accepts every member. Mistaking a cluster with the same IDs for this cluster is
        // harmless here, because this class reads no keys. The session runs the real check later.
        this.locator = new MemberLocator(
                access.enteredAddresses(),
                access.scheduler(),
                new MemberPoller(client, access.scheduler())::poll,
                (_, _) -> TwinCheck.Verdict.PLAUSIBLE,
                client::routing);
    }

    /**
     * Returns the members that do not respond at their advertised URL. Each comes with a suggested address: the host
     * that the user entered, with the advertised port.
     *
     * @param respondingId the ID of the member that has just responded at the entered address
     */
    List<ConnectionFinding.UnreachableMember> unreachableMembers(List<Member> members, String respondingId)
            throws InterruptedException {
        return locator.locate(members).locations().stream()
                .filter(location -> location.response().isEmpty())
                .map(MemberLocator.Location::member)
                .filter(member -> !member.id().equals(respondingId))
                .flatMap(member -> suggestion(member).stream())
                .toList();
    }

    private Optional<ConnectionFinding.UnreachableMember> suggestion(Member member) {
        return MemberLocator.advertised(member).stream()
                .findFirst()
                .map(url -> new ConnectionFinding.UnreachableMember(
                        member.isUnstarted() ? member.id() : member.name(),
                        url,
                        Endpoint.parse(entered.uri().getScheme() + "://" + entered.host() + ":" + url.port())));
    }
}
