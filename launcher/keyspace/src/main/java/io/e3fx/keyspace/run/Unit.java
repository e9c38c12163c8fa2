package io.e3fx.keyspace.run;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a pass sends atomically: the edits of one step, or the delete of a whole directory. Immutable.
 *
 * @param index as in {@link LogRecord.Transaction#units}
 * @param guards the mod revisions that have replaced those in the log
 */
record Unit(int index, Step step, List<Step.Edit> edits, int keyCount, Map<Key, Long> guards) {
    /** The mod revision in the guard of a key that must not exist, as in etcd. */
    static final long ABSENT = 0;

    static Unit of(RunLog log, Pass pass, int index) {
        if (index < 0) {
            LogRecord.Directory directory = log.directories().get(~index);
            Step whole = Step.of(new Step.Edit(directory.delete(), Optional.empty()));
            return new Unit(index, whole, whole.edits(), directory.stepCount(), Map.of());
        }
        Step step = log.step(index);
        return new Unit(index, step, step.edits(pass, log.revision(index), log.grantedLease(index)), 1, Map.of());
    }

    boolean isDirectory() {
        return index < 0;
    }

    /** Returns what the step has done. If it has made its key expire, that amounts to a delete. */
    Step.Kind kind() {
        return guards.containsValue(ABSENT) ? Step.Kind.DELETE : step.kind();
    }

    List<Write> writes() {
        return edits.stream().map(Step.Edit::write).toList();
    }

    Step.Edit edit(Key key) {
        return edits.stream()
                .filter(edit -> edit.write().key().equals(key))
                .findFirst()
                .orElseThrow();
    }

    /** Returns this unit of an undo or redo, with other mod revisions in the guards of some keys. */
    Unit guardedBy(Map<Key, Long> revisions) {
        Map<Key, Long> replaced = new HashMap<>(guards);
        List<Step.Edit> changed = new ArrayList<>();
        for (Step.Edit edit : edits) {
            Long revision = revisions.get(edit.write().key());
            if (revision == null) {
                changed.add(edit);
            } else {
                replaced.put(edit.write().key(), revision);
                changed.add(Step.transition(
                        edit.before()
                                .filter(_ -> revision != ABSENT)
                                .map(old -> Step.entry(old.key(), old.value().orElseThrow(), revision, old.lease())),
                        edit.after(0, 0)));
            }
        }
        return new Unit(index, step, changed, keyCount, replaced);
    }

    /** Returns this put with an existing lease in place of a new one. */
    Unit onLease(long lease) {
        Step.Edit edit = edits.getFirst();
        Write put = new Write.Put(
                edit.write().key(),
                edit.write().value(),
                new Ttl.OnLease(lease),
                edit.write().guard());
        return new Unit(index, step, List.of(new Step.Edit(put, edit.before())), keyCount, guards);
    }

    /** Returns the writes as etcd stores them: a TTL change sends no value, but stores another copy of it. */
    List<Write> storedWrites() {
        return edits.stream()
                .map(edit -> edit.write() instanceof Write.SetTtl change
                        ? Write.put(
                                change.key(),
                                edit.before().flatMap(KeyEntry::value).orElse(Bytes.EMPTY),
                                change.ttl())
                        : edit.write())
                .toList();
    }
}
