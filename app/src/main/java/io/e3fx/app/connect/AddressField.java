package io.e3fx.app.connect;

import atlantafx.base.controls.CustomTextField;
import io.e3fx.app.paste.PastedScript;
import io.e3fx.app.ui.ClipboardText;
import java.util.function.Consumer;
import javafx.scene.control.IndexRange;

/** A field for client URLs or a host. A pasted command goes to a callback instead, with its line breaks intact. */
public final class AddressField extends CustomTextField {

    private final Consumer<String> onCommand;
    private final boolean isList;

    private AddressField(Consumer<String> onCommand, boolean isList) {
        this.onCommand = onCommand;
        this.isList = isList;
    }

    /** Creates a field that shows a pasted list as it has {@linkplain PastedAddresses understood} it. */
    public static AddressField ofClientUrls(Consumer<String> onCommand) {
        return new AddressField(onCommand, true);
    }

    static AddressField ofSshHost(Consumer<String> onCommand) {
        return new AddressField(onCommand, false);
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
        } else if (isList && !text.isEmpty()) {
            pasteAddresses(text);
        } else {
            super.paste();
        }
    }

    /** Reads the text together with what precedes it, because it may continue that address or begin the next one. */
    private void pasteAddresses(String text) {
        IndexRange selection = getSelection();
        replaceText(0, selection.getEnd(), PastedAddresses.read(getText(0, selection.getStart()) + text));
    }
}
