package io.e3fx.node;

import io.e3fx.files.RecordedSize;
import io.e3fx.files.Revisions;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.State;
import io.e3fx.node.machine.StateListener;
import java.io.Closeable;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the highest revision and v2 index of this member, so that a reset can continue above them without replaying the
 * log, even after a kill. Also records the store's size, against which a lower quota is checked while the member is not
 * running. The file is overwritten in place, without an fsync. Thread-safe.
 */
final class RevisionRecorder implements StateListener, Closeable {
    private static final Logger log = LoggerFactory.getLogger(RevisionRecorder.class);

    private final Path path;

    /** This is a RandomAccessFile because an interrupt would close a FileChannel. */
    private final RandomAccessFile file;

    private Revisions highest;
    private RecordedSize size;

    /** The size of the latest state, which is an old one until the log has been replayed. */
    private RecordedSize latestSize;

    private boolean isReplaying = true;

    /** False while a log without a record is replayed, because the member may have been further in its last run. */
    private boolean isHighestKnown;

    private boolean isWritable = true;

    RevisionRecorder(Path dataDirectory, boolean isFirstStart) throws IOException {
        path = Revisions.memberFile(dataDirectory);
        Optional<Revisions> recorded = Revisions.read(path);
        highest = recorded.orElse(Revisions.NONE);
        size = RecordedSize.read(dataDirectory).orElse(RecordedSize.EMPTY);
        latestSize = size;
        isHighestKnown = isFirstStart || recorded.isPresent();
        file = new RandomAccessFile(path.toFile(), "rw");
        if (recorded.isEmpty()) {
            file.setLength(0);
        }
        write();
    }

    synchronized void endReplay() {
        isHighestKnown = true;
        isReplaying = false;
        size = latestSize;
        write();
    }

    @Override
    public void changed(Applied applied, Changes changes) {
        replaced(applied);
    }

    @Override
    public synchronized void replaced(Applied applied) {
        State state = applied.state();
        Revisions next = highest.max(
                new Revisions(state.v3().revision(), state.v2().store().etcdIndex()));
        latestSize = new RecordedSize(state.v3().bytes(), state.v3().keyspace().historyBytes());
        RecordedSize nextSize = isReplaying ? size : latestSize;
        if (!next.equals(highest) || !nextSize.equals(size)) {
            highest = next;
            size = nextSize;
            write();
        }
    }

    private void write() {
        if (!isHighestKnown || !isWritable) {
            return;
        }
        try {
            file.seek(0);
            file.write(size.encodeAfter(highest));
        } catch (IOException e) {
            // An outdated record is worse than none.
            isWritable = false;
            var _ = path.toFile().delete();
            log.warn("cannot write {}: {}", path, e.toString());
        }
    }

    @Override
    public synchronized void close() throws IOException {
        isWritable = false;
        file.close();
    }
}
