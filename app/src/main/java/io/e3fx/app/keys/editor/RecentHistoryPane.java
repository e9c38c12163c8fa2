package io.e3fx.app.keys.editor;

import atlantafx.base.theme.Styles;
import io.e3fx.app.format.ByteKind;
import io.e3fx.app.format.JsonEscapes;
import io.e3fx.app.session.WriteTimes;
import io.e3fx.app.session.history.PastRevisions;
import io.e3fx.app.session.history.RecentVersions;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.app.ui.value.ValueContext;
import io.e3fx.client.Bytes;
import io.e3fx.client.Retries;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

/** The newest versions of the selected key. Reads only while it is on screen. Confined to the FX thread. */
public final class RecentHistoryPane extends VBox implements AutoCloseable {

    /**
     * The delay between selecting a key and reading its history. It avoids one request per key while the user moves
     * through the tree with the arrow keys.
     */
    private static final Duration SELECTION_DEBOUNCE = Duration.ofMillis(400);

    /**
     * The delay between a write to the key and reloading its history. It avoids one request per write for a frequently
     * updated key.
     */
    private static final Duration WRITE_DEBOUNCE = Duration.ofSeconds(2);

    private static final int MAX_PREVIEW_CHARS = 60;
    private static final double ROW_PADDING = 12;

    private final PastRevisions revisions;
    private final WriteTimes times;
    private final Latest reading;
    private final Texts texts;
    private final ValueChoices choices;
    private final LongConsumer open;
    private final ChangeSummaries<KeyEntry> summaries;
    private final VBox rows = new VBox();
    private final Label note = Nodes.hiddenWhenEmpty(Nodes.paragraph("", "remark"));
    private final ObservableValue<Boolean> isOnScreen = Nodes.onScreen(this);
    private final Subscription following;
    private Optional<RecentVersions> shown = Optional.empty();
    private boolean showsNewestTime;

    /**
     * Creates an empty pane.
     *
     * @param open opens the history at the version of a revision
     * @param showAll the button that opens the whole history of the selected key
     */
    public RecentHistoryPane(
            PastRevisions revisions, WriteTimes times, ValueContext context, LongConsumer open, Node showAll) {
        Background background = context.background();
        texts = context.texts();
        choices = context.choices();
        this.open = open;
        this.times = times;
        var source = new ChangeSummaries.Source<>(
                this::comparableVersions,
                version -> List.of(version.key(), version.modRevision(), choices.encryption()),
                this::valuesOf,
                this::drawRows);
        summaries = new ChangeSummaries<>(source, Duration.ZERO, background, texts);
        this.revisions = revisions;
        this.reading = new Latest(background);

        getStyleClass().add("recent-history");
        rows.setId("recent-versions");
        showAll.setId("full-history");
        getChildren()
                .addAll(
                        Nodes.label(texts.get("details.history"), "section-title", "later-section"),
                        rows,
                        note,
                        showAll);
        following = isOnScreen
                .subscribe((_, _) -> read(SELECTION_DEBOUNCE))
                .and(choices.encryptionProperty().subscribe((_, _) -> drawRows()));
    }

    void show(KeyEntry node) {
        boolean isSameKey = shown.filter(now -> now.versions().getFirst().key().equals(node.key()))
                .isPresent();
        RecentVersions next = shown.map(now -> now.withCurrent(node)).orElseGet(() -> RecentVersions.of(node));
        if (!shown.equals(Optional.of(next))) {
            show(next);
            read(isSameKey ? WRITE_DEBOUNCE : SELECTION_DEBOUNCE);
        }
    }

    /** Call this after watch updates, because a save shows its version before the watch has reported it. */
    public void updateTimes() {
        if (!showsNewestTime && hasNewestTime()) {
            drawRows();
        }
    }

    private boolean hasNewestTime() {
        return shown.flatMap(recent -> times.text(recent.versions().getFirst().modRevision()))
                .isPresent();
    }

    void recover() {
        shown.filter(known -> known.end() == RecentVersions.End.FAILED).ifPresent(known -> {
            show(new RecentVersions(known.versions(), RecentVersions.End.PENDING));
            read(SELECTION_DEBOUNCE);
        });
    }

    @Override
    public void close() {
        following.unsubscribe();
        summaries.close();
        reading.cancel();
    }

    private void read(Duration delay) {
        reading.cancel();
        shown.filter(known -> known.end() == RecentVersions.End.PENDING && isOnScreen.getValue())
                .ifPresent(known -> reading.run(delay, () -> known.complete(revisions), this::show));
    }

    private void show(RecentVersions recent) {
        shown = Optional.of(recent);
        drawRows();
        note.setText(
                switch (recent.end()) {
                    case CREATED, LIMIT, PENDING -> "";
                    case COMPACTED -> texts.get("details.history.compacted");
                    case FAILED -> texts.get("details.history.failed");
                });
    }

    private List<KeyEntry> versions() {
        return shown.map(RecentVersions::versions).orElse(List.of());
    }

    /** Reuses the buttons, so that a write to the key does not replace one during a click. */
    private void drawRows() {
        showsNewestTime = hasNewestTime();
        List<KeyEntry> versions = versions();
        int count = Math.min(versions.size(), RecentVersions.MAX_LISTED);
        rows.getChildren()
                .remove(
                        Math.min(count, rows.getChildren().size()),
                        rows.getChildren().size());
        for (int i = 0; i < count; i++) {
            if (i == rows.getChildren().size()) {
                rows.getChildren().add(new Row());
            }
            ((Row) rows.getChildren().get(i)).show(versions.get(i), i + 1 < versions.size());
        }
    }

    private final class Row extends Button {
        private final Label name = Nodes.paragraph("", "property-name");
        private final Label change = Nodes.label("", "value-preview");

        Row() {
            getStyleClass().addAll("recent-version", Styles.FLAT);
            change.setWrapText(true);
            change.maxWidthProperty().bind(rows.widthProperty().subtract(ROW_PADDING));
            setGraphic(new VBox(name, change));
            setMaxWidth(Double.MAX_VALUE);
            setMinWidth(0);
        }

        void show(KeyEntry version, boolean hasPrevious) {
            String title = texts.get("details.history.version", version.version(), version.modRevision());
            name.setText(times.text(version.modRevision())
                    .map(time -> texts.get("history.seen", title, time))
                    .orElse(title));
            change.setText(
                    hasPrevious
                            ? summaries.of(version).orElse("")
                            : preview(version.value().orElse(Bytes.EMPTY)));
            setAccessibleText(name.getText() + ": " + change.getText());
            setOnAction(_ -> open.accept(version.modRevision()));
        }

        @Override
        protected double computePrefHeight(double width) {
            return snappedTopInset() + getGraphic().prefHeight(change.getMaxWidth()) + snappedBottomInset();
        }
    }

    /** The versions whose predecessor has been read. */
    private List<KeyEntry> comparableVersions() {
        return versions().subList(0, Math.max(0, versions().size() - 1));
    }

    private Retries.Call<Optional<ChangeSummaries.Values>> valuesOf(KeyEntry version) {
        KeyEntry previous = versions().get(versions().indexOf(version) + 1);
        EncryptionKeys encryption = choices.encryption();
        return () -> ChangeSummaries.Values.of(version.key(), previous.value(), version.value())
                .map(both -> both.decrypted(encryption));
    }

    private String preview(Bytes value) {
        Optional<String> summary = ByteKind.summary(value);
        if (summary.isPresent() || value.size() == 0 || !value.isText()) {
            return summary.map(kind -> kind + ", ").orElse("") + texts.get("details.bytes", Texts.number(value.size()));
        }
        String text = JsonEscapes.readable(value.text());
        return Texts.truncated(text, MAX_PREVIEW_CHARS).replaceAll("\\s+", " ");
    }
}
