package io.e3fx.snapshot;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Selects the snapshot among the files of a folder or an archive. Databases are recognized by their content. One without
 * v3 keys, as in the output of {@code etcdctl backup}, is selected only if there is no other. Among several, only the
 * database of a data directory that contains all the others is selected. Names have {@code /} as their separator.
 */
final class SnapshotChoice {
    /** The paths of a member's database from the folders of its data directory, in order of preference. */
    static final List<String> MEMBER_DATABASES = List.of("member/snap/db", "snap/db", "db");

    /** A backup with more databases than this is rejected without examining the rest. */
    private static final int MAX_DATABASES = 1_000;

    /** Matches the temporary databases that etcd writes while it receives a snapshot or defragments. */
    private static final Pattern LEFTOVER =
            Pattern.compile("(.*/)?snap/(\\p{XDigit}{16}\\.snap\\.db|(db\\.)?tmp[.\\d]*)");

    private final List<String> snapshots = new ArrayList<>();
    private final List<String> withoutKeys = new ArrayList<>();

    /** Whether a file that starts with {@code head} is a database that must be passed to {@link #add}. */
    static boolean isCandidate(String name, byte[] head) {
        return BoltMeta.hasMagic(ByteBuffer.wrap(head).order(ByteOrder.LITTLE_ENDIAN))
                && !LEFTOVER.matcher(name).matches();
    }

    /** A corrupt database does not count as lacking keys, so that an older backup cannot silently take its place. */
    static boolean lacksKeys(Path database) throws IOException, InterruptedException {
        try (DatabaseFile file = DatabaseFile.openUnpacked(database)) {
            return !new BoltReader(file).buckets().containsKey(Buckets.KEY);
        } catch (SnapshotException _) {
            return false;
        }
    }

    /** Adds a candidate. Returns false if it will not be selected, whatever is added later. */
    boolean add(String name, Path database) throws IOException, InterruptedException {
        boolean hasKeys = !lacksKeys(database);
        List<String> group = hasKeys ? snapshots : withoutKeys;
        group.add(name);
        if (group.size() > MAX_DATABASES) {
            throw SnapshotException.ambiguous(group);
        }
        return group.size() == 1 || (hasKeys && ("/" + name).endsWith("/db"));
    }

    /**
     * Returns the name of the selected database, or empty if there is no candidate.
     *
     * @throws SnapshotException if there are several
     */
    Optional<String> selected() throws SnapshotException {
        if (snapshots.size() <= 1) {
            return (snapshots.isEmpty() ? withoutKeys : snapshots).stream().findFirst();
        }
        String folder = snapshots.getFirst();
        for (String name : snapshots) {
            while (!folder.isEmpty() && !(folder.endsWith("/") && name.startsWith(folder))) {
                folder = folder.substring(0, folder.length() - 1);
            }
        }
        for (String database : MEMBER_DATABASES) {
            int index = snapshots.indexOf(folder + database);
            if (index >= 0 && index == snapshots.lastIndexOf(folder + database)) {
                return Optional.of(snapshots.get(index));
            }
        }
        throw SnapshotException.ambiguous(snapshots);
    }
}
