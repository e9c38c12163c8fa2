package io.e3fx.app.cluster.leases;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Key;
import io.e3fx.client.lease.Lease;
import io.e3fx.text.Durations;
import java.time.Duration;
import java.util.function.Function;
import java.util.stream.Collectors;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TableCell;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;

/** The table of leases, with each remaining TTL as a bar and a countdown. */
final class LeaseTable extends TableView<Lease> {

    private static final int MAX_PREVIEWED_KEYS = 5;

    /** Wide enough for the longest header. A column whose initial width is smaller does not shrink at all. */
    private static final double MIN_COLUMN_WIDTH = 135;

    private final LeasesViewModel model;
    private final Texts texts;
    private final TableColumn<Lease, Remaining> left;

    LeaseTable(LeasesViewModel model, Texts texts) {
        this.model = model;
        this.texts = texts;
        setId("leases-table");
        setAccessibleText(texts.get("leases.title"));
        getStyleClass().add(Styles.DENSE);
        setColumnResizePolicy(CONSTRAINED_RESIZE_POLICY_FLEX_LAST_COLUMN);

        left = column("left", 200);
        left.setCellValueFactory(row -> {
            Lease lease = row.getValue();
            return Bindings.createObjectBinding(() -> remaining(lease), model.nowProperty(), model.keptAliveProperty());
        });
        left.setCellFactory(_ -> new RemainingCell());
        getColumns().add(textColumn("id", 170, Lease::name));
        getColumns().add(left);
        getColumns().add(textColumn("granted", 120, lease -> Durations.text(lease.granted())));
        getColumns().add(textColumn("keys", 70, lease -> Texts.number(lease.keyCount())));
        getColumns().add(textColumn("attached", 220, LeaseTable::preview));
    }

    void hideTimeLeft() {
        getColumns().remove(left);
    }

    private TableColumn<Lease, String> textColumn(String name, double width, Function<Lease, String> text) {
        TableColumn<Lease, String> column = column(name, width);
        column.setCellValueFactory(row -> new ReadOnlyStringWrapper(text.apply(row.getValue())));
        return column;
    }

    private <T> TableColumn<Lease, T> column(String name, double width) {
        TableColumn<Lease, T> column = new TableColumn<>(texts.get("leases.column." + name));
        column.setPrefWidth(width);
        column.setMinWidth(Math.min(width, MIN_COLUMN_WIDTH));
        column.setSortable(false);
        column.setReorderable(false);
        return column;
    }

    private static String preview(Lease lease) {
        String more = lease.keyCount() > MAX_PREVIEWED_KEYS ? ", \u2026" : "";
        return lease.keys().stream()
                .limit(MAX_PREVIEWED_KEYS)
                .map(Key::toString)
                .collect(Collectors.joining(", ", "", more));
    }

    private Remaining remaining(Lease lease) {
        if (model.keptAliveProperty().get().contains(lease.id())) {
            return new Remaining(texts.get("leases.kept"), 1);
        }
        Duration left = Duration.between(model.nowProperty().get(), lease.expiration());
        double share = (double) left.toSeconds() / Math.max(1, lease.granted().toSeconds());
        return new Remaining(Durations.text(left), Math.clamp(share, 0, 1));
    }

    private record Remaining(String text, double share) {}

    private static final class RemainingCell extends TableCell<Lease, Remaining> {

        private final ProgressBar bar = new ProgressBar(0);

        RemainingCell() {
            getStyleClass().add("lease-left");
        }

        @Override
        protected void updateItem(Remaining remaining, boolean isEmpty) {
            super.updateItem(remaining, isEmpty);
            if (isEmpty || remaining == null) {
                setText(null);
                setGraphic(null);
            } else {
                setText(remaining.text());
                bar.setProgress(remaining.share());
                setGraphic(bar);
            }
        }
    }
}
