package io.e3fx.pem;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/** Decrypts password-protected private keys in both formats that OpenSSL writes. Stateless. */
final class EncryptedKeys {

    private static final int SALT_BYTES = 8;

    private EncryptedKeys() {}

    /** Decrypts an encrypted PKCS #8 key and returns it as plain PKCS #8. */
    static byte[] pkcs8(byte[] der, String password) throws IOException, GeneralSecurityException {
        Optional<byte[]> plain = Pbes2.decrypt(der, password);
        if (plain.isPresent()) {
            return plain.get();
        }
        EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(der);
        String name = info.getAlgName();
        SecretKey key = SecretKeyFactory.getInstance(name).generateSecret(new PBEKeySpec(password.toCharArray()));
        Cipher cipher = Cipher.getInstance(name);
        cipher.init(Cipher.DECRYPT_MODE, key, info.getAlgParameters());
        return info.getKeySpec(cipher).getEncoded();
    }

    /**
     * Decrypts a key in the legacy format (RFC 1421), whose header names the cipher.
     *
     * @param info the value of the {@code DEK-Info} header, such as {@code AES-256-CBC,} followed by a 16-byte IV in
     *     hexadecimal
     */
    static byte[] legacy(byte[] encrypted, String info, String password) throws GeneralSecurityException {
        String[] parts = info.split(",", 2);
        if (parts.length < 2 || !parts[0].matches("DES-EDE3-CBC|AES-(128|192|256)-CBC")) {
            throw new GeneralSecurityException("unknown cipher " + info);
        }
        boolean isAes = parts[0].startsWith("AES");
        int keyBytes = isAes ? Integer.parseInt(parts[0].substring(4, 7)) / 8 : 24;
        byte[] iv;
        try {
            iv = HexFormat.of().parseHex(parts[1].strip());
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("unknown cipher " + info, e);
        }
        Cipher cipher = Cipher.getInstance((isAes ? "AES" : "DESede") + "/CBC/PKCS5Padding");
        byte[] key = key(password, Arrays.copyOf(iv, SALT_BYTES), keyBytes);
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, isAes ? "AES" : "DESede"), new IvParameterSpec(iv));
        return cipher.doFinal(encrypted);
    }

    /** Derives the key as OpenSSL's EVP_BytesToKey does, with MD5 and one round. */
    private static byte[] key(String password, byte[] salt, int length) throws GeneralSecurityException {
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        byte[] key = new byte[0];
        byte[] last = new byte[0];
        while (key.length < length) {
            md5.update(last);
            md5.update(password.getBytes(java.nio.charset.StandardCharsets.UTF_8));
            last = md5.digest(salt);
            int before = key.length;
            key = Arrays.copyOf(key, before + last.length);
            System.arraycopy(last, 0, key, before, last.length);
        }
        return Arrays.copyOf(key, length);
    }
}
