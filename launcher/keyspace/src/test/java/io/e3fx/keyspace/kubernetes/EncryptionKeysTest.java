package io.e3fx.keyspace.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EncryptionKeysTest {
    private static final Bytes CIPHERTEXT = Bytes.of("\u00e9".repeat(16));

    @ParameterizedTest
    @CsvSource({
        "aescbc:v1:key-2026-01-02T03:04:05Z, key-2026-01-02T03:04:05Z, NO_CONFIGURATION",
        "aesgcm:v1:a:bc, a:bc, NO_CONFIGURATION",
        "kms:v2:vault, vault, KMS",
        "future:v1:key, key, UNKNOWN_PROVIDER"
    })
    void namesTheKeyAndTheCause(String header, String name, Decryption.Cause cause) {
        assertThat(EncryptionKeys.NONE.open(
                        Key.of("/registry/secrets/a/b"),
                        Bytes.of("k8s:enc:" + header + ":").concat(CIPHERTEXT)))
                .isInstanceOfSatisfying(Decryption.Failed.class, failed -> {
                    assertThat(failed.header().keyName()).isEqualTo(name);
                    assertThat(failed.cause()).isEqualTo(cause);
                });
    }
}
