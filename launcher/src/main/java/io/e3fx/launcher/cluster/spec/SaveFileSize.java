package io.e3fx.launcher.cluster.spec;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * The memory that the keys of a file from {@code e3fx save} take in a member. The file states both numbers, among fields
 * that are only skipped here. A released format never changes, and {@code SaveFileSizeTest} compares this reader with the
 * members' writer.
 */
record SaveFileSize(long v2Bytes, long v3Bytes) {

    private static final int DIRECTORY_TAG = 1;

    /** Reads the content that follows the magic string, in constant memory. */
    static SaveFileSize read(InputStream content) throws IOException {
        Fields in = new Fields(new DataInputStream(content));
        boolean hasV3 = in.tag() > 1;
        in.skipNumbers(2);
        skipCluster(in);
        skipV2Auth(in);
        in.skipList(() -> {
            in.skipBytes();
            in.skipNumbers(2);
        });
        in.skipNumbers(1);
        long v2Bytes = in.number();
        skipV2Tree(in);
        skipV2History(in);
        return new SaveFileSize(v2Bytes, hasV3 ? in.number() : 0);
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

    private static void skipV2Tree(Fields in) throws IOException {
        long left = skipV2Node(in);
        while (left > 0) {
            in.skipBytes();
            left += skipV2Node(in) - 1;
        }
    }

    /** Returns the number of the node's children. */
    private static long skipV2Node(Fields in) throws IOException {
        long children = 0;
        if (in.tag() == DIRECTORY_TAG) {
            children = in.number();
        } else {
            in.skipBytes();
        }
        in.skipNumbers(2);
        in.skipOptional(() -> in.skipNumbers(2));
        return children;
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

    @FunctionalInterface
    private interface Skip {
        void run() throws IOException;
    }

    private record Fields(DataInputStream in) {
        int tag() throws IOException {
            return in.readUnsignedByte();
        }

        long number() throws IOException {
            long value = 0;
            for (int shift = 0; ; shift += 7) {
                int next = tag();
                value |= (next & 0x7fL) << shift;
                if (next < 0x80) {
                    return value;
                }
            }
        }

        void skipNumbers(int count) throws IOException {
            for (int i = 0; i < count; i++) {
                var _ = number();
            }
        }

        void skipBytes() throws IOException {
            in.skipNBytes(number());
        }

        void skipOptional(Skip element) throws IOException {
            if (tag() != 0) {
                element.run();
            }
        }

        void skipList(Skip element) throws IOException {
            for (long left = number(); left > 0; left--) {
                element.run();
            }
        }
    }
}
