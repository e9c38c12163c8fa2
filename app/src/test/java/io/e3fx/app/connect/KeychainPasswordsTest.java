package io.e3fx.app.connect;

import static com.github.javakeyring.KeyringStorageType.OSX_KEYCHAIN;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.os.OperatingSystem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class KeychainPasswordsTest {

    private static final Connection UPPER = connection("ETCD:2379", "Client.key");
    private static final Connection LOWER = connection("etcd:2379", "client.key");

    @ParameterizedTest
    @EnumSource
    void editOfOnlyTheCaseKeepsThePasswords(OperatingSystem os) {
        MemoryKeychain keychain = keychainOf(os, UPPER);

        edit(keychain, UPPER, LOWER);

        assertThat(keychain.passwords().fill(LOWER.form()))
                .isEqualTo(withPasswords(LOWER).form());
        assertThat(keychain.entries()).hasSize(2);
    }

    @ParameterizedTest
    @EnumSource
    void passwordThatIsRemovedDuringSuchAnEditIsDeleted(OperatingSystem os) {
        MemoryKeychain keychain = keychainOf(os, UPPER);

        edit(keychain, withPasswords(UPPER), LOWER);

        assertThat(keychain.entries().values()).containsExactly("phrase");
    }

    @ParameterizedTest
    @EnumSource
    void deletingAConnectionKeepsThePasswordsOfItsTwin(OperatingSystem os) {
        MemoryKeychain keychain = keychainOf(os, UPPER, LOWER);

        assertThat(delete(keychain, UPPER, List.of(LOWER))).isPresent();
        assertThat(keychain.passwords().fill(LOWER.form()))
                .isEqualTo(withPasswords(LOWER).form());

        assertThat(delete(keychain, LOWER, List.of())).isPresent();
        assertThat(keychain.entries()).isEmpty();
    }

    @Test
    void deniedPromptFailsTheDeletionAndOmitsOnlyThatPassword() {
        MemoryKeychain keychain = keychainOf(OperatingSystem.MAC, LOWER);
        keychain.deny(KeychainEdit.userEntry(LOWER.form()).orElseThrow());

        assertThat(keychain.passwords().fill(LOWER.form()))
                .isEqualTo(LOWER.form().withPasswords("", "phrase"));
        assertThat(delete(keychain, LOWER, List.of())).isEmpty();
    }

    @Test
    void deniedPromptIsNotAMissingEntry() {
        assertThat(SystemKeychain.isMissing(OSX_KEYCHAIN, "Failed to get credential. User canceled the operation."))
                .isFalse();
        assertThat(SystemKeychain.isMissing(OSX_KEYCHAIN, "No stored credentials match e3fx account: ann"))
                .isTrue();
    }

    private static void edit(MemoryKeychain keychain, Connection old, Connection saved) {
        KeychainEdit edit = KeychainEdit.between(List.of(old), List.of(saved)).saving(Optional.of(old), saved);
        assertThat(keychain.passwords().apply(edit, List.of(saved))).isPresent();
    }

    private static Optional<Map<String, String>> delete(
            MemoryKeychain keychain, Connection old, List<Connection> rest) {
        return keychain.passwords().apply(KeychainEdit.between(List.of(old), rest), rest);
    }

    private static MemoryKeychain keychainOf(OperatingSystem os, Connection... saved) {
        MemoryKeychain keychain = new MemoryKeychain(os);
        for (Connection connection : saved) {
            edit(keychain, connection, withPasswords(connection));
        }
        return keychain;
    }

    private static Connection withPasswords(Connection connection) {
        return connection.with(connection.form().withPasswords("secret", "phrase"));
    }

    private static Connection connection(String address, String key) {
        var form = ConnectForm.of(address, '/')
                .with(FormText.USER, "ann")
                .with(FormText.CERTIFICATE, "client.pem")
                .with(FormText.KEY, key);
        return new Connection(
                address,
                "",
                Connection.Kind.OTHER,
                Connection.Colour.NONE,
                Optional.empty(),
                Connection.Secrets.KEYCHAIN,
                form);
    }
}
