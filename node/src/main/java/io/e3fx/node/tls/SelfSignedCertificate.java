package io.e3fx.node.tls;

import static io.e3fx.pem.Der.concat;
import static io.e3fx.pem.Der.element;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.e3fx.files.AtomicFile;
import io.e3fx.files.Folders;
import io.e3fx.pem.Pem;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import javax.security.auth.x500.X500Principal;

/**
 * The certificate of {@code --auto-tls} or {@code --peer-auto-tls}. The JDK has no API to issue one, so it is encoded here, as RFC
 * 5280, section 4.1, defines it.
 *
 * @param folder holds {@code cert.pem} and {@code key.pem}
 * @param hosts {@code localhost} and IP addresses, for the subject alternative names
 * @param years how long a new certificate is valid
 */
public record SelfSignedCertificate(Path folder, List<String> hosts, int years) {
    private static final int INTEGER = 0x02;
    private static final int BITS = 0x03;
    private static final int OCTETS = 0x04;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;
    private static final int EXTENSIONS = 0xa3;

    private static final String VERSION_3 = "a003020102";
    private static final String ECDSA_WITH_SHA_256 = "300a06082a8648ce3d040302";
    private static final String SUBJECT_ALT_NAME = "0603551d11";

    public SelfSignedCertificate {
        hosts = List.copyOf(hosts);
    }

    public Path certificate() {
        return folder.resolve("cert.pem");
    }

    public Path key() {
        return folder.resolve("key.pem");
    }

    /**
     * Creates the files unless they are readable and the certificate is unexpired.
     *
     * @throws IOException with a one-line message for the user
     */
    public void createIfNeeded(Instant now) throws IOException {
        if (isUsable(now)) {
            return;
        }
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            KeyPair keys = generator.generateKeyPair();
            Folders.createPrivate(folder);
            // Delete the certificate first and write it last, so that a crash never leaves a certificate with the wrong
            // key.
            Files.deleteIfExists(certificate());
            write(key(), "PRIVATE KEY", keys.getPrivate().getEncoded());
            write(certificate(), "CERTIFICATE", issue(keys, now.atOffset(ZoneOffset.UTC)));
        } catch (GeneralSecurityException | IOException e) {
            throw new IOException("cannot create a self-signed certificate in " + folder + ": " + e, e);
        }
    }

    private boolean isUsable(Instant now) {
        try {
            var _ = Pem.privateKey(key());
            return Pem.certificates(certificate())
                    .getFirst()
                    .getNotAfter()
                    .toInstant()
                    .isAfter(now);
        } catch (IOException _) {
            return false;
        }
    }

    private static void write(Path file, String label, byte[] content) throws IOException {
        String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(content);
        AtomicFile.writeSecret(file, "-----BEGIN " + label + "-----\n" + base64 + "\n-----END " + label + "-----\n");
    }

    private byte[] issue(KeyPair keys, OffsetDateTime now) throws GeneralSecurityException {
        byte[] name = new X500Principal("O=e3fx").getEncoded();
        byte[] names = sequence(
                hosts.stream().map(SelfSignedCertificate::alternativeName).toArray(byte[][]::new));
        byte[] content = sequence(
                hex(VERSION_3),
                element(INTEGER, new BigInteger(127, new SecureRandom()).toByteArray()),
                hex(ECDSA_WITH_SHA_256),
                name,
                sequence(time(now), time(now.plusYears(years))),
                name,
                keys.getPublic().getEncoded(),
                element(EXTENSIONS, sequence(sequence(hex(SUBJECT_ALT_NAME), element(OCTETS, names)))));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(content);
        return sequence(content, hex(ECDSA_WITH_SHA_256), element(BITS, concat(new byte[1], signature.sign())));
    }

    private static byte[] alternativeName(String host) {
        return host.equals("localhost")
                ? element(DNS_NAME, host.getBytes(US_ASCII))
                : element(IP_ADDRESS, InetAddress.ofLiteral(host).getAddress());
    }

    private static byte[] time(OffsetDateTime time) {
        String text =
                DateTimeFormatter.ofPattern("uuuuMMddHHmmss'Z'", Locale.ROOT).format(time);
        return time.getYear() < 2050
                ? element(UTC_TIME, text.substring(2).getBytes(US_ASCII))
                : element(GENERALIZED_TIME, text.getBytes(US_ASCII));
    }

    private static byte[] sequence(byte[]... elements) {
        return element(SEQUENCE, concat(elements));
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
