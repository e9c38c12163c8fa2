package io.e3fx.app.cluster.members;

import java.util.List;
import java.util.Map;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;

/** Sizes the columns of the member table to their contents, and hides those that do not fit. */
final class MemberColumns {

    /** The lengths below are for this font size, and grow with the zoom. */
    private static final double BASE_FONT_SIZE = 13;

    private static final double PADDING = 26;
    private static final double HEADER_PADDING = 2;
    private static final double SHORTENED_NAME_WIDTH = 130;
    private static final int ROLE_GRAPHIC_WIDTH = 35;
    private static final Map<String, Integer> GRAPHIC_WIDTHS = Map.of("role", ROLE_GRAPHIC_WIDTH, "bytes", 52);

    /** The columns that a narrow table may omit, the most useful first. The member's details have their values too. */
    private static final List<String> OPTIONAL =
            List.of("raftIndex", "lag", "address", "bytes", "term", "etcdIndex", "version", "id");

    private MemberColumns() {}

    /** Fits the columns. The role column also has space for {@code otherRoles}, so that those move nothing. */
    static void fit(TableView<MemberRow.Cells> table, List<String> otherRoles, Font font) {
        double spare = table.getWidth() - table.snappedLeftInset() - table.snappedRightInset();
        if (spare <= 0) {
            return;
        }
        // The name and the role always stay. If even they do not fit, a long name is shortened, and then the role.
        double role = width(column(table, "role"), font);
        for (String other : otherRoles) {
            role = Math.max(role, zoomed(ROLE_GRAPHIC_WIDTH, font) + width(other, font));
        }
        double maxName = Math.max(spare - role, Math.min(spare, zoomed(SHORTENED_NAME_WIDTH, font)));
        double name = Math.min(width(column(table, "name"), font), maxName);
        boolean isChanged = resize(column(table, "name"), name);
        isChanged |= resize(column(table, "role"), Math.min(role, spare - name));
        spare -= name + role;
        for (String optional : OPTIONAL) {
            TableColumn<MemberRow.Cells, ?> column = column(table, optional);
            double width = width(column, font);
            isChanged |= resize(column, width);
            column.setVisible(width <= spare);
            spare -= column.isVisible() ? width : 0;
        }
        if (isChanged) {
            var _ = table.getColumnResizePolicy().call(new TableView.ResizeFeatures<>(table, null, 0.0));
        }
    }

    private static TableColumn<MemberRow.Cells, ?> column(TableView<MemberRow.Cells> table, String name) {
        return table.getColumns().stream()
                .filter(column -> name.equals(column.getUserData()))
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

    private static double width(TableColumn<MemberRow.Cells, ?> column, Font font) {
        double graphic = zoomed(GRAPHIC_WIDTHS.getOrDefault((String) column.getUserData(), 0), font);
        Font bold = Font.font(font.getFamily(), FontWeight.BOLD, font.getSize());
        double full = zoomed(HEADER_PADDING, font) + width(column.getText(), bold);
        for (MemberRow.Cells row : column.getTableView().getItems()) {
            full = Math.max(full, graphic + width(String.valueOf(column.getCellData(row)), font));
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
