package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import javafx.scene.control.TextArea;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(FxExtension.class)
@Tag("extended")
class TextInputTest {

    @Test
    void fieldsGetTheLineKeysOfMacOs() {
        TextArea field = new TextArea("one\ntwo\nthree");
        field.positionCaret(5);
        TextInput.perform(TextAction.LINE_START, field, Keystrokes.pressed("Ctrl+A"));
        TextInput.perform(TextAction.LINE_END, field, Keystrokes.pressed("Shift+Ctrl+E"));
        assertThat(field.getSelectedText()).isEqualTo("two");
    }
}
