package io.e3fx.node.machine;

import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v3.ByteString;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;

/** Writes values in a compact binary format: numbers as LEB128, byte strings with a length prefix. */
final class Encoder {
    private final OutputStream out;

    /** Values are copied through this buffer, so a large value is never duplicated in memory. */
    private final byte[] buffer = new byte[4096];

    Encoder(OutputStream out) {
        this.out = out;
    }

    void tag(int value) throws IOException {
        out.write(value);
    }

    void flag(boolean value) throws IOException {
        out.write(value ? 1 : 0);
    }

    /** Writes an unsigned number; small values take one byte. */
    void number(long value) throws IOException {
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            out.write((int) (rest & 0x7f) | 0x80);
            rest >>>= 7;
        }
        out.write((int) rest);
    }

    /** Writes a signed number; values near zero take one byte. */
    void signed(long value) throws IOException {
        number((value << 1) ^ (value >> 63));
    }

    void bytes(Bytes value) throws IOException {
        bytes(value.length(), value::copyTo);
    }

    void bytes(ByteString value) throws IOException {
        bytes(value.length(), value::copyTo);
    }

    private void bytes(int length, Source source) throws IOException {
        number(length);
        for (int from = 0; from < length; from += buffer.length) {
            int chunkLength = Math.min(buffer.length, length - from);
            source.copyTo(from, buffer, 0, chunkLength);
            out.write(buffer, 0, chunkLength);
        }
    }

    /** A byte string that can be copied in chunks. */
    private interface Source {
        void copyTo(int from, byte[] target, int offset, int length);
    }

    void raw(byte[] value) throws IOException {
        number(value.length);
        out.write(value);
    }

    void text(String value) throws IOException {
        raw(value.getBytes(StandardCharsets.UTF_8));
    }

    /** Writes the constant's name, so that the declaration order does not matter. */
    void constant(Enum<?> value) throws IOException {
        text(value.name());
    }

    void key(KeyPath path) throws IOException {
        number(path.depth());
        for (Bytes name : path.names()) {
            bytes(name);
        }
    }

    void urls(List<MemberUrl> urls) throws IOException {
        number(urls.size());
        for (MemberUrl url : urls) {
            text(url.text());
        }
    }

    void instant(Instant value) throws IOException {
        signed(value.getEpochSecond());
        number(value.getNano());
    }

    void expiry(Expiry value) throws IOException {
        flag(!value.isNever());
        if (!value.isNever()) {
            instant(value.at());
        }
    }
}
