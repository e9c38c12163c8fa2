package io.e3fx.app.keys.browser;

import java.util.function.IntSupplier;
import java.util.function.Predicate;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.text.Text;
import javafx.util.Duration;
import org.jspecify.annotations.Nullable;

/** A name that, if it does not fit, loses the beginning that it shares with its siblings before it loses its end. */
public final class SiblingName extends Label {

    /** Cutting off fewer characters would gain nothing. */
    private static final int MIN_SHARED = 4;

    private static final double MAX_TOOLTIP_WIDTH = 640;

    private final Text measure = new Text();
    private String name = "";
    private String remark = "";
    private IntSupplier sharedPrefix = () -> 0;

    public SiblingName(String styleClass) {
        getStyleClass().add(styleClass);
        setMnemonicParsing(false);
        setOnMouseEntered(_ -> setTooltip(tooltip()));
    }

    /** Shows a name. {@code shared} counts its first characters that a sibling has too, and is called only if needed. */
    public void show(String whole, IntSupplier shared) {
        sharedPrefix = shared;
        if (!whole.equals(name)) {
            name = whole;
            setText(whole);
            setTooltip(null);
        }
    }

    /** Sets what the tooltip says below the name; empty for nothing. */
    void setRemark(String text) {
        remark = text;
    }

    private @Nullable Tooltip tooltip() {
        if (remark.isEmpty()) {
            return isTextTruncated() || isShortened() ? new Tooltip(name) : null;
        }
        Tooltip tooltip = new Tooltip(name + "\n\n" + remark);
        tooltip.setWrapText(true);
        tooltip.setMaxWidth(MAX_TOOLTIP_WIDTH);
        tooltip.setShowDuration(Duration.INDEFINITE);
        return tooltip;
    }

    String name() {
        return name;
    }

    private boolean isShortened() {
        return !name.isEmpty() && !name.equals(getText());
    }

    /** The width of the whole name, whatever is shown, so that shortening it does not change the layout. */
    @Override
    protected double computePrefWidth(double height) {
        return super.computePrefWidth(height)
                + (isShortened() ? Math.ceil(width(name)) - Math.ceil(width(getText())) : 0);
    }

    @Override
    protected void layoutChildren() {
        if (!name.isEmpty()) {
            double beside = getGraphic() == null ? 0 : getGraphic().prefWidth(-1) + getGraphicTextGap();
            double available = getWidth() - snappedLeftInset() - snappedRightInset() - beside;
            boolean fits = width(name) <= available + 1;
            setText(
                    fits
                            ? name
                            : shortened(
                                    name,
                                    Math.min(sharedPrefix.getAsInt(), name.length()),
                                    text -> width(text) <= available));
        }
        super.layoutChildren();
    }

    /** Drops as few shared words from the beginning as are needed to fit, or else all that is shared but a little. */
    static String shortened(String name, int shared, Predicate<String> fits) {
        int lastWord = 0;
        for (int cut = MIN_SHARED; cut <= shared && cut < name.length(); cut++) {
            if (!Character.isLetterOrDigit(name.charAt(cut - 1)) && !Character.isSurrogate(name.charAt(cut - 1))) {
                lastWord = cut;
                if (fits.test("\u2026" + name.substring(cut))) {
                    return "\u2026" + name.substring(cut);
                }
            }
        }
        boolean showsDifference =
                fits.test(name.substring(lastWord, Math.min(name.length(), shared + MIN_SHARED)) + "\u2026\u2026");
        int cut = showsDifference || shared < 2 * MIN_SHARED ? lastWord : name.offsetByCodePoints(shared, -2);
        return cut == 0 ? name : "\u2026" + name.substring(cut);
    }

    private double width(String text) {
        measure.setFont(getFont());
        measure.setText(text);
        return measure.getLayoutBounds().getWidth();
    }
}
