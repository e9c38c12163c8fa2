package io.e3fx.client.v3.range;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.client.kv.Scan;
import io.e3fx.client.transport.RequestBudget.Priority;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Scans a v3 store, one request at a time. A retry repeats only the failed request. Used once, by one thread.
 *
 * <p>It reports its revision and the ranges that it could not read. Since etcd 3.7, keys-only ranges omit leases, so a
 * feature that needs them reads values.
 */
public final class RangeScan {
    /** Receives each page, which may be empty. */
    public interface PageSink {
        void accept(RangeResponse response, Scan.Page page) throws EtcdException, InterruptedException;
    }

    private final V3Calls calls;
    private final Retries retries;

    /** Whether the scan is part of a task that may run many scans at once. */
    private final boolean isOneOfMany;

    private final RangeReader reader;
    private final KeyExpirations leases;
    private final List<KeyRange> unreadable = new ArrayList<>();
    private final Map<ByteRange, RangeResponse> fetched = new HashMap<>();
    private Optional<ReadAhead> ahead = Optional.empty();
    private Predicate<KeyValue> wantsTtlAhead = _ -> false;

    public RangeScan(V3Calls calls, Retries retries) {
        this.calls = calls.orPriority(Priority.TASK);
        this.isOneOfMany = this.calls.equals(calls);
        this.retries = retries;
        this.reader = new RangeReader(this.calls, 0);
        this.leases = new KeyExpirations(this.calls);
    }

    /** Streams the readable entries of a range. */
    public Scan.Coverage read(Scan scan, Scan.Sink<KeyEntry> sink) throws EtcdException, InterruptedException {
        ByteRange rest = scan.after().isEmpty()
                ? ByteRange.ALL
                : ByteRange.ALL.startingAt(ByteRange.after(Pairs.bytes(scan.after())));
        List<ByteRange> ranges = readable(ByteRange.of(scan.range())).stream()
                .flatMap(range -> range.intersection(rest).stream())
                .toList();
        readPages(ranges, scan.wantsValues(), (response, page) -> {
            List<KeyEntry> entries = new ArrayList<>();
            for (KeyValue pair : response.getKvsList()) {
                Key key = Pairs.key(pair.getKey());
                entries.add(scan.wantsValues() ? Pairs.withValue(key, pair) : Pairs.withoutValue(key, pair));
            }
            emit(entries, entry -> entry, (_, withTtl) -> withTtl, sink);
            sink.pageEnded(page);
        });
        return coverage();
    }

    /**
     * Passes rows to the sink, with the TTLs that it wants. Those are read concurrently, once for each lease.
     *
     * @param withEntry returns a copy of a row with another entry
     */
    public <R> void emit(
            List<R> rows, Function<R, KeyEntry> entryOf, BiFunction<R, KeyEntry, R> withEntry, Scan.Sink<R> sink)
            throws EtcdException, InterruptedException {
        BitSet needsTtl = new BitSet();
        for (int i = 0; i < rows.size(); i++) {
            KeyEntry entry = entryOf.apply(rows.get(i));
            needsTtl.set(i, entry.lease() != 0 && entry.value().isPresent() && sink.wantsTtl(rows.get(i)));
        }
        prefetchTtls(needsTtl.stream()
                .mapToObj(i -> entryOf.apply(rows.get(i)).lease())
                .toList());
        for (int i = 0; i < rows.size(); i++) {
            R row = rows.get(i);
            sink.entry(needsTtl.get(i) ? withEntry.apply(row, leases.withTtl(entryOf.apply(row))) : row);
        }
    }

    /** Reads the ranges page by page without filtering by permission. Fails unless the user may read all of them. */
    public void readPages(List<ByteRange> ranges, boolean wantsValues, PageSink sink)
            throws EtcdException, InterruptedException {
        Optional<RangeResponse> whole = ranges.size() == 1 ? takeAhead(ranges.getFirst()) : Optional.empty();
        if (whole.isPresent()) {
            sink.accept(whole.get(), new Scan.Page(whole.get().getKvsCount(), true));
            return;
        }
        PageCursor cursor = new PageCursor(ranges);
        while (cursor.hasNext()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            RangeReader.Page page = retries.read(() -> {
                if (isOneOfMany) {
                    // The database's size decides how many first pages the budget admits at once.
                    reader.measureDatabase();
                }
                return reader.readPage(cursor, wantsValues);
            });
            cursor.advance(page, reader.revision());
            sink.accept(page.response(), new Scan.Page(cursor.knownKeys(), !cursor.hasNext()));
        }
    }

    public RangeResponse send(RangeRequest.Builder request) throws EtcdException, InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        Optional<RangeResponse> whole = takeAhead(ByteRange.of(request.getKey(), request.getRangeEnd()));
        return whole.isPresent() ? whole.get() : retries.read(() -> reader.read(request));
    }

    /**
     * Announces the ranges that a pinned scan will read with their values, in this order. The small ones among them are
     * then read together, and so are their TTLs.
     */
    public void expect(List<ByteRange> ranges, Predicate<KeyValue> wantsTtl)
            throws EtcdException, InterruptedException {
        List<ByteRange> readable = new ArrayList<>();
        for (ByteRange range : ranges) {
            if (retries.read(() -> calls.readableOf(range)).equals(List.of(range))) {
                readable.add(range);
            }
        }
        ahead = Optional.of(new ReadAhead(reader, calls.separator(), readable));
        wantsTtlAhead = wantsTtl;
    }

    private Optional<RangeResponse> takeAhead(ByteRange range) throws EtcdException, InterruptedException {
        if (ahead.isPresent() && fetched.isEmpty()) {
            fetched.putAll(retries.read(() -> ahead.orElseThrow().readFrom(range)));
            prefetchTtls(fetched.values().stream()
                    .flatMap(response -> response.getKvsList().stream())
                    .filter(pair -> pair.getLease() != 0 && wantsTtlAhead.test(pair))
                    .map(KeyValue::getLease)
                    .toList());
        }
        return Optional.ofNullable(fetched.remove(range));
    }

    private void prefetchTtls(List<Long> ids) throws EtcdException, InterruptedException {
        var _ = retries.read(() -> {
            leases.prefetch(ids);
            return true;
        });
    }

    /** Whether the user may read the key. Does not record it as unreadable. */
    public boolean mayRead(ByteString key) throws EtcdException, InterruptedException {
        return !retries.read(() -> calls.readableOf(ByteRange.singleKey(key))).isEmpty();
    }

    /** Returns the parts of a range that the user may read, and records the remaining parts as unreadable. */
    public List<ByteRange> readable(ByteRange range) throws EtcdException, InterruptedException {
        List<ByteRange> parts = retries.read(() -> calls.readableOf(range));
        unreadable.addAll(range.without(parts));
        return parts;
    }

    /**
     * Pins the scan to the revision of its first response. If that revision is compacted, the scan fails instead of
     * continuing at a newer revision.
     */
    public void pin() {
        reader.pin();
    }

    public long revision() {
        return reader.revision();
    }

    public Scan.Coverage coverage() {
        return new Scan.Coverage(OptionalLong.of(revision()), unreadable, false);
    }
}
