package io.e3fx.launcher.reset;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Mutation;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.transport.InFlight;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.range.RangeScan;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.LeaseGrantRequest;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The v3 keys and leases of a cluster at one moment. It does not depend on the history, which a test may compact.
 *
 * @param file the keys in their order, as delimited messages; absent if there are none
 * @param leases the granted TTL of each lease
 */
record V3InitialState(Optional<Path> file, Map<Long, Duration> leases) {
    static final V3InitialState EMPTY = new V3InitialState(Optional.empty(), Map.of());

    private static final int MAX_BATCH_WRITES = 2048;
    private static final long MAX_BATCH_BYTES = 4 << 20;
    private static final int MAX_TRANSACTIONS_IN_FLIGHT = 4;

    private interface KeySink {
        void accept(KeyValue pair) throws EtcdException, IOException;
    }

    static V3InitialState read(V3Client client, Path file) throws EtcdException, IOException, InterruptedException {
        Map<Long, Duration> leases = new HashMap<>();
        client.leases().times(client.leases().ids()).forEach((id, time) -> leases.put(id, time.grantedTtl()));
        try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
            forEachKey(client, pair -> {
                // A lease that was not found has expired, and its keys are about to be deleted.
                if (pair.getLease() == 0 || leases.containsKey(pair.getLease())) {
                    pair.writeDelimitedTo(out);
                }
            });
        }
        return new V3InitialState(Optional.of(file), leases);
    }

    /** Corrects what differs from this state, and returns whether anything did. Renews the recorded leases. */
    boolean restore(V3Client client) throws EtcdException, IOException, InterruptedException {
        boolean haveLeasesDiffered = restoreLeases(client);
        try (InputStream recorded = file.isPresent()
                ? new BufferedInputStream(Files.newInputStream(file.get()))
                : InputStream.nullInputStream()) {
            Merge merge = new Merge(client, recorded);
            forEachKey(client, merge::compare);
            return merge.finish() || haveLeasesDiffered;
        }
    }

    private boolean restoreLeases(V3Client client) throws EtcdException, InterruptedException {
        Set<Long> existing = Set.copyOf(client.leases().ids());
        List<Long> added =
                existing.stream().filter(id -> !leases.containsKey(id)).toList();
        var _ = InFlight.map(client.calls().scheduler(), added, id -> {
            client.leases().revoke(id);
            return id;
        });
        var _ = InFlight.map(
                client.calls().scheduler(),
                List.copyOf(leases.entrySet()),
                lease -> existing.contains(lease.getKey())
                        ? client.leases().renew(lease.getKey())
                        : client.calls()
                                .call(
                                        V3Method.GRANT,
                                        LeaseGrantRequest.newBuilder()
                                                .setID(lease.getKey())
                                                .setTTL(lease.getValue().toSeconds())
                                                .build()));
        return !existing.equals(leases.keySet());
    }

    private static void forEachKey(V3Client client, KeySink sink)
            throws EtcdException, IOException, InterruptedException {
        try {
            new RangeScan(client.calls(), Retries.brief(client.calls().scheduler()))
                    .readPages(
                            List.of(ByteRange.ALL),
                            /* wantsValues= */ true,
                            (page, _) -> {
                                try {
                                    for (KeyValue pair : page.getKvsList()) {
                                        sink.accept(pair);
                                    }
                                } catch (IOException e) {
                                    throw new UncheckedIOException(e);
                                }
                            });
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Walks the recorded keys alongside the cluster's keys, and writes the differences in batches. */
    private static final class Merge {
        private final V3Client client;
        private final InputStream recorded;
        private final List<Mutation.Group> batch = new ArrayList<>();
        private long batchBytes;
        private boolean hasDiffered;
        private @Nullable KeyValue next;

        Merge(V3Client client, InputStream recorded) throws IOException {
            this.client = client;
            this.recorded = recorded;
            next = KeyValue.parseDelimitedFrom(recorded);
        }

        void compare(KeyValue current) throws EtcdException, IOException {
            while (next != null && ByteRange.ORDER.compare(next.getKey(), current.getKey()) < 0) {
                put(next);
                next = KeyValue.parseDelimitedFrom(recorded);
            }
            if (next == null || !next.getKey().equals(current.getKey())) {
                add(new Write.Delete(Pairs.key(current.getKey()), Guard.NONE));
                return;
            }
            if (!next.getValue().equals(current.getValue()) || next.getLease() != current.getLease()) {
                put(next);
            }
            next = KeyValue.parseDelimitedFrom(recorded);
        }

        boolean finish() throws EtcdException, IOException {
            while (next != null) {
                put(next);
                next = KeyValue.parseDelimitedFrom(recorded);
            }
            flush();
            return hasDiffered;
        }

        private void put(KeyValue pair) throws EtcdException {
            Ttl ttl = pair.getLease() == 0 ? Ttl.NONE : new Ttl.OnLease(pair.getLease());
            add(Write.put(Pairs.key(pair.getKey()), Pairs.bytes(pair.getValue()), ttl));
        }

        private void add(Write write) throws EtcdException {
            hasDiffered = true;
            batch.add(Mutation.Group.of(write));
            batchBytes += write.key().bytes().size() + write.value().size();
            if (batch.size() == MAX_BATCH_WRITES || batchBytes > MAX_BATCH_BYTES) {
                flush();
            }
        }

        /** Throws only if a write was rejected. The next comparison shows what became of one with an unknown outcome. */
        private void flush() throws EtcdException {
            if (batch.isEmpty()) {
                return;
            }
            List<Mutation.Step> steps = new ArrayList<>();
            client.keys().apply(new Mutation(batch), MAX_TRANSACTIONS_IN_FLIGHT, () -> false, steps::addAll);
            batch.clear();
            batchBytes = 0;
            for (Mutation.Step step : steps) {
                if (step.outcome() instanceof WriteOutcome.Rejected(var failure)) {
                    throw failure;
                }
            }
        }
    }
}
