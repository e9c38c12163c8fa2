package io.e3fx.launcher.cluster;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.files.Revisions;
import io.e3fx.launcher.cluster.files.ClusterFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Decides where a cluster continues after a reset. A watch that reconnects asks for the revision after its last one, and
 * silently waits if that lies in the future. So the new cluster starts above it, and has no history before.
 */
final class InitialRevisions {
    /** The least distance from the recorded numbers, which a kill can leave one log entry behind. */
    private static final long STEP = 1000;

    /** What etcd's manual adds to a revision that is not known. */
    private static final long UNKNOWN_BUMP = 1_000_000_000;

    private InitialRevisions() {}

    /** Returns the revisions for the data that replaces the cluster's; none if the cluster has never run. */
    static Revisions afterReset(ClusterFiles files) throws IOException {
        Revisions initial = stored(files);
        Revisions next = initial;
        for (Path directory : Folders.children(files.folder())) {
            if (Files.exists(directory.resolve("member").resolve("identity"))) {
                // A member of an earlier release has no record.
                Revisions reached = Revisions.read(Revisions.memberFile(directory))
                        .orElse(new Revisions(initial.v3Revision() + UNKNOWN_BUMP, initial.v2Index() + UNKNOWN_BUMP));
                next = next.max(new Revisions(above(reached.v3Revision()), above(reached.v2Index())));
            }
        }
        return next;
    }

    private static long above(long reached) {
        return (reached / STEP + 2) * STEP;
    }

    static void save(Revisions revisions, ClusterFiles target) throws IOException {
        if (!revisions.equals(Revisions.NONE)) {
            AtomicFile.write(target.initialRevisionsFile(), revisions.encode());
        }
    }

    /** Returns the flags of an initial member, which ignores them once it has data. */
    static List<String> flags(ClusterFiles files) {
        Revisions revisions = stored(files);
        if (revisions.equals(Revisions.NONE)) {
            return List.of();
        }
        return List.of("--initial-revision=" + revisions.v3Revision(), "--initial-v2-index=" + revisions.v2Index());
    }

    private static Revisions stored(ClusterFiles files) {
        return Revisions.read(files.initialRevisionsFile()).orElse(Revisions.NONE);
    }
}
