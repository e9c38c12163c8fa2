package io.e3fx.app.ui;

import java.util.Objects;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.input.DataFormat;

/**
 * The text on the system clipboard. Confined to the FX thread.
 *
 * <p>On Windows, the clipboard ends every line with CRLF, whatever the source had. So CRLF is read as LF there, and text
 * that really has a CR is also copied in a private format.
 */
public final class ClipboardText {

    private static final boolean ADDS_CARRIAGE_RETURNS = Shortcuts.OS.isWindows();
    private static final DataFormat EXACT = new DataFormat("application/x-e3fx-exact-text");

    private ClipboardText() {}

    public static void copy(String text) {
        ClipboardContent content = new ClipboardContent();
        content.putString(text);
        if (ADDS_CARRIAGE_RETURNS && text.contains("\r")) {
            content.put(EXACT, text);
        }
        Clipboard.getSystemClipboard().setContent(content);
    }

    public static boolean isPresent() {
        return Clipboard.getSystemClipboard().hasString();
    }

    /** Returns the text, or an empty string if the clipboard has none. */
    public static String read() {
        Clipboard clipboard = Clipboard.getSystemClipboard();
        String text = Objects.requireNonNullElse(clipboard.getString(), "");
        if (!ADDS_CARRIAGE_RETURNS) {
            return text;
        }
        return clipboard.hasContent(EXACT) && clipboard.getContent(EXACT) instanceof String exact
                ? exact
                : text.replace("\r\n", "\n");
    }
}
