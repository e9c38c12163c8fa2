package io.e3fx.client;

import io.e3fx.client.transport.Endpoint;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * A member's response and its headers. The descriptions below use the v2 header names. In v3, {@code etcdIndex} is the
 * revision, and only a status reply has a Raft index. Immutable.
 *
 * @param etcdIndex X-Etcd-Index: the index of the newest change in the keyspace when the member responded. For a watch,
 *     it is the index when the watch started.
 * @param raftIndex X-Raft-Index: the last entry that the member has applied
 * @param raftTerm X-Raft-Term: the member's current term
 * @param clusterId X-Etcd-Cluster-Id, in lower-case hexadecimal
 * @param endpoint the endpoint that responded
 */
public record Reply<T>(
        T value,
        OptionalLong etcdIndex,
        OptionalLong raftIndex,
        OptionalLong raftTerm,
        Optional<String> clusterId,
        Endpoint endpoint) {

    public <R> Reply<R> map(Function<? super T, ? extends R> change) {
        return new Reply<>(change.apply(value), etcdIndex, raftIndex, raftTerm, clusterId, endpoint);
    }
}
