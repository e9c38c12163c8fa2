package io.e3fx.node.api.admin;

import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.NotCommittedException;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3Leases;
import io.e3fx.node.v3.V3Outcome;
import io.e3fx.node.v3.V3Request;
import io.e3fx.node.v3.V3Response;
import io.e3fx.text.LeaseIds;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Gatherers;

/** Injects the faults that change the cluster's v3 store. Each method yields a description of what it did. */
record StoreFaults(ServedMember member) {
    private static final int MAX_LEASES_PER_ENTRY = 1000;

    /**
     * Compacts all history, so that every watch fails when it resumes. A watch that is up to date resumes at the
     * current revision plus one. To compact that revision too, this method first advances the revision by two, by
     * creating and deleting a key.
     */
    CompletableFuture<String> compact() {
        ByteString key = ByteString.of("/_e3fx/compact/" + UUID.randomUUID());
        // Propose the delete without waiting for the put, so that the key is deleted even if the put's outcome is
        // unknown.
        return propose(new V3Request.Put(key, ByteString.EMPTY, 0, Set.of()))
                .thenCombine(
                        propose(new V3Request.DeleteRange(KeyRange.of(key), Set.of())),
                        (_, deleted) -> deleted.revision())
                .thenCompose(revision -> propose(new V3Request.Compact(revision))
                        .thenApply(_ -> "watches cut, history compacted to revision " + revision));
    }

    /**
     * Expires the lease with the given ID, or all leases if {@code id} is empty. If the ID can be read in two ways, only
     * one of those leases may exist. If {@code prefix} is not empty, a lease is expired only if it has a key with that prefix.
     */
    CompletableFuture<String> expireLeases(Optional<String> id, String prefix, Executor pool) {
        return member.consensus()
                .readBarrier()
                .thenComposeAsync(
                        applied -> {
                            V3Leases leases = applied.state().v3().leases();
                            List<Long> named = id.map(LeaseIds::readings).orElse(List.of()).stream()
                                    .filter(leases.byId()::containsKey)
                                    .toList();
                            if (id.isPresent() && named.isEmpty()) {
                                return rejected("lease " + id.get() + " not found");
                            }
                            if (named.size() > 1) {
                                return rejected(
                                        "lease %s is ambiguous: write 0x%x if it is hexadecimal, or 0x%x if it is decimal"
                                                .formatted(id.get(), named.getFirst(), named.getLast()));
                            }
                            return expire(
                                    leases.byId().values().stream()
                                            .filter(lease -> id.isEmpty() || named.contains(lease.id()))
                                            .filter(lease -> prefix.isEmpty()
                                                    || lease.keys().stream()
                                                            .anyMatch(key -> KeyRange.of(key)
                                                                    .overlapsPrefix(prefix)))
                                            .map(lease -> new V3Leases.Run(lease.id(), leases.startSequence(lease)))
                                            .toList(),
                                    leases.restartSequence());
                        },
                        pool);
    }

    private CompletableFuture<String> expire(List<V3Leases.Run> runs, long restart) {
        CompletableFuture<?> done = CompletableFuture.completedFuture(null);
        for (var batch : runs.stream()
                .gather(Gatherers.windowFixed(MAX_LEASES_PER_ENTRY))
                .toList()) {
            done = done.thenCompose(_ -> propose(new V3Request.LeaseExpire(batch)));
        }
        return done.thenCompose(
                _ -> member.consensus().applied().state().v3().leases().restartSequence() == restart
                        ? CompletableFuture.completedFuture("leases expired: " + runs.size())
                        : rejected("a new leader restarted the leases, so some may remain: try again"));
    }

    private <R extends V3Response> CompletableFuture<R> propose(V3Request<R> request) {
        if (member.consensus().applied().state().format() == DataFormat.ONE) {
            return rejected("the cluster has no v3 store yet");
        }
        return member.consensus()
                .propose(new Command.V3Operation<>(request, member.clock().instant()))
                .thenCompose(committed -> switch (committed.outcome()) {
                    case V3Outcome.Succeeded<R>(R response) -> CompletableFuture.completedFuture(response);
                    case V3Outcome.Rejected<R>(var rejection) -> rejected(rejection.text());
                });
    }

    private static <T> CompletableFuture<T> rejected(String reason) {
        return CompletableFuture.failedFuture(new NotCommittedException(reason));
    }
}
