package io.e3fx.pem;

import java.math.BigInteger;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts PKCS #8 keys that use PBES2 (RFC 8018). The JDK's own PBES2 lacks triple DES, which is the default of
 * OpenSSL 3.0's {@code req}. Object identifiers are written as their DER content in hexadecimal.
 */
final class Pbes2 {
    private static final String PBES2 = "2a864886f70d01050d";
    private static final String PBKDF2 = "2a864886f70d01050c";
    private static final String HMAC_SHA1 = "2a864886f70d0207";

    private static final Map<String, String> DIGESTS = Map.ofEntries(
            Map.entry(HMAC_SHA1, "SHA1"),
            Map.entry("2a864886f70d0208", "SHA224"),
            Map.entry("2a864886f70d0209", "SHA256"),
            Map.entry("2a864886f70d020a", "SHA384"),
            Map.entry("2a864886f70d020b", "SHA512"),
            Map.entry("2a864886f70d020c", "SHA512/224"),
            Map.entry("2a864886f70d020d", "SHA512/256"));

    private record CbcCipher(String name, int keyBits) {}

    private static final Map<String, CbcCipher> CIPHERS = Map.of(
            "2a864886f70d0307", new CbcCipher("DESede", 192),
            "608648016503040102", new CbcCipher("AES", 128),
            "608648016503040116", new CbcCipher("AES", 192),
            "60864801650304012a", new CbcCipher("AES", 256));

    private Pbes2() {}

    /**
     * Returns the plain PKCS #8 key; empty if it uses another scheme.
     *
     * @throws BadPaddingException if the password is wrong
     */
    static Optional<byte[]> decrypt(byte[] der, String password) throws GeneralSecurityException {
        try {
            ByteBuffer info = sequence(ByteBuffer.wrap(der));
            ByteBuffer scheme = sequence(info);
            if (!objectId(scheme).equals(PBES2)) {
                return Optional.empty();
            }
            return Optional.of(requireDer(cipher(sequence(scheme), password).doFinal(Der.read(info, Der.OCTETS))));
        } catch (BufferUnderflowException | IllegalArgumentException | ArithmeticException e) {
            throw new GeneralSecurityException("it is malformed", e);
        }
    }

    /** One wrong password in 256 results in valid padding. */
    private static byte[] requireDer(byte[] plain) throws BadPaddingException {
        try {
            var _ = Der.read(sequence(ByteBuffer.wrap(plain)), Der.INTEGER);
            return plain;
        } catch (BufferUnderflowException | IllegalArgumentException _) {
            throw new BadPaddingException("not a key");
        }
    }

    private static Cipher cipher(ByteBuffer parameters, String password) throws GeneralSecurityException {
        ByteBuffer derivation = sequence(parameters);
        ByteBuffer encryption = sequence(parameters);
        CbcCipher kind = CIPHERS.get(objectId(encryption));
        if (kind == null || !objectId(derivation).equals(PBKDF2)) {
            throw unsupported();
        }
        Cipher cipher = Cipher.getInstance(kind.name() + "/CBC/PKCS5Padding");
        cipher.init(
                Cipher.DECRYPT_MODE,
                new SecretKeySpec(derive(sequence(derivation), password, kind.keyBits()), kind.name()),
                new IvParameterSpec(Der.read(encryption, Der.OCTETS)));
        return cipher;
    }

    private static byte[] derive(ByteBuffer parameters, String password, int keyBits) throws GeneralSecurityException {
        byte[] salt = Der.read(parameters, Der.OCTETS);
        int iterations = new BigInteger(Der.read(parameters, Der.INTEGER)).intValueExact();
        boolean hasKeyLength = parameters.hasRemaining() && parameters.get(parameters.position()) == Der.INTEGER;
        if (hasKeyLength) {
            var _ = Der.read(parameters, Der.INTEGER);
        }
        String digest = DIGESTS.get(parameters.hasRemaining() ? objectId(sequence(parameters)) : HMAC_SHA1);
        if (digest == null) {
            throw unsupported();
        }
        return SecretKeyFactory.getInstance("PBKDF2WithHmac" + digest)
                .generateSecret(new PBEKeySpec(password.toCharArray(), salt, iterations, keyBits))
                .getEncoded();
    }

    private static GeneralSecurityException unsupported() {
        return new GeneralSecurityException(
                "its encryption is not supported; convert it with 'openssl pkcs8 -topk8 -v2 aes256'");
    }

    private static ByteBuffer sequence(ByteBuffer in) {
        return ByteBuffer.wrap(Der.read(in, Der.SEQUENCE));
    }

    private static String objectId(ByteBuffer in) {
        return HexFormat.of().formatHex(Der.read(in, Der.OBJECT_ID));
    }
}
