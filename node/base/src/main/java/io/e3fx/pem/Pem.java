package io.e3fx.pem;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.FileText;
import io.e3fx.files.UserFile;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.BadPaddingException;

/** Reads and writes certificates and keys in PEM (RFC 7468). Error messages match etcd's where etcd reports the same error. */
public final class Pem {
    /** The maximum file size, far larger than any CA bundle. */
    public static final int MAX_BYTES = 16 * 1024 * 1024;

    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String KEY = "PRIVATE KEY";
    private static final List<String> KEY_ALGORITHMS = List.of("RSA", "EC", "EdDSA");
    private static final List<String> KEY_LABELS = List.of(KEY, "RSA " + KEY, "EC " + KEY, "ENCRYPTED " + KEY);
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([^\\r\\n]+?)-----");
    private static final Pattern BLOCK = Pattern.compile(BEGIN + "(.*?)-----END \\1-----", Pattern.DOTALL);
    private static final Pattern CIPHER = Pattern.compile("DEK-Info: *(\\S+)");

    private Pem() {}

    /**
     * A PEM block. {@code prefix} is the text before BEGIN on the same line; {@code cipher} is present for an encrypted
     * PKCS #1 or SEC 1 key.
     */
    private record Block(String prefix, String label, Optional<String> cipher, String base64) {}

    /** {@return whether a file has any PEM block} */
    public static boolean isPem(Path path, byte[] content) throws IOException {
        return !blocks(path, content).isEmpty();
    }

    /** {@return whether a file has a private key} */
    public static boolean hasPrivateKey(Path path, byte[] content) throws IOException {
        return blocks(path, content).stream().anyMatch(block -> block.label().endsWith(KEY));
    }

    /**
     * Reads all certificates in a file.
     *
     * @return at least one certificate, in file order
     * @throws IOException with a one-line message for the user
     */
    public static List<X509Certificate> certificates(Path path) throws IOException {
        return certificates(path, read(path));
    }

    /** Parses a file that has already been read. The path appears only in messages. */
    public static List<X509Certificate> certificates(Path path, byte[] content) throws IOException {
        List<Block> blocks = blocks(path, content);
        var certificates = new ArrayList<X509Certificate>();
        for (Block block : blocks) {
            if (block.label().equals(CERTIFICATE)) {
                certificates.add(certificate(path, block));
            }
        }
        if (!certificates.isEmpty()) {
            return certificates;
        }
        if (blocks.isEmpty()) {
            throw invalid(path, "tls: failed to find any PEM data in certificate input");
        }
        throw invalid(
                path,
                blocks.stream().anyMatch(block -> block.label().endsWith(KEY))
                        ? "tls: failed to find certificate PEM data in certificate input, but did find a"
                                + " private key; PEM inputs may have been switched"
                        : "tls: failed to find \"CERTIFICATE\" PEM block in certificate input");
    }

    /**
     * Reads the first private key in a file.
     *
     * @throws IOException with a one-line message for the user
     */
    public static PrivateKey privateKey(Path path) throws IOException {
        return privateKey(path, read(path), "", "store it unencrypted");
    }

    /** Reads the first private key in a file, and decrypts it if necessary. The password may be empty. */
    public static PrivateKey privateKey(Path path, byte[] content, String password) throws IOException {
        return privateKey(path, content, password, "a password is required");
    }

    private static PrivateKey privateKey(Path path, byte[] content, String password, String remedy) throws IOException {
        List<Block> blocks = blocks(path, content);
        Optional<Block> key = blocks.stream()
                .filter(block -> block.label().endsWith(KEY))
                .min(Comparator.comparing(block -> !KEY_LABELS.contains(block.label())));
        if (key.isPresent()) {
            Block block = key.get();
            boolean isEncrypted = block.cipher().isPresent() || block.label().startsWith("ENCRYPTED ");
            if (isEncrypted && password.isEmpty()) {
                throw new PasswordRequiredException("tls: the private key is encrypted; " + remedy + " (" + path + ")");
            }
            return key(path, block.label(), isEncrypted ? decrypted(path, block, password) : content(path, block));
        }
        if (blocks.isEmpty()) {
            throw invalid(path, "tls: failed to find any PEM data in key input");
        }
        throw invalid(
                path,
                blocks.getFirst().label().equals(CERTIFICATE)
                        ? "tls: found a certificate rather than a key in the PEM for the private key"
                        : "tls: failed to find PEM block with type ending in \"PRIVATE KEY\" in key input");
    }

    /**
     * Reads the first public key in a file, or else the key of its first certificate.
     *
     * @throws IOException with a one-line message for the user
     */
    public static PublicKey publicKey(Path path) throws IOException {
        for (Block block : blocks(path, read(path))) {
            if (block.label().equals("PUBLIC KEY")) {
                var encoded = new X509EncodedKeySpec(content(path, block));
                return decoded(factory -> factory.generatePublic(encoded))
                        .orElseThrow(() -> invalid(path, "failed to parse public key"));
            }
        }
        return certificates(path).getFirst().getPublicKey();
    }

    @FunctionalInterface
    private interface KeyDecoder<K> {
        K decode(KeyFactory factory) throws InvalidKeySpecException;
    }

    /** Decodes a key with the first algorithm that accepts it. */
    private static <K extends Key> Optional<K> decoded(KeyDecoder<K> decoder) {
        for (String algorithm : KEY_ALGORITHMS) {
            try {
                return Optional.of(decoder.decode(KeyFactory.getInstance(algorithm)));
            } catch (InvalidKeySpecException _) {
                // Try the next algorithm.
            } catch (NoSuchAlgorithmException e) {
                throw new IllegalStateException(e);
            }
        }
        return Optional.empty();
    }

    private static X509Certificate certificate(Path path, Block block) throws IOException {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(content(path, block)));
        } catch (CertificateException e) {
            throw invalid(path, "x509: malformed certificate");
        }
    }

    private static byte[] decrypted(Path path, Block block, String password) throws IOException {
        byte[] der = content(path, block);
        try {
            return block.cipher().isPresent()
                    ? EncryptedKeys.legacy(der, block.cipher().get(), password)
                    : EncryptedKeys.pkcs8(der, password);
        } catch (BadPaddingException | InvalidKeySpecException | InvalidKeyException e) {
            throw invalid(path, "tls: wrong password for the private key");
        } catch (GeneralSecurityException | IOException e) {
            throw invalid(path, "tls: cannot decrypt the private key: " + e.getMessage());
        }
    }

    private static PrivateKey key(Path path, String label, byte[] der) throws IOException {
        byte[] pkcs8;
        try {
            pkcs8 = switch (label) {
                case "RSA PRIVATE KEY" -> Der.ofRsa(der);
                case "EC PRIVATE KEY" -> Der.ofEc(der);
                default -> der;
            };
        } catch (IllegalArgumentException e) {
            throw invalid(path, "tls: failed to parse private key");
        }
        return decoded(factory -> factory.generatePrivate(new PKCS8EncodedKeySpec(pkcs8)))
                .orElseThrow(() -> invalid(path, "tls: failed to parse private key"));
    }

    /**
     * Atomically writes the private key to a PEM file that only its owner can read. An EC key includes its public key
     * (RFC 5915, section 3), without which rustls cannot load it.
     */
    public static void writeKey(Path file, KeyPair keys) throws IOException {
        write(file, KEY, encoded(keys));
    }

    /** {@return whether the private key lacks the public key that {@link #writeKey} adds} */
    public static boolean lacksPublicKey(KeyPair keys) {
        return !Arrays.equals(encoded(keys), keys.getPrivate().getEncoded());
    }

    private static byte[] encoded(KeyPair keys) {
        byte[] pkcs8 = keys.getPrivate().getEncoded();
        return keys.getPrivate() instanceof ECKey
                ? Der.withPublicKey(pkcs8, keys.getPublic().getEncoded())
                : pkcs8;
    }

    /** Atomically writes the certificate to a PEM file that only its owner can read. */
    public static void writeCertificate(Path file, byte[] der) throws IOException {
        write(file, CERTIFICATE, der);
    }

    private static void write(Path file, String label, byte[] content) throws IOException {
        String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        AtomicFile.writeSecret(file, "-----BEGIN " + label + "-----\n" + base64 + "\n-----END " + label + "-----\n");
    }

    /** Reads a file of at most {@link #MAX_BYTES}. */
    public static byte[] read(Path path) throws IOException {
        return UserFile.read(path, MAX_BYTES);
    }

    private static List<Block> blocks(Path path, byte[] bytes) throws IOException {
        // Fall back to ISO-8859-1, which accepts any bytes. The PEM blocks are ASCII, but the comments around them may
        // be in any encoding.
        String text = FileText.decode(bytes) instanceof FileText.Decoded(String decoded)
                ? decoded
                : new String(bytes, StandardCharsets.ISO_8859_1);
        var blocks = new ArrayList<Block>();
        Matcher block = BLOCK.matcher(text);
        for (int end = 0; block.find(); end = block.end()) {
            String before = text.substring(end, block.start());
            Matcher cipher = CIPHER.matcher(block.group(2));
            boolean hasCipher = cipher.find();
            blocks.add(new Block(
                    before.substring(Math.max(before.lastIndexOf('\n'), before.lastIndexOf('\r')) + 1)
                            .strip(),
                    block.group(1),
                    hasCipher ? Optional.of(cipher.group(1)) : Optional.empty(),
                    block.group(2).substring(hasCipher ? cipher.end() : 0).replaceAll("(?m)^.*:.*", "")));
        }
        Matcher begin = BEGIN.matcher(text);
        if (blocks.isEmpty() && begin.find()) {
            throw invalid(path, "tls: PEM block " + begin.group(1) + " has no END line");
        }
        // A commented-out certificate must not be trusted, so prefer blocks that have no text before BEGIN on the same
        // line. If there are no such blocks, accept any preceding text that does not start with a comment marker.
        List<Block> regular = blocks.stream()
                .filter(found -> found.prefix().matches("\\P{Graph}*"))
                .toList();
        return regular.isEmpty()
                ? blocks.stream()
                        .filter(found -> !found.prefix().matches("\\P{Graph}*(#|;|//).*"))
                        .toList()
                : regular;
    }

    private static byte[] content(Path path, Block block) throws IOException {
        try {
            return Base64.getMimeDecoder().decode(block.base64());
        } catch (IllegalArgumentException e) {
            throw invalid(path, "tls: a PEM block is not valid base64");
        }
    }

    private static IOException invalid(Path path, String reason) {
        return new IOException(reason + " (" + path + ")");
    }

    /** Whether the private key belongs to the certificate. Checks this with a test signature. */
    public static boolean isKeyPair(PrivateKey key, X509Certificate certificate) throws GeneralSecurityException {
        if (!key.getAlgorithm().equals(certificate.getPublicKey().getAlgorithm())) {
            return false;
        }
        Signature signature = Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
        byte[] anything = {1};
        signature.initSign(key);
        signature.update(anything);
        byte[] signed = signature.sign();
        signature.initVerify(certificate.getPublicKey());
        signature.update(anything);
        return signature.verify(signed);
    }
}
