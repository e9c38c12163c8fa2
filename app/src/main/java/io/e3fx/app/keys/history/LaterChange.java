package io.e3fx.app.keys.history;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.members.WatchUpdate;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.diff.ChangeText;
import io.e3fx.app.ui.diff.ComparisonView;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.Event;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.time.Duration;
import java.util.Optional;
import javafx.scene.control.Hyperlink;
import javafx.scene.layout.HBox;

/** During time travel, says how the displayed key has changed since, and opens the diff. Confined to the FX thread. */
final class LaterChange extends HBox {

    /** Avoids a request for each key that the user passes, and for each write to a busy key. */
    private static final Duration DEBOUNCE = Duration.ofMillis(300);

    private record Found(ChangeSummaries.Values values, String summary) {}

    private final Page page;
    private final CommandTable commands;
    private final Latest reading;
    private final Hyperlink link = new Hyperlink();
    private Optional<KeyNode> shown = Optional.empty();
    private boolean isReading;
    private boolean isOutdated;

    LaterChange(Page page, CommandTable commands) {
        this.page = page;
        this.commands = commands;
        reading = new Latest(page.context().background());
        link.setId("revision-change");
        link.setMnemonicParsing(false);
        link.setMinWidth(0);
        setMinWidth(0);
        getChildren().add(link);
        Nodes.show(this, false);
        page.scope().add(reading::cancel);
        page.scope()
                .onChange(
                        this::follow,
                        page.cluster().editor().stateProperty(),
                        page.cluster().sourceProperty());
        page.cluster().onWatchUpdates(updates -> {
            if (updates.stream().anyMatch(this::concernsShownKey)) {
                refresh();
            }
        });
    }

    private boolean concernsShownKey(WatchUpdate update) {
        return shown.isPresent()
                && (update instanceof WatchUpdate.Reload
                        || (update instanceof WatchUpdate.Changed(Event event)
                                && event.node()
                                        .path()
                                        .key()
                                        .equals(shown.get().path().key())));
    }

    private void follow() {
        boolean isPast = page.cluster().source().isPast();
        Optional<KeyNode> node = page.cluster()
                .editor()
                .stateProperty()
                .get()
                .shown()
                .filter(key -> isPast && key.value().isPresent());
        // The row keeps its space throughout time travel, so that the tree does not move under the pointer.
        setManaged(isPast);
        if (!node.equals(shown)) {
            shown = node;
            setVisible(false);
            link.setText("");
            reading.cancel();
            isReading = false;
            refresh();
        }
    }

    private void refresh() {
        isOutdated = isReading;
        if (isReading || shown.isEmpty()) {
            return;
        }
        isReading = true;
        KeyNode past = shown.get();
        KeyAccess live = page.cluster().access();
        EncryptionKeys encryption = page.context().choices().encryption();
        reading.request(
                DEBOUNCE,
                () -> compare(past, live.getAt(past.path()), encryption),
                this::show,
                _ -> show(Optional.empty()));
    }

    private Optional<Found> compare(KeyNode past, Optional<KeyNode> current, EncryptionKeys encryption) {
        Bytes then = past.value().orElseThrow();
        return current.flatMap(KeyNode::value)
                .filter(now -> !now.equals(then))
                .map(now -> new ChangeSummaries.Values(past.path().key(), then, now).decrypted(encryption))
                .map(both ->
                        new Found(both, ChangeText.between(both, page.context().texts())));
    }

    private void show(Optional<Found> change) {
        isReading = false;
        setVisible(change.isPresent());
        change.ifPresent(found -> {
            link.setText(page.text("travel.change", found.summary()));
            link.setOnAction(_ -> openDiff(found));
        });
        if (isOutdated) {
            refresh();
        }
    }

    private void openDiff(Found found) {
        link.setVisited(false);
        ComparisonView comparison =
                new ComparisonView(page.context().background(), page.context().texts());
        comparison.show(shown.orElseThrow().path().toString(), found.values());
        comparison
                .addTo(page.form(Icon.HISTORY, "travel.change"))
                .enabledIf(commands.enabledProperty(AppCommand.RESTORE_KEYS).get())
                .focusingCancel()
                .confirm(() -> commands.run(AppCommand.RESTORE_KEYS));
    }
}
