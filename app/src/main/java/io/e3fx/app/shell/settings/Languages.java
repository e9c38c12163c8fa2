package io.e3fx.app.shell.settings;

import io.e3fx.app.ui.Texts;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import javafx.geometry.Bounds;
import javafx.scene.text.Text;
import javafx.scene.text.TextBoundsType;

/** Selects a language that the installed fonts can display. Confined to the FX thread. */
public final class Languages {

    private Languages() {}

    /**
     * Sets the language of all text, including JavaFX's own. Number and time formats still follow the system.
     *
     * @return false if English was set instead, because there is no Chinese font
     */
    public static boolean apply(Settings.Language language, BooleanSupplier hasChineseFont) {
        Locale formats = Locale.getDefault(Locale.Category.FORMAT);
        switch (language) {
            case SYSTEM -> {}
            case ENGLISH -> Locale.setDefault(Locale.ENGLISH);
            case CHINESE -> Locale.setDefault(Locale.SIMPLIFIED_CHINESE);
        }
        // The locale is set first, because JavaFX orders its fallback fonts by the locale in which it loads them.
        boolean isReadable = !Texts.load().isChinese() || hasChineseFont.getAsBoolean();
        if (!isReadable) {
            Locale.setDefault(Locale.ENGLISH);
        }
        Locale.setDefault(Locale.Category.FORMAT, formats);
        return isReadable;
    }

    /** Tests two simplified characters, which Japanese and Korean fonts lack. */
    public static boolean hasChineseFont() {
        return hasGlyphs("键", "门");
    }

    /** Takes two characters of different size. JavaFX has no API for this, but draws each missing one as the same box. */
    static boolean hasGlyphs(String one, String other) {
        return !outline(one).equals(outline(other));
    }

    private static Bounds outline(String character) {
        Text text = new Text(character);
        text.setBoundsType(TextBoundsType.VISUAL);
        return text.getLayoutBounds();
    }
}
