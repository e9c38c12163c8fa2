package io.e3fx.app.connect;

import atlantafx.base.controls.CustomTextField;
import io.e3fx.app.paste.PastedScript;
import io.e3fx.app.ui.ClipboardText;
import java.util.function.Consumer;

/** A field for client URLs or a host. A pasted command goes to a callback instead, with its line breaks intact. */
public final class AddressField extends CustomTextField {

    private final Consumer<String> onCommand;

    public AddressField(Consumer<String> onCommand) {
        this.onCommand = onCommand;
    }

    /** Whether a command only writes keys, and so gives nothing to connect to. */
    public static boolean hasOnlyPuts(String command) {
        return PastedConnection.hasOnlyPuts(command);
    }

    @Override
    public void paste() {
        String text = ClipboardText.read();
        if (PastedScript.isCommand(text)) {
            onCommand.accept(text);
        } else {
            super.paste();
        }
    }
}
