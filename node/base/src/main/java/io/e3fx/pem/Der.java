package io.e3fx.pem;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;

/** DER encoding, and conversion of PKCS #1 and SEC 1 keys to PKCS #8, the only form that Java reads. */
final class Der {
    static final int INTEGER = 0x02;
    private static final int BITS = 0x03;
    static final int OCTETS = 0x04;
    static final int OBJECT_ID = 0x06;
    static final int SEQUENCE = 0x30;
    private static final int CURVE = 0xa0;
    private static final int PUBLIC_KEY = 0xa1;

    private static final byte[] VERSION_0 = {INTEGER, 1, 0};

    /** The RSA algorithm identifier: OID 1.2.840.113549.1.1.1, followed by NULL parameters. */
    private static final byte[] RSA = {
        OBJECT_ID, 9, 0x2a, (byte) 0x86, 0x48, (byte) 0x86, (byte) 0xf7, 0x0d, 1, 1, 1, 5, 0
    };

    /** The EC public key algorithm: OID 1.2.840.10045.2.1, which takes the curve as its parameter. */
    private static final byte[] EC = {OBJECT_ID, 7, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 2, 1};

    private Der() {}

    /** Converts a PKCS #1 RSA key to PKCS #8. */
    static byte[] ofRsa(byte[] pkcs1) {
        return pkcs8(RSA, pkcs1);
    }

    /**
     * Converts a SEC 1 EC key to PKCS #8.
     *
     * @throws IllegalArgumentException if the key is malformed or does not specify its curve
     */
    static byte[] ofEc(byte[] sec1) {
        try {
            ByteBuffer key = ByteBuffer.wrap(read(ByteBuffer.wrap(sec1), SEQUENCE));
            read(key, INTEGER);
            read(key, OCTETS);
            return pkcs8(concat(EC, read(key, CURVE)), sec1);
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("truncated DER element", e);
        }
    }

    /**
     * Adds the public key to a PKCS #8 EC key that holds only the private value, as the JDK's keys do. Returns any other
     * EC key unchanged.
     */
    static byte[] withPublicKey(byte[] pkcs8, byte[] subjectPublicKeyInfo) {
        ByteBuffer info = ByteBuffer.wrap(read(ByteBuffer.wrap(pkcs8), SEQUENCE));
        read(info, INTEGER);
        byte[] algorithm = read(info, SEQUENCE);
        byte[] sec1 = read(ByteBuffer.wrap(read(info, OCTETS)), SEQUENCE);
        ByteBuffer fields = ByteBuffer.wrap(sec1);
        read(fields, INTEGER);
        read(fields, OCTETS);
        if (fields.hasRemaining()) {
            return pkcs8;
        }
        ByteBuffer publicInfo = ByteBuffer.wrap(read(ByteBuffer.wrap(subjectPublicKeyInfo), SEQUENCE));
        read(publicInfo, SEQUENCE);
        byte[] point = element(PUBLIC_KEY, element(BITS, read(publicInfo, BITS)));
        return pkcs8(algorithm, element(SEQUENCE, concat(sec1, point)));
    }

    private static byte[] pkcs8(byte[] algorithm, byte[] key) {
        return element(SEQUENCE, concat(VERSION_0, element(SEQUENCE, algorithm), element(OCTETS, key)));
    }

    /** Encodes a DER element. */
    static byte[] element(int tag, byte[] content) {
        var head = new ByteArrayOutputStream();
        head.write(tag);
        if (content.length < 0x80) {
            head.write(content.length);
        } else {
            byte[] length = BigInteger.valueOf(content.length).toByteArray();
            int zeros = length[0] == 0 ? 1 : 0;
            head.write(0x80 | (length.length - zeros));
            head.write(length, zeros, length.length - zeros);
        }
        return concat(head.toByteArray(), content);
    }

    static byte[] concat(byte[]... parts) {
        var all = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            all.writeBytes(part);
        }
        return all.toByteArray();
    }

    /** Returns the content of the next element. */
    static byte[] read(ByteBuffer in, int tag) {
        int found = in.get() & 0xff;
        int first = in.get() & 0xff;
        if (found != tag || first > 0x83) {
            throw new IllegalArgumentException("unexpected DER element");
        }
        int length = first < 0x80 ? first : 0;
        for (int i = 0x80; i < first; i++) {
            length = length << 8 | (in.get() & 0xff);
        }
        byte[] content = new byte[length];
        in.get(content);
        return content;
    }
}
