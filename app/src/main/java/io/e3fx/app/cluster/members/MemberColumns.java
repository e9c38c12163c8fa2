package io.e3fx.app.cluster.members;

import static io.e3fx.app.cluster.members.MemberColumn.NAME;
import static io.e3fx.app.cluster.members.MemberColumn.ROLE;

import java.util.Comparator;
import java.util.List;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;

/** Sizes the columns of the member table to their contents, and hides those that do not fit. */
final class MemberColumns {

    /** The lengths below are for this font size, and grow with the zoom. */
    private static final double BASE_FONT_SIZE = 13;

    private static final double PADDING = 20;
    private static final double HEADER_PADDING = 2;
    private static final double SHORTENED_NAME_WIDTH = 130;

    private MemberColumns() {}

    /** Fits the columns. The role column also has space for {@code otherRoles}, so that those move nothing. */
    static void fit(TableView<MemberRow.Cells> table, List<String> otherRoles, Font font) {
        double spare = table.getWidth() - table.snappedLeftInset() - table.snappedRightInset();
        if (spare <= 0) {
            return;
        }
        // The name and the role always stay. If even they do not fit, a long name is shortened, and then the role.
        double role = width(table, ROLE, font);
        for (String other : otherRoles) {
            role = Math.max(role, zoomed(ROLE.graphicWidth(), font) + width(other, font));
        }
        double maxName = Math.max(spare - role, Math.min(spare, zoomed(SHORTENED_NAME_WIDTH, font)));
        double name = Math.min(width(table, NAME, font), maxName);
        boolean isChanged = resize(column(table, NAME), name);
        isChanged |= resize(column(table, ROLE), Math.min(role, spare - name));
        spare -= name + role;
        List<MemberColumn> byRank = MemberColumn.optional()
                .sorted(Comparator.comparingInt(each -> each.rank))
                .toList();
        for (MemberColumn optional : byRank) {
            TableColumn<MemberRow.Cells, ?> column = column(table, optional);
            double width = width(table, optional, font);
            isChanged |= resize(column, width);
            column.setVisible(width <= spare);
            spare -= column.isVisible() ? width : 0;
        }
        if (isChanged) {
            var _ = table.getColumnResizePolicy().call(new TableView.ResizeFeatures<>(table, null, 0.0));
        }
    }

    private static TableColumn<MemberRow.Cells, ?> column(TableView<MemberRow.Cells> table, MemberColumn wanted) {
        return table.getColumns().stream()
                .filter(column -> wanted.key.equals(column.getUserData()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns whether the width has changed. */
    private static boolean resize(TableColumn<?, ?> column, double width) {
        boolean isChanged = width != column.getMinWidth() || width != column.getPrefWidth();
        column.setMinWidth(width);
        column.setPrefWidth(width);
        return isChanged;
    }

    private static double width(TableView<MemberRow.Cells> table, MemberColumn column, Font font) {
        double graphic = zoomed(column.graphicWidth(), font);
        Font bold = Font.font(font.getFamily(), FontWeight.BOLD, font.getSize());
        double full = zoomed(HEADER_PADDING, font) + width(column(table, column).getText(), bold);
        for (MemberRow.Cells row : table.getItems()) {
            full = Math.max(full, graphic + width(row.text(column), font));
        }
        return full;
    }

    private static double width(String content, Font font) {
        Text text = new Text(content);
        text.setFont(font);
        return Math.ceil(text.getLayoutBounds().getWidth()) + zoomed(PADDING, font);
    }

    private static double zoomed(double length, Font font) {
        return Math.ceil(length * font.getSize() / BASE_FONT_SIZE);
    }
}
