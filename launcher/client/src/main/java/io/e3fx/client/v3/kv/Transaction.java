package io.e3fx.client.v3.kv;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.kv.Write;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.DeleteRangeResponse;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.ResponseOp;
import io.e3fx.messages.TxnResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * A v3 transaction of guarded writes. If its response is lost, this class can read past revisions to determine whether
 * it was applied. Immutable.
 */
final class Transaction {

    /**
     * The result of a transaction.
     *
     * @param found for each write, the previous state of its key. A directory delete has no single key, so its element
     *     is the placeholder {@code SOME_KEYS}. That element is empty only if the delete was applied and found no keys
     * @param revision the revision in the response header or, if the response was lost, the revision at which the
     *     transaction was applied
     */
    record Result(boolean isApplied, List<Optional<KeyValue>> found, long revision) {
        long foundBytes() {
            return found.stream()
                    .flatMap(Optional::stream)
                    .mapToLong(KeyValue::getSerializedSize)
                    .sum();
        }
    }

    private static final Optional<KeyValue> SOME_KEYS = Optional.of(KeyValue.getDefaultInstance());

    private final V3Calls calls;
    private final List<TxnPart> parts;

    Transaction(V3Calls calls, List<TxnPart> parts) {
        this.calls = calls;
        this.parts = parts;
    }

    Result send() throws EtcdException, InterruptedException {
        Reply<TxnResponse> reply = calls.call(V3Method.TXN, TxnPart.request(parts, true));
        boolean isApplied = reply.value().getSucceeded();
        Iterator<ResponseOp> responses = reply.value().getResponsesList().iterator();
        List<Optional<KeyValue>> found = new ArrayList<>();
        for (TxnPart part : parts) {
            if (isApplied) {
                found.add(previous(part, responses));
            } else {
                found.add(part.comparesKey() ? first(responses.next().getResponseRange()) : SOME_KEYS);
            }
        }
        return new Result(isApplied, found, reply.value().getHeader().getRevision());
    }

    /**
     * Sends the only part, a delete, as a DeleteRange call, after checking its guard with a read. A directory with an own
     * key would take two revisions, which {@link #find} could not recognize. It is reported as not applied, so that its
     * keys are deleted one by one.
     */
    Result sendUnguarded() throws EtcdException, InterruptedException {
        TxnPart part = parts.getFirst();
        if (part.write() instanceof Write.DeletePrefix tree) {
            if (part.operations().size() > 1 || hasNewerKey(part, tree.maxRevision())) {
                return new Result(false, List.of(SOME_KEYS), 0);
            }
        } else {
            Optional<KeyValue> current =
                    first(calls.call(V3Method.RANGE, at(part, 0).build()).value());
            if (!part.holds(current)) {
                return new Result(false, List.of(current), 0);
            }
        }
        DeleteRangeResponse response = calls.call(
                        V3Method.DELETE_RANGE, part.operations().getFirst().getRequestDeleteRange())
                .value();
        ResponseOp deleted =
                ResponseOp.newBuilder().setResponseDeleteRange(response).build();
        return new Result(
                response.getDeleted() > 0,
                List.of(previous(part, List.of(deleted).iterator())),
                response.getHeader().getRevision());
    }

    private boolean hasNewerKey(TxnPart tree, OptionalLong maxRevision) throws EtcdException, InterruptedException {
        return maxRevision.isPresent() && !isEmpty(tree, range(0).setMinModRevision(maxRevision.getAsLong() + 1));
    }

    /**
     * Returns whether the transaction changed the store. A transaction can succeed without a change if it only deletes
     * directories that are already gone.
     */
    boolean hasChanged(Result result) {
        return result.isApplied()
                && (!parts.stream().allMatch(TxnPart::isPrefixDelete)
                        || result.found().stream().anyMatch(Optional::isPresent));
    }

    /**
     * Searches for the revision that this transaction created. A revision matches if all guards held at the preceding
     * revision, and the keys have the state that the transaction would give them. An identical write by another client
     * also matches.
     *
     * @param sinceRevision a revision from before the transaction was sent
     * @throws EtcdException if a read fails, or the revisions to search have been compacted
     */
    Optional<Result> find(long sinceRevision) throws EtcdException, InterruptedException {
        long newest =
                calls.call(V3Method.RANGE, calls.probeRequest()).etcdIndex().orElse(0);
        TxnPart witness = parts.stream()
                .min(Comparator.comparingInt(part -> part.comparesRevision() ? 0 : part.isPrefixDelete() ? 2 : 1))
                .orElseThrow();
        long revision = nextChange(witness, sinceRevision, newest);
        while (revision <= newest) {
            long candidate = revision;
            Optional<List<Optional<KeyValue>>> before = appliedAt(candidate);
            if (before.isPresent() || witness.comparesRevision() || witness.isPrefixDelete()) {
                return before.map(found -> new Result(true, found, candidate));
            }
            revision = nextChange(witness, candidate, newest);
        }
        return Optional.empty();
    }

    /**
     * Returns the first revision above {@code after} at which the part's key changed. If the part deletes a directory,
     * looks for the revision at which its keys were gone. Returns a value above {@code newest} if there is no such
     * revision.
     */
    private long nextChange(TxnPart part, long after, long newest) throws EtcdException, InterruptedException {
        if (part.write() instanceof Write.DeletePrefix tree) {
            long maxRevision = tree.maxRevision().orElse(after);
            Probe isGone = revision -> hasOnlyNewerKeys(part, maxRevision, revision);
            Optional<KeyValue> old = firstKeys(part, range(after)).stream()
                    .filter(pair -> pair.getCreateRevision() <= maxRevision)
                    .findFirst();
            if (old.isEmpty()) {
                return isGone.holdsAt(after) ? newest + 1 : bisect(after, newest, isGone);
            }
            // Each probe of the directory walks its whole index, so follow one of its keys first.
            long earliest = bisect(
                    after,
                    newest,
                    revision -> modRevision(old.get().getKey(), revision)
                            != old.get().getModRevision());
            return earliest > newest || isGone.holdsAt(earliest) ? earliest : bisect(earliest, newest, isGone);
        }
        if (modRevision(part.key(), after) != 0) {
            return bisect(after, newest, revision -> {
                long modRevision = modRevision(part.key(), revision);
                return modRevision == 0 || modRevision > after;
            });
        }
        // The key did not exist at revision "after", so check each later revision. A binary search could miss a key
        // that was created and then deleted.
        for (long from = after + 1; from <= newest; from += MutationRun.DEFAULT_MAX_TXN_OPS) {
            long to = Math.min(newest, from + MutationRun.DEFAULT_MAX_TXN_OPS - 1);
            List<RangeRequest> requests = LongStream.rangeClosed(from, to)
                    .mapToObj(revision -> at(part, revision).setCountOnly(true).build())
                    .toList();
            List<RangeResponse> responses = RevisionReads.all(calls, requests);
            for (int i = 0; i < responses.size(); i++) {
                if (responses.get(i).getCount() > 0) {
                    return from + i;
                }
            }
        }
        return newest + 1;
    }

    /** A condition for binary search: once it holds at a revision, it holds at all later revisions. */
    private interface Probe {
        boolean holdsAt(long revision) throws EtcdException, InterruptedException;
    }

    private static long bisect(long after, long newest, Probe probe) throws EtcdException, InterruptedException {
        if (after >= newest || !probe.holdsAt(newest)) {
            return newest + 1;
        }
        long low = after + 1;
        long high = newest;
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (probe.holdsAt(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    /**
     * Checks whether this transaction created the given revision. If so, returns the state of its keys just before that
     * revision. Otherwise returns empty.
     */
    private Optional<List<Optional<KeyValue>>> appliedAt(long revision) throws EtcdException, InterruptedException {
        List<RangeRequest> requests = new ArrayList<>();
        for (TxnPart part : parts) {
            if (!part.isPrefixDelete()) {
                requests.add(at(part, revision - 1).build());
                requests.add(at(part, revision).build());
            }
        }
        Iterator<RangeResponse> responses = RevisionReads.all(calls, requests).iterator();
        List<Optional<KeyValue>> found = new ArrayList<>();
        for (TxnPart part : parts) {
            if (part.write() instanceof Write.DeletePrefix tree) {
                long maxRevision = tree.maxRevision().orElse(revision);
                if (!isEmpty(part, range(revision))
                        || (revision - 1 > maxRevision
                                && !isEmpty(part, range(revision - 1).setMinModRevision(maxRevision + 1)))) {
                    return Optional.empty();
                }
                found.add(isEmpty(part, range(revision - 1)) ? Optional.empty() : SOME_KEYS);
            } else {
                Optional<KeyValue> before = first(responses.next());
                if (!part.holds(before) || !first(responses.next()).equals(part.after(before, revision))) {
                    return Optional.empty();
                }
                found.add(before);
            }
        }
        return Optional.of(found);
    }

    /**
     * Returns whether {@code request} finds no keys in the directory that {@code tree} deletes. The request supplies
     * the revision and filters; this method sets its range.
     */
    private boolean isEmpty(TxnPart tree, RangeRequest.Builder request) throws EtcdException, InterruptedException {
        return firstKeys(tree, request).isEmpty();
    }

    /** Whether, at a revision, the directory has no key that was created up to {@code maxRevision}. */
    boolean hasOnlyNewerKeys(TxnPart tree, long maxRevision, long revision) throws EtcdException, InterruptedException {
        // A filter makes etcd load the whole directory, and its first key usually decides.
        List<KeyValue> first = firstKeys(tree, range(revision));
        if (first.stream().anyMatch(pair -> pair.getCreateRevision() <= maxRevision)) {
            return false;
        }
        return first.isEmpty() || isEmpty(tree, range(revision).setMaxCreateRevision(maxRevision));
    }

    private List<KeyValue> firstKeys(TxnPart tree, RangeRequest.Builder request)
            throws EtcdException, InterruptedException {
        List<RangeRequest> requests = tree.operations().stream()
                .map(RequestOp::getRequestDeleteRange)
                .map(range -> request.setKey(range.getKey())
                        .setRangeEnd(range.getRangeEnd())
                        .setKeysOnly(true)
                        .setLimit(1)
                        .build())
                .toList();
        return RevisionReads.all(calls, requests).stream()
                .flatMap(response -> response.getKvsList().stream())
                .toList();
    }

    /** The mod revision of a key at a revision; 0 if it did not exist. */
    private long modRevision(ByteString key, long revision) throws EtcdException, InterruptedException {
        RangeRequest request = range(revision).setKey(key).setKeysOnly(true).build();
        return first(calls.call(V3Method.RANGE, request).value())
                .map(KeyValue::getModRevision)
                .orElse(0L);
    }

    private static RangeRequest.Builder at(TxnPart part, long revision) {
        return range(revision).setKey(part.key());
    }

    private static RangeRequest.Builder range(long revision) {
        return RangeRequest.newBuilder().setRevision(revision);
    }

    private static Optional<KeyValue> previous(TxnPart part, Iterator<ResponseOp> responses) {
        if (part.isPrefixDelete()) {
            long deleted = 0;
            for (int i = 0; i < part.operations().size(); i++) {
                deleted += responses.next().getResponseDeleteRange().getDeleted();
            }
            return deleted > 0 ? SOME_KEYS : Optional.empty();
        }
        ResponseOp response = responses.next();
        return response.getResponsePut().hasPrevKv()
                ? Optional.of(response.getResponsePut().getPrevKv())
                : response.getResponseDeleteRange().getPrevKvsList().stream().findFirst();
    }

    private static Optional<KeyValue> first(RangeResponse response) {
        return response.getKvsList().stream().findFirst();
    }
}
