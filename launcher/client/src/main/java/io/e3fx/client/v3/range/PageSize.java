package io.e3fx.client.v3.range;

import com.google.protobuf.ByteString;
import io.e3fx.client.v3.rpc.DatabaseSize;
import io.e3fx.client.v3.rpc.DatabaseSize.Measured;
import io.e3fx.messages.KeyValue;
import java.util.List;
import java.util.Optional;

/**
 * Decides how many keys one request may make etcd load. etcd cannot limit a range by bytes, and before 3.7 it loads the
 * values even for a keys-only request. So the limit is a guess from the values seen so far. Confined to one thread.
 *
 * <p>A limit above {@link #FIRST_KEYS} holds only for the {@link #prefix} of the keys that justified it, unless the
 * database is too small to hold many larger values.
 */
public final class PageSize {

    /** The limit where nothing is known about the values. */
    public static final int FIRST_KEYS = 64;

    public static final int MAX_KEYS = 10_000;

    /** The size limit of a response. A larger page is dropped unread and requested again with fewer keys. */
    static final long MAX_PAGE_BYTES = 32 << 20;

    /** So many values fit that limit even if each has 1.5 MiB, which is etcd's default maximum. */
    static final int ALWAYS_SAFE_KEYS = 20;

    /** The target size of a page. A page always holds at least one key, however large its value. */
    private static final long PAGE_BYTES = 4 << 20;

    /** A keys-only page may load more, because the member does not copy its values into a response. */
    private static final long KEYS_ONLY_PAGE_BYTES = 12 << 20;

    /** The size of unexpectedly large values that a page may risk. */
    public static final long SAFE_BYTES = DatabaseSize.SMALL_BYTES;

    /** Unseen values are expected to be this many times the database's average, or else to have the size below. */
    private static final int UNKNOWN_SIZE_FACTOR = 8;

    private static final long UNKNOWN_BYTES_PER_KEY = 32 << 10;
    private static final int MAX_GROWTH = 16;

    /** A prefix with fewer keys is too small for requests of its own, so it is joined with the next one. */
    private static final int LONG_RUN = 1_000;

    /**
     * Directories of the second level, such as {@code /registry/pods/}, usually hold different kinds of values, and are
     * never joined. If there are more than this many, they are taken for the items of one collection.
     */
    private static final int MAX_KINDS = 100;

    private final byte separator;
    private Optional<Measured> database = Optional.empty();

    /** The first key of the run: the recent keys, which share the prefix. */
    private ByteString runStart = ByteString.EMPTY;

    private long runKeys;
    private ByteString last = ByteString.EMPTY;
    private ByteString prefix = ByteString.EMPTY;
    private int kinds;
    private long bytesPerKey = 1;
    private long minBytesPerKey = Long.MAX_VALUE;
    private long readKeys;
    private long readBytes;

    PageSize(char separator) {
        this.separator = (byte) separator;
    }

    void setDatabase(Measured measured) {
        database = Optional.of(measured);
    }

    /** Returns the number of keys that a request may read from this key on. */
    long limit(ByteString from, boolean wantsValues) {
        long limit = surveyedLimit(from, wantsValues);
        if (rulesOutLargeValues()) {
            return limit;
        }
        // If the unread keys share the unexplained bytes evenly, a page gets at most SAFE_BYTES of them.
        long share = database.map(known -> SAFE_BYTES * (known.keys() - readKeys) / unexplainedBytes(known))
                .orElse(limit);
        return Math.min(limit, Math.max(FIRST_KEYS, share));
    }

    /** Like {@link #limit}, for a page that a {@link SizeSurvey} will check. */
    long surveyedLimit(ByteString from, boolean wantsValues) {
        long limit = Math.clamp((wantsValues ? PAGE_BYTES : KEYS_ONLY_PAGE_BYTES) / bytesPerKey, 1, MAX_KEYS);
        long justified = from.startsWith(prefix) ? MAX_GROWTH * runKeys : 0;
        return rulesOutLargeValues() ? limit : Math.min(limit, Math.max(FIRST_KEYS, justified));
    }

    /** Returns the prefix to which a request for more than {@link #FIRST_KEYS} keys must keep; empty if any will do. */
    ByteString prefix() {
        return rulesOutLargeValues() ? ByteString.EMPTY : prefix;
    }

    /** The estimated size of a key with its value, in the last page that was measured. */
    long bytesPerKey() {
        return bytesPerKey;
    }

    /** The size to reserve in the request budget, which keeps many first pages from being loaded at once. */
    long expectedBytesPerKey() {
        if (readKeys > 0 || isDatabaseSmall()) {
            return bytesPerKey;
        }
        return database.map(known -> Math.min(
                        UNKNOWN_SIZE_FACTOR * known.bytes() / Math.max(1, known.keys()), UNKNOWN_BYTES_PER_KEY))
                .orElse(UNKNOWN_BYTES_PER_KEY);
    }

    boolean isDatabaseSmall() {
        return database.filter(known -> known.bytes() <= SAFE_BYTES).isPresent();
    }

    /** Whether the values of a keys-only page could change the next limit. */
    boolean needsSample() {
        return !isDatabaseSmall() && (readKeys == 0 || !rulesOutLargeValues() || limit(last, false) < MAX_KEYS);
    }

    /** Whether the database may hold enough unseen large values to take a page over {@link #MAX_PAGE_BYTES}. */
    boolean mayOverflow() {
        return database.filter(known -> unexplainedBytes(known) <= MAX_PAGE_BYTES - PAGE_BYTES)
                .isEmpty();
    }

    private boolean rulesOutLargeValues() {
        return database.filter(known -> unexplainedBytes(known) <= SAFE_BYTES).isPresent();
    }

    /** Returns what would remain of the database if all unread keys were as small as the smallest page's. */
    private long unexplainedBytes(Measured known) {
        long unreadBytes = readKeys == 0 ? 0 : Math.max(0, known.keys() - readKeys) * minBytesPerKey;
        // bbolt's pages and the revision of each key add about a third, and 48 bytes.
        return known.bytes() - (readBytes + unreadBytes) * 4 / 3 - 48 * known.keys();
    }

    /**
     * Records the size of a page's values.
     *
     * @param sample all pairs of the page, or some of them; the keys of an empty sample do not exist
     */
    void measured(int keys, List<KeyValue> sample) {
        long average = Math.max(
                1, sample.stream().mapToLong(KeyValue::getSerializedSize).sum() / Math.max(1, sample.size()));
        // The values may have turned large at the end of the page.
        bytesPerKey = Math.max(average, sample.isEmpty() ? 0 : sample.getLast().getSerializedSize());
        if (!sample.isEmpty()) {
            minBytesPerKey = Math.min(minBytesPerKey, average);
            readKeys += keys;
            readBytes += keys * average;
        }
    }

    /** Records the keys of a page, which is not empty, and derives the {@link #prefix} from them. */
    void passed(List<ByteString> keys) {
        ByteString first = keys.getFirst();
        boolean leavesLongRun = runKeys >= LONG_RUN && !first.startsWith(prefix) && !areNumbered(last, first);
        if (runKeys == 0 || leavesLongRun || keys.size() >= LONG_RUN) {
            runStart = first;
            runKeys = 0;
        }
        for (ByteString key : keys) {
            if (kinds <= MAX_KINDS && isOtherKind(key)) {
                kinds++;
                runStart = key;
                runKeys = 0;
            }
            runKeys++;
            last = key;
        }
        int length = sharedLength(runStart, last);
        if (areNumbered(runStart, last)) {
            while (length > 0 && isDigit(last, length - 1)) {
                length--;
            }
        }
        prefix = last.substring(0, length);
    }

    /** Whether the key and the previous one differ in their first two directories, other than in a number. */
    private boolean isOtherKind(ByteString key) {
        int shared = sharedLength(last, key);
        return separators(key, 1, shared) < 2
                && separators(key, shared, key.size()) + separators(last, shared, last.size()) > 0
                && !areNumbered(last, key);
    }

    private int separators(ByteString key, int from, int to) {
        int count = 0;
        for (int i = from; i < to && count < 2; i++) {
            count += key.byteAt(i) == separator ? 1 : 0;
        }
        return count;
    }

    /** Whether two keys first differ in a digit, as the items of one collection do. */
    private static boolean areNumbered(ByteString first, ByteString second) {
        int shared = sharedLength(first, second);
        return isDigit(first, shared) && isDigit(second, shared);
    }

    private static boolean isDigit(ByteString key, int index) {
        return index < key.size() && key.byteAt(index) >= '0' && key.byteAt(index) <= '9';
    }

    /** Returns the length of the longest common prefix. */
    static int sharedLength(ByteString first, ByteString second) {
        int length = 0;
        while (length < Math.min(first.size(), second.size()) && first.byteAt(length) == second.byteAt(length)) {
            length++;
        }
        return length;
    }
}
