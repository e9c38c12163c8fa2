package io.e3fx.app.cluster.members;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;

/** Sizes the columns of the member table to their contents, and hides those that do not fit. */
final class MemberColumns {

    private static final double PADDING = 25;
    private static final double HEADER_PADDING = 7;
    private static final double SHORTENED_WIDTH = 130;
    private static final Map<String, Integer> GRAPHIC_WIDTHS = Map.of("role", 35, "bytes", 52);

    /** The columns that a narrow table may omit, the most useful first. The member's details have their values too. */
    private static final List<String> OPTIONAL = List.of("lag", "address", "bytes", "term", "etcdIndex");

    private MemberColumns() {}

    static void fit(TableView<MemberRow.Cells> table) {
        Font font = table.lookup(".table-cell") instanceof Labeled cell ? cell.getFont() : Font.getDefault();
        double spare = table.getWidth() - table.snappedLeftInset() - table.snappedRightInset();
        for (TableColumn<MemberRow.Cells, ?> column : table.getColumns()) {
            spare -= rank(column) < 0 ? width(column, font) : 0;
        }
        boolean isCramped = spare < 0;
        boolean isChanged = false;
        for (TableColumn<MemberRow.Cells, ?> column : table.getColumns().stream()
                .sorted(Comparator.comparingInt(MemberColumns::rank))
                .toList()) {
            double full = width(column, font);
            if (rank(column) >= 0) {
                column.setVisible(full <= spare);
                spare -= column.isVisible() ? full : 0;
            }
            double min = isCramped ? Math.min(full, SHORTENED_WIDTH) : full;
            if (min != column.getMinWidth() || full != column.getPrefWidth()) {
                column.setMinWidth(min);
                column.setPrefWidth(full);
                isChanged = true;
            }
        }
        if (isChanged && table.getWidth() > 0) {
            var _ = table.getColumnResizePolicy().call(new TableView.ResizeFeatures<>(table, null, 0.0));
        }
    }

    /** Negative for a column that is always shown. */
    private static int rank(TableColumn<?, ?> column) {
        return OPTIONAL.indexOf((String) column.getUserData());
    }

    private static double width(TableColumn<MemberRow.Cells, ?> column, Font font) {
        int graphic = GRAPHIC_WIDTHS.getOrDefault((String) column.getUserData(), 0);
        double full =
                HEADER_PADDING + width(column.getText(), Font.font(font.getFamily(), FontWeight.BOLD, font.getSize()));
        for (MemberRow.Cells row : column.getTableView().getItems()) {
            full = Math.max(full, graphic + width(String.valueOf(column.getCellData(row)), font));
        }
        return full;
    }

    private static double width(String content, Font font) {
        Text text = new Text(content);
        text.setFont(font);
        return Math.ceil(text.getLayoutBounds().getWidth()) + PADDING;
    }
}
