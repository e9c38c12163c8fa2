package io.e3fx.client.v3.tree;

import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.DirectoryNode;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.range.RangeReader;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.Pairs;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.messages.KeyValue;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Finds the displayed directories that have become empty, by counting their keys. To save requests, a directory with n
 * keys is counted again only after n deletes. Confined to one thread.
 */
final class EmptyDirectories {

    private final V3Calls calls;
    private final Set<TreePath> shown;

    /**
     * A lower bound on the number of keys in each directory: the last count, minus the delete events received since. It
     * may be too low, because the count may already reflect some of those deletes.
     */
    private final Map<TreePath, Long> minKeys = new HashMap<>();

    /** The directories that may have become empty. Subdirectories come before their parents. */
    private final Set<TreePath> candidates = new TreeSet<>(Comparator.reverseOrder());

    EmptyDirectories(V3Calls calls, Set<TreePath> shown) {
        this.calls = calls;
        this.shown = shown;
    }

    /**
     * Records that a key was deleted, and notes which of its ancestor directories may now be empty. Sends no request.
     */
    void deleted(TreePath path) {
        for (TreePath directory = path.parent(); !directory.isRoot(); directory = directory.parent()) {
            long left = minKeys.getOrDefault(directory, 0L) - 1;
            if (left > 0) {
                minKeys.put(directory, left);
            } else if (shown.contains(directory)) {
                minKeys.remove(directory);
                candidates.add(directory);
            }
        }
    }

    /** Whether a directory may have become empty since the last {@link #remove}. */
    boolean hasCandidates() {
        return !candidates.isEmpty();
    }

    /**
     * Counts the keys in each directory that may have become empty, and removes the empty ones from the displayed set.
     *
     * @return a delete event for each empty directory. If a key has the same name as the directory, an event for that
     *     key follows.
     */
    List<Event> remove(long revision) throws EtcdException, InterruptedException {
        RangeReader reader = new RangeReader(calls, 0);
        Map<TreePath, List<RangeResponse>> counts = read(
                reader,
                List.copyOf(candidates),
                directory -> ByteRange.withPrefix(Pairs.bytes(directory.prefix())),
                true);
        List<TreePath> empty = new ArrayList<>();
        for (TreePath directory : candidates) {
            long keys = counts.getOrDefault(directory, List.of()).stream()
                    .mapToLong(RangeResponse::getCount)
                    .sum();
            if (keys > 0) {
                minKeys.put(directory, keys);
            } else {
                empty.add(directory);
            }
        }
        Map<TreePath, List<RangeResponse>> sameName =
                read(reader, empty, directory -> ByteRange.singleKey(Pairs.bytes(directory.bytes())), false);
        List<Event> events = new ArrayList<>();
        for (TreePath directory : empty) {
            shown.remove(directory);
            events.add(Event.delete(new DirectoryNode(directory, revision), Optional.empty()));
            sameName.getOrDefault(directory, List.of()).stream()
                    .flatMap(response -> response.getKvsList().stream())
                    .forEach(pair -> events.add(uncovered(directory, pair, revision)));
        }
        candidates.clear();
        return events;
    }

    private static Event uncovered(TreePath path, KeyValue pair, long revision) {
        return Event.put(TreeNodes.of(path, pair), Optional.empty()).withRevision(revision);
    }

    /** Reads one range for each directory, skipping the parts that the user may not read. */
    private Map<TreePath, List<RangeResponse>> read(
            RangeReader reader, List<TreePath> directories, Function<TreePath, ByteRange> range, boolean isCountOnly)
            throws EtcdException, InterruptedException {
        List<TreePath> owners = new ArrayList<>();
        List<RangeRequest.Builder> requests = new ArrayList<>();
        for (TreePath directory : directories) {
            for (ByteRange part : calls.readableOf(range.apply(directory))) {
                owners.add(directory);
                requests.add(RangeReader.request(part).setCountOnly(isCountOnly));
            }
        }
        List<RangeResponse> responses = reader.readAll(requests);
        Map<TreePath, List<RangeResponse>> byDirectory = new HashMap<>();
        for (int i = 0; i < owners.size(); i++) {
            byDirectory.computeIfAbsent(owners.get(i), _ -> new ArrayList<>()).add(responses.get(i));
        }
        return byDirectory;
    }
}
