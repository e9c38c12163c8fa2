package io.e3fx.app.cluster.members;

import java.util.Map;
import java.util.Set;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableColumn;
import javafx.scene.control.TableView;
import javafx.scene.text.Font;
import javafx.scene.text.FontWeight;
import javafx.scene.text.Text;

/** Sizes the columns of the member table to their contents. */
final class MemberColumns {

    private static final double PADDING = 25;
    private static final double HEADER_PADDING = 7;
    private static final double SHORTENED_WIDTH = 90;

    /** In a narrower table, the role and the size are shortened too, so that the numbers stay whole. */
    private static final double MIN_FULL_WIDTH = 980;

    private static final Map<String, Integer> GRAPHIC_WIDTHS = Map.of("role", 35, "bytes", 52);
    private static final Set<String> SHORTENED = Set.of("name", "version", "id", "clientUrls");

    private MemberColumns() {}

    static void fit(TableView<MemberRow> table) {
        Font font = table.lookup(".table-cell") instanceof Labeled cell ? cell.getFont() : Font.getDefault();
        boolean isChanged = false;
        for (TableColumn<MemberRow, ?> column : table.getColumns()) {
            String name = (String) column.getUserData();
            int graphic = GRAPHIC_WIDTHS.getOrDefault(name, 0);
            double full = HEADER_PADDING
                    + width(column.getText(), Font.font(font.getFamily(), FontWeight.BOLD, font.getSize()));
            double shortened = Math.max(full, SHORTENED_WIDTH + graphic);
            for (MemberRow row : table.getItems()) {
                full = Math.max(full, graphic + width(String.valueOf(column.getCellData(row)), font));
            }
            boolean mayShorten = SHORTENED.contains(name) || (graphic > 0 && table.getWidth() < MIN_FULL_WIDTH);
            double min = mayShorten ? Math.min(full, shortened) : full;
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

    private static double width(String content, Font font) {
        Text text = new Text(content);
        text.setFont(font);
        return Math.ceil(text.getLayoutBounds().getWidth()) + PADDING;
    }
}
