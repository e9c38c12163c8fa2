package io.e3fx.launcher.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Listing;
import io.e3fx.launcher.client.Reply;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.ResponseOp;
import io.e3fx.messages.TxnRequest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;

/**
 * Reads the children of a directory at one revision, page by page. After the first key of a child directory it goes on at
 * that directory's end, so it does not read what is below. Used once, by one thread.
 */
final class DirectoryRead {

    /** The first page is small, because it may lie in a child directory; pages grow while each of their keys is a child. */
    private static final int FIRST_PAGE = 100;

    private static final int LARGEST_PAGE = 10_000;

    /** Values may be large. */
    private static final int LARGEST_PAGE_OF_VALUES = 200;

    /** Up to so many keys get their values in any case, by one transaction, which has 128 parts at most. */
    private static final int FEW = 100;

    private final V3Calls calls;
    private final KeyExpirations leases;
    private final Listing listing;
    private final Set<String> directories;

    /** Keys that may be directories, too: the keys so far do not tell. */
    private final Deque<KeyValue> undecided = new ArrayDeque<>();

    /** Keys whose values are not known, as long as there are few. */
    private final List<KeyValue> few = new ArrayList<>();

    private boolean areMany;
    private long revision;
    private long bytes;
    private int count;

    /**
     * Creates it for one directory.
     *
     * @param directories told which child directories there are
     */
    DirectoryRead(V3Calls calls, Listing listing, Set<String> directories, long revision) {
        this.calls = calls;
        this.leases = new KeyExpirations(calls);
        this.listing = listing;
        this.directories = directories;
        this.revision = revision;
    }

    /** How many children were found. */
    int count() {
        return count;
    }

    /** Reads those children whose keys are in the range and begin with the prefix. */
    void read(ByteRange range, ByteString prefix) throws EtcdException, InterruptedException {
        ByteString next = range.from();
        int limit = FIRST_PAGE;
        boolean hasMore = true;
        while (hasMore && range.and(range.startingAt(next)).isPresent()) {
            Reply<RangeResponse> reply = calls.ask(V3Method.RANGE, page(range.startingAt(next), limit));
            RangeResponse page = reply.value();
            revision = revision == 0 ? page.getHeader().getRevision() : revision;
            bytes += page.getSerializedSize();
            listing.received(bytes);
            int used = 0;
            for (KeyValue pair : page.getKvsList()) {
                ByteString key = pair.getKey();
                if (ByteRange.ORDER.compare(key, next) < 0) {
                    continue; // In a directory that was found before.
                }
                used++;
                int end = endOfName(key, prefix.size());
                if (end < 0) {
                    found(key);
                    undecided.push(pair);
                    next = ByteRange.after(key);
                } else {
                    ByteString name = key.substring(0, end);
                    found(name);
                    directory(name);
                    next = ByteRange.below(key.substring(0, end + 1)).end();
                }
            }
            hasMore = page.getMore();
            limit = used < page.getKvsCount() ? FIRST_PAGE : Math.min(limit * 10, LARGEST_PAGE);
        }
        found(ByteString.EMPTY);
    }

    /** Hands over what was held back. */
    void end() throws EtcdException, InterruptedException {
        if (!few.isEmpty()) {
            TxnRequest.Builder questions = TxnRequest.newBuilder();
            for (KeyValue pair : few) {
                questions.addSuccess(RequestOp.newBuilder()
                        .setRequestRange(
                                RangeRequest.newBuilder().setKey(pair.getKey()).setRevision(revision)));
            }
            for (ResponseOp answer :
                    calls.ask(V3Method.READING_TXN, questions.build()).value().getResponsesList()) {
                for (KeyValue pair : answer.getResponseRange().getKvsList()) {
                    tell(pair);
                }
            }
            few.clear();
        }
    }

    private RangeRequest page(ByteRange rest, int limit) {
        int largest = listing.wantsValues() ? LARGEST_PAGE_OF_VALUES : LARGEST_PAGE;
        return RangeRequest.newBuilder()
                .setKey(rest.key())
                .setRangeEnd(rest.rangeEnd())
                .setRevision(revision)
                .setKeysOnly(!listing.wantsValues())
                .setLimit(Math.min(limit, largest))
                .build();
    }

    private int endOfName(ByteString key, int from) {
        for (int i = from; i < key.size(); i++) {
            if (key.byteAt(i) == calls.separator()) {
                return i;
            }
        }
        return -1;
    }

    /** Notes the next child, whose name shows which keys before it are no directories. */
    private void found(ByteString next) throws EtcdException, InterruptedException {
        while (!undecided.isEmpty() && !next.startsWith(undecided.peek().getKey())) {
            key(undecided.pop());
        }
    }

    private void directory(ByteString name) {
        if (!undecided.isEmpty() && undecided.peek().getKey().equals(name)) {
            undecided.pop();
        }
        String path = calls.path(name);
        directories.add(path);
        count++;
        listing.child(Pairs.directory(path, 0));
    }

    private void key(KeyValue pair) throws EtcdException, InterruptedException {
        count++;
        if (listing.wantsValues()) {
            tell(pair);
        } else if (areMany) {
            listing.child(Pairs.withoutValue(calls.path(pair.getKey()), pair));
        } else {
            few.add(pair);
            if (few.size() > FEW) {
                areMany = true;
                for (KeyValue one : few) {
                    listing.child(Pairs.withoutValue(calls.path(one.getKey()), one));
                }
                few.clear();
            }
        }
    }

    private void tell(KeyValue pair) throws EtcdException, InterruptedException {
        KeyNode node = Pairs.key(calls.path(pair.getKey()), pair, leases.left(pair.getLease()));
        listing.child(node);
    }
}
