package io.e3fx.client.transport;

import java.net.ConnectException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The current addresses of a local cluster, shared by all clients of a connection. No request is sent to an address
 * whose member has stopped, moved or been removed, because any server may listen there now. Thread-safe.
 */
public final class LocalPorts {

    private final String storageId;
    private final Set<Endpoint> vacated = new HashSet<>();
    private List<Endpoint> endpoints;

    /** Creates the ports of a cluster in which no member is known to run. */
    public LocalPorts(String storageId, List<Endpoint> endpoints) {
        this.storageId = storageId;
        this.endpoints = List.copyOf(endpoints);
        vacated.addAll(endpoints);
    }

    /** Identifies the local cluster, whatever its addresses and its cluster ID are. */
    public String storageId() {
        return storageId;
    }

    public synchronized List<Endpoint> endpoints() {
        return endpoints;
    }

    /**
     * Records the members' addresses, and returns whether anything has changed.
     *
     * @param running the addresses of the members that have a process
     */
    public synchronized boolean update(List<Endpoint> members, Collection<Endpoint> running) {
        boolean hasMoved = !members.equals(endpoints);
        Set<Endpoint> before = Set.copyOf(vacated);
        vacateAll();
        endpoints = List.copyOf(members);
        vacateAll();
        vacated.removeAll(running);
        return hasMoved || !vacated.equals(before);
    }

    /** Vacates addresses that need not be among the {@link #endpoints}. */
    public synchronized void vacate(Collection<Endpoint> addresses) {
        vacated.addAll(addresses);
    }

    public synchronized void vacateAll() {
        vacated.addAll(endpoints);
    }

    /** Fails as a closed port does if the address is vacated. */
    synchronized void checkDestination(Endpoint address) throws NotSentException {
        if (vacated.contains(address.toAnyMember())) {
            ConnectException closed = new ConnectException("Connection refused");
            throw new NotSentException(FailureText.of(closed), closed);
        }
    }
}
