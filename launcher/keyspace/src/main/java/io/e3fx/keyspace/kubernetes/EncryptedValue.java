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

    /** Parses the value's encryption header; empty if it has none. */
    public static Optional<EncryptedValue> of(Bytes value) {
        if (!value.startsWith(MAGIC)) {
            return Optional.empty();
        }
        Matcher header = HEADER.matcher(
                value.slice(0, Math.min(value.size(), MAX_HEADER_BYTES)).text());
        return header.lookingAt()
                ? Optional.of(new EncryptedValue(header.group(1), header.group(2), header.group(3)))
                : Optional.empty();
    }

    /** The header as Kubernetes spells it. */
    public String label() {
        return "k8s:enc:" + provider + ":" + version + ":" + keyName;
    }
}
