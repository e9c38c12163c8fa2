package io.e3fx.keyspace.kubernetes;

import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import org.bouncycastle.crypto.engines.XSalsa20Engine;
import org.bouncycastle.crypto.macs.Poly1305;
import org.bouncycastle.crypto.params.KeyParameter;
import org.bouncycastle.crypto.params.ParametersWithIV;

/** Opens NaCl's secretbox, which the JDK lacks. Only this class uses Bouncy Castle, so that it is loaded only for that. */
final class SecretBox {
    private static final int NONCE_BYTES = 24;
    private static final int TAG_BYTES = 16;
    private static final int MAC_KEY_BYTES = 32;

    private SecretBox() {}

    /** Opens a nonce, a tag and the ciphertext; empty if the tag does not match. */
    static Optional<byte[]> open(byte[] key, byte[] box) {
        int start = NONCE_BYTES + TAG_BYTES;
        if (box.length < start) {
            return Optional.empty();
        }
        XSalsa20Engine stream = new XSalsa20Engine();
        stream.init(false, new ParametersWithIV(new KeyParameter(key), box, 0, NONCE_BYTES));
        byte[] macKey = new byte[MAC_KEY_BYTES];
        stream.processBytes(macKey, 0, macKey.length, macKey, 0);
        Poly1305 mac = new Poly1305();
        mac.init(new KeyParameter(macKey));
        mac.update(box, start, box.length - start);
        byte[] tag = new byte[TAG_BYTES];
        mac.doFinal(tag, 0);
        if (!MessageDigest.isEqual(tag, Arrays.copyOfRange(box, NONCE_BYTES, start))) {
            return Optional.empty();
        }
        byte[] plain = new byte[box.length - start];
        stream.processBytes(box, start, plain.length, plain, 0);
        return Optional.of(plain);
    }
}
