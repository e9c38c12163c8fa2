package io.e3fx.client.kv;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The parameters for reading a range page by page. In v3, the entries arrive in key order.
 *
 * @param wantsValues if false, entries may lack their values, TTLs and leases
 * @param after the key after which the scan starts; empty to start at the beginning
 */
public record Scan(KeyRange range, boolean wantsValues, Bytes after) {
    /** Receives the entries on the reading thread. An exception ends the scan and propagates. */
    public interface Sink<E> {
        void entry(E entry) throws EtcdException;

        /** Whether to read the TTL of this entry, which may cost one request per lease. */
        default boolean wantsTtl(E entry) {
            return true;
        }

        /** Called after each page. The next one is not requested until this returns. */
        default void pageEnded(Page page) throws InterruptedException {}

        /**
         * Called when the entries of the current page must be discarded, for example because another member will resend
         * the page.
         */
        default void pageDiscarded() {}

        /** Returns a sink that converts each entry and passes it to this one. */
        default <S> Sink<S> compose(Function<S, E> convert) {
            Sink<E> next = this;
            return new Sink<>() {
                @Override
                public void entry(S entry) throws EtcdException {
                    next.entry(convert.apply(entry));
                }

                @Override
                public boolean wantsTtl(S entry) {
                    return next.wantsTtl(convert.apply(entry));
                }

                @Override
                public void pageEnded(Page page) throws InterruptedException {
                    next.pageEnded(page);
                }

                @Override
                public void pageDiscarded() {
                    next.pageDiscarded();
                }
            };
        }
    }

    /**
     * The progress of a scan after one page. The count is zero if the page came from v2 or from a cache of
     * key names.
     *
     * @param knownKeys the number of keys in all ranges that the scan has started, including keys not yet read
     * @param isLast whether this is the last page of the scanned range or path
     */
    public record Page(long knownKeys, boolean isLast) {}

    /**
     * Describes what a finished scan has covered and what it may have missed.
     *
     * @param revision the revision of the last page; absent for a store without revisions
     * @param unreadable the ranges that were skipped because the user may not read them
     * @param omitsHiddenKeys whether the store omits some keys from its listings, as v2 does for names that start with
     *     an underscore
     */
    public record Coverage(OptionalLong revision, List<KeyRange> unreadable, boolean omitsHiddenKeys) {
        public Coverage {
            unreadable = List.copyOf(unreadable);
        }
    }

    public static Scan keysOnly(Bytes prefix, Bytes after) {
        return new Scan(KeyRange.withPrefix(prefix), false, after);
    }

    public static Scan withValues(Bytes prefix) {
        return new Scan(KeyRange.withPrefix(prefix), true, Bytes.EMPTY);
    }
}
