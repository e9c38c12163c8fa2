package io.e3fx.app.connect;

import io.e3fx.client.Credentials;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a change of the saved connections means for the keychain. Connections with the same user and addresses, or with
 * the same private key, share an entry. Immutable.
 *
 * @param stored the passwords to store, by entry
 * @param deleted the entries that no saved connection uses any more, or whose password the user has removed
 * @param moved the new name of each deleted entry whose password is still needed
 */
public record KeychainEdit(Map<String, String> stored, Set<String> deleted, Map<String, String> moved) {

    public static final KeychainEdit NONE = new KeychainEdit(Map.of(), Set.of(), Map.of());

    /** Stores the accepted password of a tab that uses the keychain, if a saved connection has that entry. */
    public static KeychainEdit replacing(Connection tab, Credentials accepted, List<Connection> saved) {
        ConnectForm signedIn = tab.form().withLogin(accepted.user(), "");
        return userEntry(tab.form().hasUserOf(signedIn) ? tab.form() : signedIn)
                .filter(_ -> tab.secrets() == Connection.Secrets.KEYCHAIN)
                .filter(entry -> entries(saved).anyMatch(entry::equals))
                .map(entry -> new KeychainEdit(Map.of(entry, accepted.password()), Set.of(), Map.of()))
                .orElse(NONE);
    }

    /** Stores passwords again that were deleted, except in entries that other connections have used since. */
    public static KeychainEdit restoring(Map<String, String> passwords, List<Connection> others) {
        Map<String, String> unused = new HashMap<>(passwords);
        entries(others).forEach(unused::remove);
        return new KeychainEdit(Map.copyOf(unused), Set.of(), Map.of());
    }

    /** Deletes the entries that only the connections in {@code before} use. */
    public static KeychainEdit between(List<Connection> before, List<Connection> after) {
        Set<String> former = entries(before).collect(Collectors.toSet());
        return new KeychainEdit(Map.of(), former, Map.of()).sparing(after);
    }

    /**
     * Also stores the passwords that were typed for a connection. A password that was not typed again follows an edit
     * of the key's path, and an edit that {@linkplain ConnectForm#mayReusePasswordOf may reuse} it.
     *
     * @param old the connection before the edit, with the user's password if the dialog showed it
     */
    public KeychainEdit saving(Optional<Connection> old, Connection saved) {
        Map<String, String> typed = new HashMap<>();
        Map<String, String> renamed = new HashMap<>();
        Set<String> unwanted = new HashSet<>(deleted);
        if (saved.secrets() == Connection.Secrets.KEYCHAIN) {
            ConnectForm form = saved.form();
            Optional<ConnectForm> oldForm = old.filter(was -> was.secrets() == Connection.Secrets.KEYCHAIN)
                    .map(Connection::form);
            userEntry(form).ifPresent(entry -> {
                typed.put(entry, form.password());
                Optional<ConnectForm> owner = oldForm.filter(form::mayReusePasswordOf);
                boolean isRemoved = form.lacksPassword()
                        && owner.isPresent()
                        && !owner.get().lacksPassword();
                if (isRemoved) {
                    unwanted.add(entry);
                } else {
                    owner.flatMap(KeychainEdit::userEntry).ifPresent(from -> renamed.put(from, entry));
                }
            });
            keyEntry(form).ifPresent(entry -> {
                typed.put(entry, form.passwords().key());
                oldForm.flatMap(KeychainEdit::keyEntry).ifPresent(from -> renamed.put(from, entry));
            });
        }
        typed.values().removeIf(String::isEmpty);
        renamed.keySet().retainAll(deleted);
        return new KeychainEdit(Map.copyOf(typed), Set.copyOf(unwanted), Map.copyOf(renamed));
    }

    /** Drops the deletion of entries that these connections use, for an edit that is applied late. */
    public KeychainEdit sparing(List<Connection> saved) {
        Set<String> used = entries(saved).collect(Collectors.toSet());
        return new KeychainEdit(
                stored,
                deleted.stream().filter(entry -> !used.contains(entry)).collect(Collectors.toUnmodifiableSet()),
                moved);
    }

    public boolean isEmpty() {
        return stored.isEmpty() && deleted.isEmpty();
    }

    /** False for an entry that is in use as it is spelled, because only the user's own removal deletes that. */
    static boolean isUsedOnlyInAnotherCase(String entry, List<Connection> saved) {
        return entries(saved).noneMatch(entry::equals) && entries(saved).anyMatch(entry::equalsIgnoreCase);
    }

    private static Stream<String> entries(List<Connection> connections) {
        return connections.stream()
                .filter(connection -> connection.secrets() == Connection.Secrets.KEYCHAIN)
                .map(Connection::form)
                .flatMap(form -> Stream.concat(userEntry(form).stream(), keyEntry(form).stream()));
    }

    static Optional<String> userEntry(ConnectForm form) {
        return form.user().isBlank()
                ? Optional.empty()
                : Optional.of(form.user() + " at " + form.withTunnel(form.addresses()));
    }

    static Optional<String> keyEntry(ConnectForm form) {
        String certificate = form.text(FormText.CERTIFICATE);
        if (certificate.isBlank()) {
            return Optional.empty();
        }
        String key = form.text(FormText.KEY);
        return Optional.of("key " + (key.isBlank() ? certificate : key));
    }

    /** Omits the passwords. */
    @Override
    public String toString() {
        return "KeychainEdit[stored=" + stored.keySet() + ", deleted=" + deleted + ", moved=" + moved + "]";
    }
}
