package io.e3fx.keyspace.formats;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.BulkReads;
import io.e3fx.client.kv.KeyRange;
import io.e3fx.keyspace.destination.KeyLookup;
import java.util.List;

/** Finds the lists that are longer in a v3 cluster than in a file. An import leaves their remaining items in place. */
final class LeftoverItems {
    private LeftoverItems() {}

    /**
     * Reports the first leftover item of each list. Blocks.
     *
     * @param listEnds for each list of the file, the key that one more item would have
     */
    static Losses find(BulkReads<?> destination, List<Key> listEnds, char separator)
            throws EtcdException, InterruptedException {
        // This range also covers longer numbers, so each candidate is then counted exactly.
        List<Key> candidates =
                new KeyLookup(destination).withoutEmpty(listEnds, end -> KeyRange.withPrefix(end.bytes()));
        List<Long> counts = destination.map(
                candidates,
                end -> destination
                        .keys()
                        .count(List.of(
                                KeyRange.of(end),
                                KeyRange.withPrefix(end.bytes().concat(Bytes.of(String.valueOf(separator))))))
                        .count()
                        .keys());
        Losses.Collector losses = new Losses.Collector();
        for (int i = 0; i < candidates.size(); i++) {
            if (counts.get(i) > 0) {
                losses.add(Loss.LEFTOVER_ITEMS, candidates.get(i).toString(separator));
            }
        }
        return losses.losses();
    }
}
