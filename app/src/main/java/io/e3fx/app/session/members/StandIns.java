package io.e3fx.app.session.members;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.MemberAddresses;
import io.e3fx.client.ClusterIdentity;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.members.EnteredAddresses;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * The {@linkplain MemberAddresses remembered addresses} from which a session finds its members, until one responds at an
 * entered address. Used by one thread at a time.
 */
public final class StandIns {

    private final ConnectionSettings access;
    private final ClusterClient client;
    private final ClusterIdentity cluster;
    private final Consumer<List<Endpoint>> use;
    private List<Endpoint> current = List.of();
    private boolean hasFoundMember;

    /**
     * Starts without any.
     *
     * @param use sets the endpoints of the session's clients
     */
    public StandIns(
            ConnectionSettings access, ClusterClient client, ClusterIdentity cluster, Consumer<List<Endpoint>> use) {
        this.access = access;
        this.client = client;
        this.cluster = cluster;
        this.use = use;
    }

    /** Returns the entered addresses, followed by the stand-ins. */
    EnteredAddresses addresses() {
        EnteredAddresses entered = access.current().enteredAddresses();
        return new EnteredAddresses(
                Stream.concat(entered.endpoints().stream(), current.stream()).toList(), entered.mapped());
    }

    boolean hasCandidates() {
        return access.members().filter(known -> !known.byMemberId().isEmpty()).isPresent();
    }

    /** Returns whether the addresses have changed so that the poll should be repeated. Blocks. */
    boolean afterPoll(ObservedCluster view) throws InterruptedException {
        List<Endpoint> responding = view.members().stream()
                .filter(member -> member.observedState().isUp())
                .map(ObservedMember::address)
                .toList();
        hasFoundMember |= !responding.isEmpty();
        if (responding.stream().anyMatch(access.endpoints()::contains)) {
            current = List.of();
        }
        // From its first member on, a session keeps track of the others itself.
        if (hasFoundMember) {
            return false;
        }
        List<Endpoint> found = find();
        if (found.equals(current)) {
            return false;
        }
        current = found;
        use.accept(addresses().endpoints());
        return true;
    }

    private List<Endpoint> find() throws InterruptedException {
        MemberAddresses known = access.members().orElse(null);
        if (known == null) {
            return List.of();
        }
        List<Endpoint> found = known.standIns(access, client);
        // An unsaved connection would otherwise accept any cluster that takes such an address next.
        if (found.isEmpty() || !cluster.expect(known.clusterId())) {
            return List.of();
        }
        return found;
    }
}
