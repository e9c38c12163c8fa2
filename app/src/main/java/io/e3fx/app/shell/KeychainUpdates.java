package io.e3fx.app.shell;

import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.KeychainEdit;
import io.e3fx.app.connect.KeychainPasswords;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.WindowHost;
import io.e3fx.client.Credentials;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Applies edits to the keychain in the background. They run one at a time, because an unlock prompt can delay one for
 * long. Confined to the FX thread.
 */
final class KeychainUpdates {

    private record Update(
            String name,
            List<Connection> savedThen,
            Supplier<KeychainEdit> edit,
            Consumer<Map<String, String>> deleted) {}

    private final KeychainPasswords passwords;
    private final Supplier<List<Connection>> saved;
    private final WindowHost host;
    private final PageContext context;
    private final Queue<Update> pending = new ArrayDeque<>();

    KeychainUpdates(
            KeychainPasswords passwords, Supplier<List<Connection>> saved, WindowHost host, PageContext context) {
        this.passwords = passwords;
        this.saved = saved;
        this.host = host;
        this.context = context;
    }

    /**
     * Queues an edit, and warns if it fails.
     *
     * @param name the connection's name
     * @param edit called once the earlier edits have ended
     * @param deleted receives the passwords that were deleted, by entry
     */
    void submit(String name, Supplier<KeychainEdit> edit, Consumer<Map<String, String>> deleted) {
        submit(new Update(name, saved.get(), edit, deleted));
    }

    private void submit(Update update) {
        pending.add(update);
        if (pending.size() == 1) {
            start(pending.element());
        }
    }

    private void start(Update update) {
        List<Connection> savedNow = List.copyOf(saved.get());
        List<Connection> savedSince = savedNow.stream()
                .filter(each -> !update.savedThen().contains(each))
                .toList();
        KeychainEdit edit = update.edit().get().sparing(savedSince);
        context.background()
                .change(
                        () -> passwords.apply(edit, savedNow),
                        deleted -> finish(edit, deleted),
                        _ -> finish(edit, Optional.empty()));
    }

    private void finish(KeychainEdit edit, Optional<Map<String, String>> deleted) {
        Update update = pending.remove();
        deleted.ifPresent(update.deleted());
        if (!pending.isEmpty()) {
            start(pending.element());
        }
        if (deleted.isEmpty() && !edit.stored().isEmpty()) {
            host.warn(context.texts().get("connection.noKeychain"));
        }
        if (deleted.isEmpty() && !edit.deleted().isEmpty()) {
            host.warn(
                    context.texts().get("connection.notForgotten", update.name()),
                    context.texts().get("connection.retry"),
                    () -> submit(update));
        }
    }

    /** Stores a password that the tab's cluster has accepted, if the tab gets that user's password from the keychain. */
    void updatePassword(Connection ofTab, Credentials accepted) {
        submit(ofTab.name(), () -> KeychainEdit.replacing(ofTab, accepted, saved.get()), _ -> {});
    }
}
