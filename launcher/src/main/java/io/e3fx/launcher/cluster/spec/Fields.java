package io.e3fx.launcher.cluster.spec;

import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Reads the binary encoding of a member's files. */
record Fields(DataInputStream in) {

    @FunctionalInterface
    interface Skip {
        void run() throws IOException;
    }

    @FunctionalInterface
    interface Read<T> {
        T run() throws IOException;
    }

    String text() throws IOException {
        return new String(in.readNBytes((int) number()), StandardCharsets.UTF_8);
    }

    <T> List<T> list(Read<T> element) throws IOException {
        List<T> elements = new ArrayList<>();
        skipList(() -> elements.add(element.run()));
        return elements;
    }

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
        var _ = skipCountedBytes();
    }

    /** Returns the number of bytes that it has skipped. */
    long skipCountedBytes() throws IOException {
        long length = number();
        in.skipNBytes(length);
        return length;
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
