package io.e3fx.launcher.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.Event;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Mutation;
import io.e3fx.launcher.client.Reply;
import io.e3fx.launcher.client.Retries;
import io.e3fx.launcher.client.Transactional;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.client.http.RawRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The writes of the v3 API. Thread-safe. */
final class Transactions implements Transactional {

    private final V3Calls calls;

    Transactions(V3Calls calls) {
        this.calls = calls;
    }

    @Override
    public void apply(Mutation mutation, Retries retries, BooleanSupplier isStopped, Consumer<List<Outcome>> sink)
            throws InterruptedException {
        new MutationRun(calls, mutation, retries, isStopped, sink).run();
    }

    @Override
    public Outcome apply(Write write, Retries retries) throws InterruptedException {
        try {
            if (write instanceof Write.CreateInOrder) {
                return createInOrder(write, retries);
            }
            if (!TxnPart.isPossible(write)) {
                return new Outcome.Applied(0, write, new DirectoryWrites(calls).write(write));
            }
        } catch (EtcdException failure) {
            return new Outcome.Failed(0, write, failure);
        }
        List<Outcome> outcomes = new ArrayList<>();
        apply(Mutation.of(write), retries, () -> false, outcomes::addAll);
        return outcomes.getFirst() instanceof Outcome.Applied applied ? withTtls(applied) : outcomes.getFirst();
    }

    /** Makes a single attempt, as {@link io.e3fx.launcher.client.ClusterClient#write} specifies. */
    Reply<Event> write(Write write) throws EtcdException, InterruptedException {
        return switch (apply(write, Retries.NONE)) {
            case Outcome.Applied applied -> applied.reply();
            case Outcome.Failed failed -> throw failed.failure();
            case Outcome.Conflict conflict -> {
                String state = conflict.current().isEmpty()
                        ? " does not exist"
                        : write instanceof Write.Create ? " already exists" : " was modified";
                throw GrpcErrors.inWords(
                        write.key() + state, calls.rotation().endpoints().getFirst());
            }
        };
    }

    @Override
    public boolean hasLease(long lease) throws EtcdException, InterruptedException {
        return KeyExpirations.exists(calls, lease);
    }

    @Override
    public Changes deletedBy(Key directory, long revision, int maxKeys, long maxValueBytes, Retries retries)
            throws InterruptedException {
        return new RevisionReads(calls, revision, maxKeys, maxValueBytes, retries).deletedBy(directory);
    }

    @Override
    public Changes changedBy(String path, String json, long revision, int maxKeys, long maxValueBytes, Retries retries)
            throws InterruptedException {
        return new RevisionReads(calls, revision, maxKeys, maxValueBytes, retries)
                .changedBy(RawRequest.parse("POST", path, Optional.of(json)));
    }

    /** Names the key by the next revision, and tries again when another write has taken that name. */
    private Outcome createInOrder(Write write, Retries retries) throws EtcdException, InterruptedException {
        while (true) {
            long next = calls.ask(V3Method.RANGE, calls.question()).etcdIndex().orElse(0) + 1;
            Key key = calls.path(Pairs.bytes(write.key().prefix())
                    .concat(ByteString.copyFromUtf8(String.format(Locale.ROOT, "%020d", next))));
            Outcome outcome = apply(new Write.Create(key, write.value(), write.ttl()), retries);
            if (!(outcome instanceof Outcome.Conflict)) {
                return outcome;
            }
        }
    }

    /** The editor shows the result of a single write with its TTL. For a mutation that would be a request per lease. */
    private Outcome withTtls(Outcome.Applied applied) throws InterruptedException {
        Event event = applied.reply().value();
        long grantedSeconds = MutationLeases.grantedSeconds(applied.write());
        KeyExpirations expirations = new KeyExpirations(calls);
        KeyNode node = grantedSeconds > 0
                ? expirations.withTtl(event.node(), Optional.of(Duration.ofSeconds(grantedSeconds)))
                : withTtl(event.node(), expirations);
        Optional<KeyNode> previous = event.prevNode().isPresent()
                ? Optional.of(withTtl(event.prevNode().get(), expirations))
                : Optional.empty();
        return new Outcome.Applied(
                0, applied.write(), applied.reply().map(_ -> new Event(event.action(), node, previous)));
    }

    private static KeyNode withTtl(KeyNode node, KeyExpirations expirations) throws InterruptedException {
        try {
            return expirations.withTtl(node);
        } catch (EtcdException _) {
            // The write was applied anyway.
            return node;
        }
    }
}
