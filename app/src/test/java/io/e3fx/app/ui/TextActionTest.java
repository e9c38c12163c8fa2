package io.e3fx.app.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.os.OperatingSystem;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextActionTest {

    @ParameterizedTest
    @CsvSource({
        "Ctrl+A, SELECT_ALL, LINE_START",
        "Ctrl+E, , LINE_END",
        "Shift+Ctrl+E, , LINE_END",
        "Cmd+A, , SELECT_ALL",
        "Ctrl+Z, UNDO,",
        "Cmd+Z, , UNDO",
        "Ctrl+Y, REDO,",
        "Shift+Ctrl+Z, REDO,",
        "Shift+Cmd+Z, , REDO",
        "Ctrl+BACK_SPACE, DELETE_PREVIOUS_WORD,",
        "Alt+BACK_SPACE, , DELETE_PREVIOUS_WORD",
        "Cmd+BACK_SPACE, , DELETE_TO_ROW_START",
        "Ctrl+LEFT, PREVIOUS_WORD,",
        "Alt+LEFT, , PREVIOUS_WORD",
        "Cmd+LEFT, , ROW_START",
        "Shift+KP_LEFT, LEFT, LEFT",
        "Ctrl+V, PASTE,",
        "Cmd+V, , PASTE",
        "Shift+TAB, OUTDENT, OUTDENT",
        "Ctrl+TAB, NEXT_CONTROL, NEXT_CONTROL",
        "Ctrl+D, DUPLICATE_LINES, DELETE_NEXT",
        "Cmd+D, , DUPLICATE_LINES",
        "Alt+UP, MOVE_LINES_UP, MOVE_LINES_UP",
        "Cmd+SLASH, , COMMENT_LINES",
        "Shift+Ctrl+OPEN_BRACKET, FOLD,",
        "Alt+Cmd+OPEN_BRACKET, , FOLD",
        "Ctrl+Alt+Z, ,",
        "Ctrl+ENTER, ,",
        "Cmd+ENTER, ,",
        "Ctrl+G, ,",
        "Cmd+G, ,"
    })
    void mapsKeysOfEachSystem(String keys, TextAction elsewhere, TextAction onMac) {
        for (OperatingSystem os : OperatingSystem.values()) {
            assertThat(TextAction.of(Keystrokes.pressed(keys), os))
                    .as(os.name())
                    .isEqualTo(Optional.ofNullable(os == OperatingSystem.MAC ? onMac : elsewhere));
        }
    }
}
