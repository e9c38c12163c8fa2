package io.e3fx.keyspace.kubernetes;

import io.e3fx.client.Bytes;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The header of a value that the Kubernetes API server has encrypted at rest.
 *
 * @param provider such as {@code aescbc}, {@code secretbox} or {@code kms}
 * @param version the version of the provider's format
 * @param keyName the name of the key, or of the KMS plugin, in the {@code EncryptionConfiguration}
 */
public record EncryptedValue(String provider, String version, String keyName) {

    private static final Bytes MAGIC = Bytes.of("k8s:enc:");
    private static final Pattern HEADER = Pattern.compile("k8s:enc:(\\w++):(v\\d++):([^:\\p{Cntrl}]++):");
    private static final int MAX_HEADER_BYTES = 512;

    /** A further part of a name that has colons, such as a time. Ciphertext begins like this once in 3,000 values. */
    private static final Pattern NAME_PART = Pattern.compile("[\\w.+-]{2,}+:");

    private static final int AES_BLOCK_BYTES = 16;

    /** Parses the value's encryption header; empty if it has none. */
    public static Optional<EncryptedValue> of(Bytes value) {
        if (!value.startsWith(MAGIC)) {
            return Optional.empty();
        }
        String start = value.slice(0, Math.min(value.size(), MAX_HEADER_BYTES)).text();
        Matcher header = HEADER.matcher(start);
        if (!header.lookingAt()) {
            return Optional.empty();
        }
        String provider = header.group(1);
        int end = header.end();
        Matcher part = NAME_PART.matcher(start);
        while (!provider.equals("kms")
                && part.region(end, start.length()).lookingAt()
                && !endsHeader(provider, value, start.substring(0, end))) {
            end = part.end();
        }
        return Optional.of(new EncryptedValue(provider, header.group(2), start.substring(header.start(3), end - 1)));
    }

    /** Only CBC shows where the name ends: whole blocks follow it. */
    private static boolean endsHeader(String provider, Bytes value, String header) {
        return provider.equals("aescbc") && (value.size() - Bytes.of(header).size()) % AES_BLOCK_BYTES == 0;
    }

    /** Whether the value has this header, or one that continues its name. */
    boolean begins(Bytes value) {
        return value.startsWith(Bytes.of(label() + ":"));
    }

    /** The header as Kubernetes spells it. */
    public String label() {
        return "k8s:enc:" + provider + ":" + version + ":" + keyName;
    }
}
