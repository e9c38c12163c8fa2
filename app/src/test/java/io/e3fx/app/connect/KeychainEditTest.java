package io.e3fx.app.connect;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.connect.Connection.Secrets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class KeychainEditTest {

    private static final Connection ANN = connection("ann", "a:2379", Secrets.KEYCHAIN);

    private static Connection connection(String user, String address, Secrets secrets) {
        var form = ConnectForm.of(address, '/')
                .with(FormText.USER, user)
                .with(FormText.CERTIFICATE, "client.pem")
                .with(FormText.KEY, "client.key");
        return new Connection(
                "prod", "", Connection.Kind.OTHER, Connection.Colour.NONE, Optional.empty(), secrets, form);
    }

    private static KeychainEdit edit(Connection edited) {
        return KeychainEdit.between(List.of(ANN), List.of(edited)).saving(Optional.of(ANN), edited);
    }

    @Test
    void sameAddressBehindAnotherSshHostHasItsOwnEntry() {
        assertThat(KeychainEdit.userEntry(throughSsh("prod"))).contains("ann at localhost:2379 (ssh prod)");
        assertThat(KeychainEdit.userEntry(throughSsh("staging"))).contains("ann at localhost:2379 (ssh staging)");
    }

    private static ConnectForm throughSsh(String host) {
        return ANN.form().with(FormText.ADDRESSES, "localhost:2379").with(FormText.SSH, host);
    }

    @Test
    void deletingOrUntickingDeletesBothEntries() {
        KeychainEdit both = new KeychainEdit(Map.of(), Set.of("ann at a:2379", "key client.key"), Map.of());
        Connection unticked = connection("ann", "a:2379", Secrets.ASKED);

        assertThat(KeychainEdit.between(List.of(ANN), List.of())).isEqualTo(both);
        assertThat(edit(unticked.with(unticked.form().withPasswords("typed", "typed"))))
                .isEqualTo(both);
    }

    @Test
    void keepsEntriesThatAnotherConnectionUses() {
        Connection bob = connection("bob", "a:2379", Secrets.KEYCHAIN);

        assertThat(KeychainEdit.between(List.of(ANN, bob), List.of(bob)).deleted())
                .containsExactly("ann at a:2379");
        assertThat(KeychainEdit.between(List.of(ANN), List.of())
                        .sparing(List.of(ANN))
                        .isEmpty())
                .isTrue();
        assertThat(edit(ANN.named("renamed")).isEmpty()).isTrue();
    }

    @Test
    void passwordFollowsAnAddedAddressButNotAnotherClusterUserOrADuplicate() {
        Connection moved = connection("ann", "a:2379,b:2379", Secrets.KEYCHAIN);

        assertThat(edit(moved).moved()).isEqualTo(Map.of("ann at a:2379", "ann at a:2379,b:2379"));
        assertThat(edit(connection("ann", "b:2379", Secrets.KEYCHAIN)).moved()).isEmpty();
        assertThat(edit(connection("ann", "http://a:2379", Secrets.KEYCHAIN)).moved())
                .isEmpty();
        assertThat(edit(connection("bob", "a:2379", Secrets.KEYCHAIN)))
                .isEqualTo(new KeychainEdit(Map.of(), Set.of("ann at a:2379"), Map.of()));
        assertThat(KeychainEdit.between(List.of(ANN, ANN), List.of(ANN, moved))
                        .saving(Optional.of(ANN), moved)
                        .moved())
                .isEmpty();
    }

    @Test
    void undoKeepsThePasswordOfANewerConnection() {
        Map<String, String> deleted = Map.of("ann at a:2379", "old", "key other.key", "phrase");

        assertThat(KeychainEdit.restoring(deleted, List.of(ANN)).stored()).containsOnlyKeys("key other.key");
    }

    @Test
    void storesOnlyTypedPasswords() {
        KeychainEdit edit = edit(ANN.with(ANN.form().withPasswords("hunter2", "")));

        assertThat(edit.stored()).isEqualTo(Map.of("ann at a:2379", "hunter2"));
        assertThat(edit.toString()).doesNotContain("hunter2");
    }
}
