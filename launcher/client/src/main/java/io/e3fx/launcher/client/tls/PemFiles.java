package io.e3fx.launcher.client.tls;

import io.e3fx.launcher.client.FileText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.BadPaddingException;

/** Reads certificates and private keys as OpenSSL and etcd's documentation make them (RFC 7468). */
final class PemFiles {

    /** A block of RFC 7468; the older form names a cipher in front of the text. */
    private record Block(String label, Optional<String> cipher, String base64) {
        byte[] der(Path file) throws IOException {
            try {
                return Base64.getMimeDecoder().decode(base64);
            } catch (IllegalArgumentException e) {
                throw new IOException(file + ": invalid PEM: " + e.getMessage(), e);
            }
        }
    }

    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----", Pattern.DOTALL);

    /** The last line of the headers that a key of an older form has when it is encrypted. */
    private static final Pattern CIPHER = Pattern.compile("DEK-Info: *([^\\s]+)");

    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "EdDSA");

    private static final int SEQUENCE = 0x30;
    private static final int OCTET_STRING = 0x04;
    private static final int EC_PARAMETERS = 0xa0;
    private static final byte[] VERSION_0 = {0x02, 0x01, 0x00};

    /** AlgorithmIdentifier of rsaEncryption with its NULL parameters. */
    private static final byte[] RSA = {
        0x30, 0x0d, 0x06, 0x09, 0x2a, (byte) 0x86, 0x48, (byte) 0x86, (byte) 0xf7, 0x0d, 0x01, 0x01, 0x01, 0x05, 0x00
    };

    /** The object identifier id-ecPublicKey. */
    private static final byte[] EC_PUBLIC_KEY = {0x06, 0x07, 0x2a, (byte) 0x86, 0x48, (byte) 0xce, 0x3d, 0x02, 0x01};

    private PemFiles() {}

    /** All certificates of a file, at least one. */
    static List<X509Certificate> certificates(Path file) throws IOException {
        List<X509Certificate> certificates = new ArrayList<>();
        try {
            CertificateFactory factory = CertificateFactory.getInstance("X.509");
            for (Block block : blocks(file)) {
                if (block.label().equals("CERTIFICATE")) {
                    certificates.add(
                            (X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.der(file))));
                }
            }
        } catch (GeneralSecurityException e) {
            throw new IOException(file + ": invalid certificate: " + e.getMessage(), e);
        }
        if (certificates.isEmpty()) {
            throw new IOException(file + ": no PEM certificate found");
        }
        return certificates;
    }

    /** Whether it is PEM at all. */
    static boolean isPem(Path file) throws IOException {
        return !blocks(file).isEmpty();
    }

    /** Whether there is a private key in it. */
    static boolean hasPrivateKey(Path file) throws IOException {
        return blocks(file).stream().anyMatch(block -> block.label().endsWith("PRIVATE KEY"));
    }

    /**
     * The first private key of a file: PKCS #8, or the older forms for RSA and elliptic curves.
     *
     * @param password opens it if it is encrypted
     */
    static PrivateKey privateKey(Path file, String password) throws IOException {
        for (Block block : blocks(file)) {
            switch (block.label()) {
                case "PRIVATE KEY" -> {
                    return key(file, block.der(file));
                }
                case "RSA PRIVATE KEY" -> {
                    return key(file, pkcs8(RSA, opened(file, block, password)));
                }
                case "EC PRIVATE KEY" -> {
                    byte[] der = opened(file, block, password);
                    return key(file, pkcs8(ecAlgorithm(file, der), der));
                }
                case "ENCRYPTED PRIVATE KEY" -> {
                    return key(file, opened(file, block, password));
                }
                default -> {}
            }
        }
        throw new IOException(file + ": no PEM private key found");
    }

    private static byte[] opened(Path file, Block block, String password) throws IOException {
        byte[] der = block.der(file);
        boolean isPkcs8 = block.label().equals("ENCRYPTED PRIVATE KEY");
        if (!isPkcs8 && block.cipher().isEmpty()) {
            return der;
        }
        if (password.isEmpty()) {
            throw new IOException(file + ": the key is encrypted and requires a password");
        }
        try {
            return isPkcs8
                    ? EncryptedKeys.pkcs8(der, password)
                    : EncryptedKeys.older(der, block.cipher().get(), password);
        } catch (BadPaddingException | InvalidKeySpecException | InvalidKeyException e) {
            throw new IOException(file + ": wrong password for the key", e);
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException(file + ": cannot decrypt the key: " + e.getMessage(), e);
        }
    }

    private static List<Block> blocks(Path file) throws IOException {
        String text;
        try {
            byte[] bytes = Files.readAllBytes(file);
            // The blocks are ASCII, and the comments around them may be in any encoding.
            text = FileText.decode(bytes) instanceof FileText.Decoded(String decoded)
                    ? decoded
                    : new String(bytes, StandardCharsets.ISO_8859_1);
        } catch (NoSuchFileException e) {
            throw new IOException(file + ": no such file", e);
        } catch (AccessDeniedException e) {
            throw new IOException(file + ": permission denied", e);
        } catch (IOException e) {
            throw new IOException(file + ": cannot read the file: " + e.getMessage(), e);
        }
        List<Block> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(text);
        while (matcher.find()) {
            String content = matcher.group(2);
            Matcher cipher = CIPHER.matcher(content);
            boolean isNamed = cipher.find();
            blocks.add(new Block(
                    matcher.group(1),
                    isNamed ? Optional.of(cipher.group(1)) : Optional.empty(),
                    (isNamed ? content.substring(cipher.end()) : content).strip()));
        }
        return blocks;
    }

    private static PrivateKey key(Path file, byte[] pkcs8) throws IOException {
        GeneralSecurityException last = new GeneralSecurityException("no algorithm");
        for (String algorithm : KEY_ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(pkcs8));
            } catch (GeneralSecurityException e) {
                last = e;
            }
        }
        throw new IOException(file + ": unsupported private key type", last);
    }

    /** Wraps a key of an older form as PKCS #8 (RFC 5208): version, algorithm, the key's own bytes. */
    private static byte[] pkcs8(byte[] algorithm, byte[] key) {
        return der(SEQUENCE, join(VERSION_0, algorithm, der(OCTET_STRING, key)));
    }

    /** The curve stands in the key itself (RFC 5915), behind the version and the private number. */
    private static byte[] ecAlgorithm(Path file, byte[] key) throws IOException {
        try {
            int position = contentStart(key, 0);
            while (position < key.length) {
                int start = contentStart(key, position);
                int end = start + length(key, position);
                if ((key[position] & 0xff) == EC_PARAMETERS) {
                    byte[] curve = Arrays.copyOfRange(key, start, end);
                    return der(SEQUENCE, join(EC_PUBLIC_KEY, curve));
                }
                position = end;
            }
        } catch (IndexOutOfBoundsException e) {
            throw new IOException(file + ": the key is truncated", e);
        }
        throw new IOException(file + ": the key does not specify its curve");
    }

    private static int contentStart(byte[] der, int position) {
        int first = der[position + 1] & 0xff;
        return position + 2 + (first < 0x80 ? 0 : first - 0x80);
    }

    private static int length(byte[] der, int position) {
        int first = der[position + 1] & 0xff;
        if (first < 0x80) {
            return first;
        }
        int length = 0;
        for (int i = 0; i < first - 0x80; i++) {
            length = (length << 8) | (der[position + 2 + i] & 0xff);
        }
        return length;
    }

    private static byte[] der(int tag, byte[] content) {
        byte[] length = content.length < 0x80
                ? new byte[] {(byte) content.length}
                : new byte[] {(byte) 0x82, (byte) (content.length >> 8), (byte) content.length};
        return join(new byte[] {(byte) tag}, length, content);
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            joined.writeBytes(part);
        }
        return joined.toByteArray();
    }
}
