package io.e3fx.launcher.client;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The answer of a member, with its headers. Immutable.
 *
 * @param value the answer
 * @param etcdIndex X-Etcd-Index: the index of the newest change of the whole keyspace when this was answered; for a watch:
 *     when it began
 * @param raftIndex X-Raft-Index: the last entry that the answering member has applied
 * @param raftTerm X-Raft-Term of the answering member
 * @param clusterId X-Etcd-Cluster-Id, lower-case hexadecimal
 * @param endpoint the URL that answered
 * @param <T> the type of the answer
 */
public record Reply<T>(
        T value,
        OptionalLong etcdIndex,
        OptionalLong raftIndex,
        OptionalLong raftTerm,
        Optional<String> clusterId,
        Endpoint endpoint) {

    /** The same headers around another value. */
    public <R> Reply<R> map(Function<? super T, ? extends R> change) {
        return new Reply<>(change.apply(value), etcdIndex, raftIndex, raftTerm, clusterId, endpoint);
    }
}
