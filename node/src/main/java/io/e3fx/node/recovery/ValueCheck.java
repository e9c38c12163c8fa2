package io.e3fx.node.recovery;

import io.e3fx.node.machine.EtcdSnapshots;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.Keyspace;
import io.e3fx.snapshot.DamagedDatabase;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.WalRun;
import io.e3fx.snapshot.recovery.Doubts;
import io.e3fx.snapshot.recovery.Doubts.Reason;
import io.e3fx.snapshot.recovery.RecoveryReport.Caveat;
import io.e3fx.snapshot.recovery.RecoveryReport.Source;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Checks the values of a result that the WAL does not confirm. All copies of a revision must agree, and a Kubernetes object
 * must decode. Used once, by one thread.
 *
 * <p>Encrypted values are not decoded and CBOR is not checked, so their corruption shows only if another copy differs.
 */
final class ValueCheck {
    private final Recovered result;
    private final Keyspace keyspace;
    private final CorruptObjects objects;

    /** All by key. */
    private final NavigableMap<ByteString, KeyValue> corrupt = new TreeMap<>();

    private final Map<ByteString, Reason> doubtful = new TreeMap<>();
    private final Map<ByteString, ByteString> replacements = new HashMap<>();

    ValueCheck(Recovered result) throws InterruptedException {
        this.result = result;
        keyspace = result.replay().stores().store().keyspace();
        objects = new CorruptObjects(keyspace.live());
        for (KeyValue row : keyspace.live()) {
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            if (objects.isCorrupt(row)) {
                corrupt.put(row.key(), row);
                doubtful.put(row.key(), Reason.CORRUPT_VALUE);
            }
        }
    }

    /** Returns the result with the better copies, and with what remains doubtful. */
    Recovered run(Path database, Optional<SnapshotFile> base) throws IOException, InterruptedException {
        Source source = result.replay().start().source();
        if (source != Source.EMPTY_STORE) {
            compareWithPages(database);
            if (base.isPresent()) {
                compareWithBase(base.get());
            }
        }
        acceptLoggedValues();
        corrupt.keySet().removeAll(replacements.keySet());
        replacements.keySet().forEach(key -> doubtful.put(key, Reason.REPLACED_VALUE));
        Set<Caveat> caveats = new HashSet<>(result.caveats());
        if (!doubtful.isEmpty()) {
            caveats.add(Caveat.DOUBTFUL_VALUES);
        }
        Replay replay = result.replay();
        return new Recovered(replay.with(replay.stores().withValues(replacements)), doubts(), caveats);
    }

    /** The keys whose objects still do not decode after {@link #run}, in order. */
    Set<ByteString> corruptObjects() {
        return corrupt.keySet();
    }

    /** The pages have no checksums, so of two copies that both decode, neither is known to be the right one. */
    private void compareWithPages(Path database) throws IOException, InterruptedException {
        boolean hasChecksum =
                result.replay().start().file().filter(SnapshotFile::hasHash).isPresent();
        if (!Files.isRegularFile(database) || (hasChecksum && corrupt.isEmpty())) {
            return;
        }
        Set<Long> wanted = corrupt.values().stream().map(KeyValue::modRevision).collect(Collectors.toSet());
        DamagedDatabase.forEachCopy(database, wanted::contains, change -> {
            KeyValue copy = EtcdSnapshots.version(change);
            if (original(copy).filter(row -> !row.equals(copy)).isEmpty()) {
                return;
            }
            if (corrupt.containsKey(copy.key())) {
                replaceCorruptObject(copy);
            } else if (!hasChecksum && !objects.isCorrupt(copy)) {
                doubtful.put(copy.key(), Reason.COPIES_DIFFER);
            }
        });
    }

    /** A base with a checksum has the better copy, unless most of its rows differ, as those of another cluster do. */
    private void compareWithBase(SnapshotFile base) throws IOException, InterruptedException {
        List<KeyValue> different = new ArrayList<>();
        long[] equalCount = {0};
        base.forEachChange(_ -> {}, change -> {
            KeyValue copy = EtcdSnapshots.version(change);
            Optional<KeyValue> row = original(copy);
            if (row.equals(Optional.of(copy))) {
                equalCount[0]++;
            } else if (row.isPresent()) {
                different.add(copy);
            }
        });
        boolean isBetter = base.hasHash() && equalCount[0] >= different.size();
        for (KeyValue copy : different) {
            if (corrupt.containsKey(copy.key())) {
                replaceCorruptObject(copy);
            } else if (!objects.isCorrupt(copy)) {
                doubtful.put(copy.key(), Reason.COPIES_DIFFER);
                if (isBetter && hasOtherValue(copy)) {
                    replacements.put(copy.key(), copy.value());
                }
            }
        }
    }

    /** Returns the live row of the same write. A nested transaction can also write an earlier version at its revision. */
    private Optional<KeyValue> original(KeyValue copy) {
        return keyspace.get(copy.key())
                .filter(row -> row.modRevision() == copy.modRevision() && row.version() <= copy.version());
    }

    private boolean hasOtherValue(KeyValue copy) {
        return !keyspace.get(copy.key()).orElseThrow().value().equals(copy.value());
    }

    private void replaceCorruptObject(KeyValue copy) {
        if (objects.isGoodObject(copy)) {
            replacements.put(copy.key(), copy.value());
        }
    }

    /** The WAL has checksums, so a value that it has put is what the client wrote, even if it does not decode. */
    private void acceptLoggedValues() throws IOException, InterruptedException {
        Optional<WalRun> run = result.replay().start().run();
        if (doubtful.isEmpty() || run.isEmpty()) {
            return;
        }
        WalIndex wal = new WalIndex(run.get());
        doubtful.keySet().removeIf(key -> wal.hasPut(keyspace.get(key).orElseThrow()));
        replacements.keySet().retainAll(doubtful.keySet());
    }

    /** A key from an unused page or the base stays named as maybe outdated, which includes a wrong value. */
    private Doubts doubts() {
        Doubts before = result.doubts();
        Map<ByteString, Reason> all = new TreeMap<>(doubtful);
        for (Doubts.Key key : before.keys()) {
            ByteString name = ByteString.owning(key.name().toByteArray());
            if (key.reason() == Reason.MAYBE_OUTDATED || !all.containsKey(name)) {
                all.put(name, key.reason());
            }
        }
        return Salvage.doubts(
                before.holes(), all, before.keyCount() - before.keys().size());
    }
}
