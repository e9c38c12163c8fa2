package io.e3fx.launcher.cluster.spec;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * The number of keys in a file from {@code e3fx save}, and the memory that they take in a member. All other fields are only
 * skipped here. A released format never changes, and {@code SaveFileSizeTest} compares this reader with the members' writer.
 *
 * @param v2Keys includes hidden keys, but no directories
 * @param v3Keys the keys at the file's revision
 */
public record SaveFileSize(long v2Bytes, long v3Bytes, long v2Keys, long v3Keys, long v3HistoryBytes) {

    private record Versions(long keys, long historyBytes) {}

    private static final int DIRECTORY_TAG = 1;

    /** Reads the content that follows the magic string, in constant memory. */
    static SaveFileSize read(InputStream content) throws IOException {
        Fields in = new Fields(new DataInputStream(content));
        int format = in.tag();
        in.skipNumbers(2);
        skipCluster(in);
        skipV2Auth(in);
        in.skipList(() -> {
            in.skipBytes();
            in.skipNumbers(2);
        });
        in.skipNumbers(1);
        long v2Bytes = in.number();
        long v2Keys = countV2Keys(in);
        skipV2History(in);
        if (format == 1) {
            return new SaveFileSize(v2Bytes, 0, v2Keys, 0, 0);
        }
        long v3Bytes = in.number();
        skipV3Header(in, format);
        Versions versions = readVersions(in);
        return new SaveFileSize(v2Bytes, v3Bytes, v2Keys, versions.keys(), versions.historyBytes());
    }

    /** The v3 quota that holds both keyspaces. It is three quarters of their common capacity. */
    long quotaBytes() {
        return Math.max(v3Bytes, (v2Bytes + v3Bytes) / 4 * 3);
    }

    private static void skipCluster(Fields in) throws IOException {
        in.skipNumbers(1);
        in.skipList(() -> {
            in.skipNumbers(1);
            in.skipBytes();
            in.skipList(in::skipBytes);
            in.skipList(in::skipBytes);
            in.skipOptional(() -> in.skipNumbers(1));
            in.skipNumbers(1);
        });
        in.skipList(() -> in.skipNumbers(1));
        in.skipOptional(in::skipBytes);
        in.skipList(() -> in.skipNumbers(3));
    }

    private static void skipV2Auth(Fields in) throws IOException {
        in.skipBytes();
        in.skipList(() -> {
            in.skipBytes();
            in.skipBytes();
            skipTextList(in);
        });
        in.skipList(() -> {
            in.skipBytes();
            skipTextList(in);
            skipTextList(in);
        });
    }

    private static void skipTextList(Fields in) throws IOException {
        in.skipBytes();
        in.skipList(in::skipBytes);
    }

    private static long countV2Keys(Fields in) throws IOException {
        long keys = 0;
        long nodesLeft = 1;
        while (true) {
            if (in.tag() == DIRECTORY_TAG) {
                nodesLeft += in.number();
            } else {
                in.skipBytes();
                keys++;
            }
            in.skipNumbers(2);
            in.skipOptional(() -> in.skipNumbers(2));
            nodesLeft--;
            if (nodesLeft == 0) {
                return keys;
            }
            // The next node's name. Only the root has none.
            in.skipBytes();
        }
    }

    /** Skips the alarms, quotas, leases and revisions. */
    private static void skipV3Header(Fields in, int format) throws IOException {
        in.skipList(() -> {
            in.skipNumbers(1);
            in.skipBytes();
        });
        in.skipList(() -> in.skipNumbers(2));
        in.skipNumbers(2);
        in.skipList(() -> in.skipNumbers(format == 2 ? 3 : 4));
        in.skipNumbers(3);
    }

    /** The versions are sorted by key and revision. A key exists unless its last version is a deletion. */
    private static Versions readVersions(Fields in) throws IOException {
        long keys = 0;
        long historyBytes = 0;
        long keyBytes = 0;
        long liveBytes = 0;
        for (long left = in.number(); left > 0; left--) {
            boolean isSameKey = in.tag() != 0;
            if (!isSameKey) {
                keyBytes = in.skipCountedBytes();
            } else if (liveBytes > 0) {
                keys--;
                historyBytes += liveBytes;
            }
            in.skipNumbers(1);
            boolean isDeletion = in.number() == 0;
            if (isDeletion) {
                liveBytes = 0;
                historyBytes += StoreSize.ofVersion(keyBytes, false);
            } else {
                in.skipNumbers(1);
                boolean isLeased = in.number() != 0;
                liveBytes = StoreSize.ofVersion(keyBytes + in.skipCountedBytes(), isLeased);
                keys++;
            }
        }
        return new Versions(keys, historyBytes);
    }

    private static void skipV2History(Fields in) throws IOException {
        in.skipNumbers(1);
        in.skipList(() -> {
            in.skipBytes();
            in.skipBytes();
            skipEventNode(in);
            in.skipOptional(() -> skipEventNode(in));
        });
    }

    private static void skipEventNode(Fields in) throws IOException {
        in.skipList(in::skipBytes);
        in.skipNumbers(1);
        in.skipOptional(in::skipBytes);
        in.skipOptional(() -> in.skipNumbers(2));
        in.skipNumbers(3);
    }
}
