package io.e3fx.app.connect;

import atlantafx.base.controls.CustomTextField;
import java.util.Objects;
import java.util.function.Consumer;
import javafx.scene.input.Clipboard;

/** A field for client URLs. It passes a pasted etcdctl command on, with the line breaks that a text field drops. */
public final class AddressField extends CustomTextField {

    private final Consumer<String> onCommand;

    public AddressField(Consumer<String> onCommand) {
        this.onCommand = onCommand;
    }

    static String clipboard() {
        return Objects.requireNonNullElse(Clipboard.getSystemClipboard().getString(), "");
    }

    @Override
    public void paste() {
        String text = clipboard();
        if (EtcdctlOptions.areIn(text)) {
            onCommand.accept(text);
        } else {
            super.paste();
        }
    }
}
