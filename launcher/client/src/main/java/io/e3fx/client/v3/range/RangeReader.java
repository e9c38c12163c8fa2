package io.e3fx.client.v3.range;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.transport.FailureCause;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.RangeBatches;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Reads ranges at one revision. If that revision is compacted, the reader normally switches to the current revision. It
 * fails instead if it is {@linkplain #pin pinned}, or if its {@link V3Calls} has a fixed revision. Confined to one
 * thread.
 */
public final class RangeReader {

    /**
     * The initial guess at the cluster's {@code --max-txn-ops}. It is etcd's default, because the API does not report
     * the actual limit.
     */
    private static final int DEFAULT_MAX_TXN_OPS = 128;

    /** Up to this many keys are read in small pages, which takes fewer round trips than a survey. */
    private static final int UNSURVEYED_KEYS = 6 * PageSize.FIRST_KEYS;

    /** The response to a keys-only page is always small, so only a longer scan of names pays for a survey. */
    private static final int UNSURVEYED_NAMES = 2 * PageSize.MAX_KEYS;

    private static final int PAGE_DIVISOR = 16;

    /** The number of values that are read to estimate the size of a keys-only page. */
    private static final int SAMPLES = 4;

    /** A response, and the range that it was requested for. */
    public record Page(ByteRange range, RangeResponse response) {}

    private final V3Calls calls;
    private final PageSize size;
    private boolean hasMeasuredDatabase;
    private Optional<SizeSurvey> survey = Optional.empty();

    /** The keys of the last page, if it was keys-only and its values have not been sampled. */
    private List<ByteString> unsampled = List.of();

    private boolean isPinned;
    private long revision;
    private int maxTxnOps = DEFAULT_MAX_TXN_OPS;

    /** Creates a reader. If {@code revision} is 0, it uses the revision of the first response. */
    public RangeReader(V3Calls calls, long revision) {
        this.calls = calls;
        this.size = new PageSize(calls.separator());
        this.isPinned = calls.pinnedRevision() > 0;
        this.revision = isPinned ? calls.pinnedRevision() : revision;
    }

    /**
     * Pins the reader to the revision of its first response. If that revision is compacted, reads fail instead of
     * switching to the current revision.
     */
    void pin() {
        isPinned = true;
    }

    /** The revision of the responses; 0 before the first one. */
    public long revision() {
        return revision;
    }

    /** A request for all keys of a range. */
    public static RangeRequest.Builder request(ByteRange range) {
        return RangeRequest.newBuilder().setKey(range.key()).setRangeEnd(range.rangeEnd());
    }

    /**
     * Reads the first keys of a range, as many as {@link PageSize} allows. If that is more than {@link
     * PageSize#FIRST_KEYS}, the page may cover only a first part of the range.
     */
    public Page readPage(ByteRange range, long maxKeys, boolean wantsValues)
            throws EtcdException, InterruptedException {
        long limit = limit(range, maxKeys, wantsValues);
        boolean isRisky = wantsValues && size.mayOverflow();
        return readUpTo(range, isRisky ? Math.min(limit, PageSize.FIRST_KEYS) : limit, wantsValues);
    }

    /** Reads the next page of a scan. Where large values may follow, a {@link SizeSurvey} looks ahead. */
    Page readPage(PageCursor cursor, boolean wantsValues) throws EtcdException, InterruptedException {
        ByteRange range = cursor.range();
        if (cursor.isAtStartOfRange()) {
            survey = Optional.empty();
        }
        if (survey.isEmpty() && cursor.maxKeys() <= (wantsValues ? UNSURVEYED_KEYS : UNSURVEYED_NAMES)) {
            return readPage(range, cursor.maxKeys(), wantsValues);
        }
        long limit = limit(range, cursor.maxKeys(), wantsValues);
        if (limit > PageSize.ALWAYS_SAFE_KEYS && size.mayOverflow()) {
            if (survey.isEmpty()) {
                survey = Optional.of(new SizeSurvey(this, cursor.restOfRange(), cursor.maxKeys()));
            }
            limit = survey.orElseThrow().limit(range.from(), size.surveyedLimit(range.from(), wantsValues));
        }
        return readUpTo(range, limit, wantsValues);
    }

    private long limit(ByteRange range, long maxKeys, boolean wantsValues) throws EtcdException, InterruptedException {
        if (maxKeys > PageSize.FIRST_KEYS) {
            measureDatabase();
            sample();
        }
        return Math.min(maxKeys, size.limit(range.from(), wantsValues));
    }

    private Page readUpTo(ByteRange range, long limit, boolean wantsValues) throws EtcdException, InterruptedException {
        ByteRange covered = limit > PageSize.FIRST_KEYS
                ? range.intersection(ByteRange.withPrefix(size.prefix())).orElseThrow()
                : range;
        RangeResponse response = read(request(covered).setLimit(limit).setKeysOnly(!wantsValues));
        List<ByteString> keys =
                response.getKvsList().stream().map(KeyValue::getKey).toList();
        if (!keys.isEmpty()) {
            size.passed(keys);
            unsampled = wantsValues ? List.of() : keys;
            if (wantsValues) {
                size.measured(keys.size(), response.getKvsList());
            }
        }
        return new Page(covered, response);
    }

    /** Estimates the size of a key with its value in the last page. For a keys-only page, this reads a few values. */
    public long bytesPerKey() throws EtcdException, InterruptedException {
        sample();
        return size.bytesPerKey();
    }

    /** Whether the whole database is so small that no request can make etcd load too much. */
    public boolean isDatabaseSmall() throws EtcdException, InterruptedException {
        measureDatabase();
        return size.isDatabaseSmall();
    }

    /** Whether one request may read this many values, of which nothing is known. */
    boolean mayReadTogether(long keys) throws EtcdException, InterruptedException {
        if (keys <= PageSize.FIRST_KEYS) {
            return true;
        }
        measureDatabase();
        return !size.mayOverflow();
    }

    private void sample() throws EtcdException, InterruptedException {
        List<ByteString> keys = unsampled;
        if (keys.isEmpty() || !size.needsSample()) {
            return;
        }
        List<RangeRequest.Builder> samples = IntStream.rangeClosed(1, SAMPLES)
                .map(i -> (keys.size() - 1) * i / SAMPLES)
                .distinct()
                .mapToObj(index -> RangeRequest.newBuilder().setKey(keys.get(index)))
                .toList();
        size.measured(keys.size(), pairs(inBatches(samples)));
        unsampled = List.of();
    }

    void measureDatabase() throws EtcdException, InterruptedException {
        if (!hasMeasuredDatabase) {
            calls.databaseSize().ifPresent(size::setDatabase);
            hasMeasuredDatabase = true;
        }
    }

    private static List<KeyValue> pairs(List<RangeResponse> responses) {
        return responses.stream()
                .flatMap(response -> response.getKvsList().stream())
                .toList();
    }

    public RangeResponse read(RangeRequest.Builder request) throws EtcdException, InterruptedException {
        while (true) {
            try {
                RangeResponse response = (request.getLimit() > 1
                                ? calls.withMaxReplyBytes(PageSize.MAX_PAGE_BYTES)
                                : calls)
                        .expecting(request.getLimit() * size.expectedBytesPerKey())
                        .call(V3Method.RANGE, request.setRevision(revision).build())
                        .value();
                revision = revision == 0 ? response.getHeader().getRevision() : revision;
                return response;
            } catch (RejectedException rejected) {
                if (request.getLimit() > 1 && rejected.is(FailureCause.RESPONSE_TOO_LARGE)) {
                    request.setLimit(Math.ceilDiv(request.getLimit(), PAGE_DIVISOR));
                } else {
                    skipCompaction(rejected);
                }
            }
        }
    }

    /**
     * Reads single keys, or counts ranges, in batches. As many keys as would make a page are read concurrently.
     * The responses are in the order of the requests.
     */
    public List<RangeResponse> readAll(List<RangeRequest.Builder> requests) throws EtcdException, InterruptedException {
        List<RangeResponse> responses = new ArrayList<>();
        while (responses.size() < requests.size()) {
            responses.addAll(readNext(requests, responses.size()));
        }
        return responses;
    }

    /** Reads one page of {@link #readAll}, starting with the request at the given index. */
    public List<RangeResponse> readNext(List<RangeRequest.Builder> requests, int from)
            throws EtcdException, InterruptedException {
        List<RangeRequest.Builder> rest = requests.subList(from, requests.size());
        if (rest.getFirst().getCountOnly()) {
            return inBatches(rest.subList(0, Math.min(maxTxnOps, rest.size())));
        }
        if (from > 0 && rest.size() > DEFAULT_MAX_TXN_OPS) {
            measureDatabase();
        }
        List<RangeRequest.Builder> page = firstPage(rest, from == 0 ? PageSize.FIRST_KEYS : rest.size());
        List<RangeResponse> found = inBatches(page);
        List<KeyValue> pairs = pairs(found);
        size.passed(page.stream().map(RangeRequest.Builder::getKey).toList());
        size.measured(pairs.size(), pairs);
        return found;
    }

    private List<RangeRequest.Builder> firstPage(List<RangeRequest.Builder> requests, int maxKeys) {
        long limit = Math.min(
                Math.min(maxKeys, requests.size()),
                size.limit(requests.getFirst().getKey(), true));
        ByteString prefix = size.prefix();
        int keys = (int) Math.min(limit, PageSize.FIRST_KEYS);
        while (keys < limit && requests.get(keys).getKey().startsWith(prefix)) {
            keys++;
        }
        return requests.subList(0, keys);
    }

    /** Sends the counts or the samples of a survey. */
    List<RangeResponse> probe(List<RangeRequest.Builder> requests) throws EtcdException, InterruptedException {
        return inBatches(calls.inBulk(), requests, PageSize.FIRST_KEYS);
    }

    private List<RangeResponse> inBatches(List<RangeRequest.Builder> requests)
            throws EtcdException, InterruptedException {
        return inBatches(calls, requests, size.mayOverflow() ? PageSize.FIRST_KEYS : Long.MAX_VALUE);
    }

    /** Sends the requests concurrently, in as few batches of at most {@code maxValues} as the cluster accepts. */
    private List<RangeResponse> inBatches(V3Calls through, List<RangeRequest.Builder> requests, long maxValues)
            throws EtcdException, InterruptedException {
        List<RangeResponse> responses = new ArrayList<>();
        while (responses.size() < requests.size()) {
            // The first response fixes the revision for the others.
            List<List<RangeRequest>> batches =
                    pack(requests.subList(responses.size(), requests.size()), maxValues).stream()
                            .limit(revision == 0 ? 1 : Long.MAX_VALUE)
                            .toList();
            int ops = batches.stream().mapToInt(List::size).max().orElseThrow();
            V3Calls sender = (batches.size() > 1 ? through.orPriority(Priority.TASK) : through)
                    .expecting(ops * size.bytesPerKey());
            try {
                List<RangeResponse> found = RangeBatches.read(sender, batches);
                revision = revision == 0 ? found.getFirst().getHeader().getRevision() : revision;
                responses.addAll(found);
            } catch (RejectedException rejected) {

                if (ops > 1
                        && (rejected.is(FailureCause.TOO_MANY_OPS) || rejected.is(FailureCause.RESPONSE_TOO_LARGE))) {
                    maxTxnOps = ops / 2;
                } else {
                    skipCompaction(rejected);
                }
            }
        }
        return responses;
    }

    private List<List<RangeRequest>> pack(List<RangeRequest.Builder> requests, long maxValues) {
        List<List<RangeRequest>> batches = new ArrayList<>();
        long values = 0;
        for (RangeRequest.Builder request : requests) {
            long more = request.getCountOnly() ? 0 : Math.max(1, request.getLimit());
            if (batches.isEmpty() || batches.getLast().size() == maxTxnOps || values + more > maxValues) {
                batches.add(new ArrayList<>());
                values = 0;
            }
            values += more;
            batches.getLast().add(request.setRevision(revision).build());
        }
        return batches;
    }

    /**
     * Recovers from a compaction error by switching to the current revision. Rethrows the error if it has another cause
     * or the reader is pinned.
     */
    private void skipCompaction(RejectedException rejected) throws RejectedException {
        if (isPinned || revision == 0 || !rejected.is(EtcdException.Reason.COMPACTED)) {
            throw rejected;
        }
        revision = 0;
    }
}
