package io.e3fx.pem;

import static io.e3fx.pem.Der.concat;
import static io.e3fx.pem.Der.element;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.e3fx.files.Digests;
import java.math.BigInteger;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.Signature;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Collection;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import javax.security.auth.x500.X500Principal;

/**
 * Issues X.509 certificates. The JDK has no API for that, so this class encodes them according to RFC 5280, section
 * 4.1.
 *
 * @param name the issuer's distinguished name
 * @param keys the issuer's keys, from {@link #newKeys}
 */
public record CertificateIssuer(String name, KeyPair keys) {
    private static final int INTEGER = 0x02;
    private static final int BITS = 0x03;
    private static final int OCTETS = 0x04;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final int SEQUENCE = 0x30;
    private static final int KEY_ID = 0x80;
    private static final int DNS_NAME = 0x82;
    private static final int IP_ADDRESS = 0x87;
    private static final int EXTENSIONS = 0xa3;
    private static final int KEY_ID_BYTES = 20;

    private static final String VERSION_3 = "a003020102";
    private static final String ECDSA_WITH_SHA_256 = "300a06082a8648ce3d040302";
    private static final String SUBJECT_KEY_ID = "0603551d0e";
    private static final String SUBJECT_ALT_NAME = "0603551d11";
    private static final String AUTHORITY_KEY_ID = "0603551d23";
    private static final String EXTENDED_KEY_USAGE = "0603551d25";
    private static final String SERVER_AUTH = "06082b06010505070301";
    private static final String CLIENT_AUTH = "06082b06010505070302";
    private static final String IS_CA = "300f0603551d130101ff040530030101ff";
    private static final String SIGNS_CERTIFICATES = "300e0603551d0f0101ff040403020106";

    /** What a certificate may be used for. */
    public sealed interface Purpose {
        record Ca() implements Purpose {}

        record Client() implements Purpose {}

        /**
         * A certificate for both TLS server and TLS client authentication. Each host is an ASCII host name or an IP
         * address.
         */
        record Server(List<String> hosts) implements Purpose {}

        /** {@return whether the certificate names all hosts of this purpose} */
        default boolean isCoveredBy(X509Certificate certificate) throws CertificateParsingException {
            if (!(this instanceof Server(var hosts))) {
                return true;
            }
            Collection<List<?>> names = Objects.requireNonNullElse(certificate.getSubjectAlternativeNames(), List.of());
            return hosts.stream()
                    .allMatch(host -> names.stream()
                            .anyMatch(name -> name.get(1) instanceof String text
                                    && Arrays.equals(alternativeName(text), alternativeName(host))));
        }
    }

    public static KeyPair newKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec("secp256r1"));
        return generator.generateKeyPair();
    }

    /** Returns a DER certificate that is valid for the given number of years from {@code start}, which is in UTC. */
    public byte[] issue(String subject, PublicKey key, Purpose purpose, OffsetDateTime start, int years)
            throws GeneralSecurityException {
        // Include the subject and authority key identifiers, because strict verifiers, such as Python's, require them.
        byte[] extensions = sequence(
                extension(SUBJECT_KEY_ID, element(OCTETS, id(key))),
                extension(AUTHORITY_KEY_ID, sequence(element(KEY_ID, id(keys.getPublic())))),
                extensions(purpose));
        byte[] content = sequence(
                hex(VERSION_3),
                element(INTEGER, new BigInteger(127, new SecureRandom()).toByteArray()),
                hex(ECDSA_WITH_SHA_256),
                new X500Principal(name).getEncoded(),
                sequence(time(start), time(start.plusYears(years))),
                new X500Principal(subject).getEncoded(),
                key.getEncoded(),
                element(EXTENSIONS, extensions));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(content);
        return sequence(content, hex(ECDSA_WITH_SHA_256), element(BITS, concat(new byte[1], signature.sign())));
    }

    private static byte[] extensions(Purpose purpose) {
        return switch (purpose) {
            case Purpose.Ca() -> hex(IS_CA + SIGNS_CERTIFICATES);
            case Purpose.Client() -> extension(EXTENDED_KEY_USAGE, sequence(hex(CLIENT_AUTH)));
            case Purpose.Server(var hosts) -> {
                byte[][] names =
                        hosts.stream().map(CertificateIssuer::alternativeName).toArray(byte[][]::new);
                yield concat(
                        extension(EXTENDED_KEY_USAGE, sequence(hex(SERVER_AUTH + CLIENT_AUTH))),
                        extension(SUBJECT_ALT_NAME, sequence(names)));
            }
        };
    }

    private static byte[] extension(String objectId, byte[] value) {
        return sequence(hex(objectId), element(OCTETS, value));
    }

    private static byte[] id(PublicKey key) {
        return Arrays.copyOf(Digests.sha256().digest(key.getEncoded()), KEY_ID_BYTES);
    }

    private static byte[] alternativeName(String host) {
        try {
            return element(IP_ADDRESS, InetAddress.ofLiteral(host).getAddress());
        } catch (IllegalArgumentException _) {
            return element(DNS_NAME, host.getBytes(US_ASCII));
        }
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
