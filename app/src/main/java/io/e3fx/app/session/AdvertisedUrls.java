package io.e3fx.app.session;

import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.FanOut;
import io.e3fx.launcher.client.Member;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/** Whether members answer from here at the client URLs that they advertise. Waits; interruption ends it. */
final class AdvertisedUrls {

    private final ClusterAccess access;
    private final Endpoint endpoint;
    private final ClusterClient client;

    AdvertisedUrls(ClusterAccess access, ClusterClient client) {
        this.access = access;
        this.endpoint = access.endpoints().getFirst();
        this.client = client;
    }

    /**
     * The members that do not. Asks all at the same time, because each that is out of reach takes the whole limit.
     *
     * @param answering the ID of the member that answers at the address that was given
     */
    List<ConnectionFinding.Elsewhere> elsewhere(List<Member> members, String answering) throws InterruptedException {
        List<Member> started = members.stream()
                .filter(member -> !member.clientUrls().isEmpty())
                .toList();
        return FanOut.poll(started, member -> elsewhere(member, answering)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<ConnectionFinding.Elsewhere> elsewhere(Member member, String answering)
            throws InterruptedException {
        URI advertised = member.clientUrls().getFirst();
        for (URI url : member.clientUrls()) {
            try {
                Endpoint reachable = access.addresses().reachable(url, endpoint);
                if (access.mayAsk(reachable)) {
                    // A learner serves Status, but not MemberList.
                    client.via(reachable).stats();
                    return Optional.empty();
                }
            } catch (EtcdException | IllegalArgumentException _) {
                // The member may answer at its next URL.
            }
        }
        Endpoint said;
        try {
            said = new Endpoint(advertised);
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
        Endpoint suggested = member.id().equals(answering)
                ? endpoint
                : Endpoint.parse(endpoint.uri().getScheme() + "://" + endpoint.host() + ":" + said.port());
        return Optional.of(
                new ConnectionFinding.Elsewhere(member.isUnstarted() ? member.id() : member.name(), said, suggested));
    }
}
