package io.e3fx.keyspace.kubernetes;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Revisions;
import io.e3fx.keyspace.kubernetes.LostNamespace.Before;
import io.e3fx.kubernetes.UndecodableException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds out whether a namespace was deleted, and when. It reads only the Namespace's key, at a logarithmic number of revisions. */
record NamespaceHistory(Revisions source, String name, Key key, EncryptionKeys encryption) {

    private enum Phase {
        ACTIVE,
        TERMINATING,
        ABSENT,
        COMPACTED,
        UNREADABLE
    }

    private record Version(Phase phase, long modRevision) {}

    static boolean isTerminating(ApiObject object) {
        return object.builtInKind().equals("Namespace")
                && !object.metadata().text("deletionTimestamp").isEmpty();
    }

    /** Returns empty if the namespace is active at the revision, or cannot be read. Blocks. */
    Optional<LostNamespace> lostAt(long revision) throws EtcdException, InterruptedException {
        Phase phase = at(revision).phase();
        if (phase != Phase.TERMINATING && phase != Phase.ABSENT) {
            return Optional.empty();
        }
        long lastPresent = phase == Phase.ABSENT ? before(Phase.ABSENT, revision) : revision;
        return Optional.of(new LostNamespace(name, key, phase == Phase.TERMINATING, beforeDelete(lastPresent)));
    }

    private Before beforeDelete(long lastPresent) throws EtcdException, InterruptedException {
        boolean wasTerminating = at(lastPresent).phase() == Phase.TERMINATING;
        long revision = wasTerminating ? before(Phase.TERMINATING, lastPresent) : lastPresent;
        Phase phase = at(revision).phase();
        if (phase == Phase.ACTIVE) {
            return new Before.Retained(revision);
        }
        Version oldest = at(revision + 1);
        return phase == Phase.COMPACTED && oldest.phase() == Phase.TERMINATING
                ? new Before.Compacted(oldest.modRevision() - 1)
                : new Before.Unknown();
    }

    /** Returns the revision before a phase began, or 0. The steps double, so they can miss a short-lived namespace. */
    private long before(Phase phase, long revision) throws EtcdException, InterruptedException {
        long inside = revision;
        long outside = revision - 1;
        for (long step = 1; at(outside).phase() == phase; step *= 2) {
            inside = outside;
            outside = Math.max(0, outside - step);
        }
        while (inside - outside > 1) {
            long middle = (inside + outside) >>> 1;
            if (at(middle).phase() == phase) {
                inside = middle;
            } else {
                outside = middle;
            }
        }
        return outside;
    }

    private Version at(long revision) throws EtcdException, InterruptedException {
        if (revision < 1) {
            return new Version(Phase.COMPACTED, 0);
        }
        List<KeyEntry> found = new ArrayList<>();
        try {
            source.at(revision)
                    .revisions()
                    .orElseThrow()
                    .readEach(List.of(key), (_, entry) -> entry.ifPresent(found::add));
        } catch (EtcdException e) {
            if (e.is(EtcdException.Reason.COMPACTED)) {
                return new Version(Phase.COMPACTED, 0);
            }
            if (e.is(EtcdException.Reason.PERMISSION_DENIED)) {
                return new Version(Phase.UNREADABLE, 0);
            }
            throw e;
        }
        return found.isEmpty()
                ? new Version(Phase.ABSENT, 0)
                : new Version(phaseOf(found.getFirst()), found.getFirst().modRevision());
    }

    private Phase phaseOf(KeyEntry entry) {
        if (!(encryption.open(key, entry.value().orElseThrow()) instanceof Decryption.Plain plain)) {
            return Phase.UNREADABLE;
        }
        try {
            return ApiObject.of(key, plain.value())
                    .map(object -> isTerminating(object) ? Phase.TERMINATING : Phase.ACTIVE)
                    .orElse(Phase.UNREADABLE);
        } catch (UndecodableException _) {
            return Phase.UNREADABLE;
        }
    }
}
