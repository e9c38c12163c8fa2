package io.e3fx.app.ui;

import static javafx.scene.input.KeyCombination.ModifierValue.DOWN;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.shell.workspace.Tools;
import io.e3fx.os.OperatingSystem;
import java.lang.reflect.Field;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyCodeCombination;
import javafx.scene.input.KeyCombination;
import javafx.scene.input.KeyEvent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class ShortcutsTest {
    @ParameterizedTest
    @EnumSource(OperatingSystem.class)
    void shortcutsAreUniqueAndDoNotClashWithTextInput(OperatingSystem os) throws IllegalAccessException {
        Set<AppCommand> commands = new HashSet<>();
        for (Field field : AppCommand.class.getFields()) {
            commands.add((AppCommand) field.get(null));
        }
        for (AppCommand.Place place : AppCommand.Place.values()) {
            commands.addAll(Tools.commands(place));
        }

        List<KeyCombination> shortcuts = commands.stream()
                .flatMap(command -> command.shortcut().stream())
                .flatMap(keys -> Stream.concat(Stream.of(Shortcuts.of(keys, os)), Shortcuts.second(keys, os).stream()))
                .toList();

        assertThat(shortcuts).isNotEmpty().doesNotHaveDuplicates().noneMatch(keys -> typesCharacter(keys, os));
    }

    @ParameterizedTest
    @CsvSource({
        "LINUX, Shortcut+Alt+Z, Shortcut+Alt+Z",
        "WINDOWS, Shortcut+Alt+Z, Shift+Alt+Z",
        "WINDOWS, Alt+3, Alt+3",
        "WINDOWS, Shortcut+Shift+F, Shortcut+E",
        "MAC, Ctrl+Page Down, Shortcut+Alt+Right",
        "MAC, F3, Shortcut+G",
        "MAC, Shift+F3, Shortcut+Shift+G",
        "MAC, Shortcut+G, Ctrl+G",
        "MAC, Shortcut+Y, Shortcut+Shift+Z",
        "MAC, Alt+3, Shortcut+Alt+3",
        "MAC, Shortcut+H, Shortcut+Alt+F",
        "MAC, Alt+Left, Shortcut+Open Bracket"
    })
    void adaptsShortcutToOperatingSystem(OperatingSystem os, String keys, String expected) {
        assertThat(Shortcuts.of(keys, os)).isEqualTo(KeyCombination.valueOf(expected));
    }

    @ParameterizedTest
    @CsvSource({
        "WINDOWS, Ctrl+Alt, ż, true",
        "WINDOWS, Alt, z, false",
        "WINDOWS, Ctrl, 1, false",
        "MAC, Alt, #, true",
        "MAC, Meta+Alt, #, false",
        "LINUX, '', ż, true",
        "LINUX, Alt, 3, false",
        "LINUX, '', '', false"
    })
    void distinguishesTextFromShortcuts(OperatingSystem os, String held, String character, boolean isText) {
        KeyEvent typed = new KeyEvent(
                KeyEvent.KEY_TYPED,
                character,
                "",
                KeyCode.UNDEFINED,
                false,
                held.contains("Ctrl"),
                held.contains("Alt"),
                held.contains("Meta"));

        assertThat(Shortcuts.isText(typed, os)).isEqualTo(isText);
    }

    private static boolean typesCharacter(KeyCombination keys, OperatingSystem os) {
        return keys.getAlt() == DOWN
                && switch (os) {
                    case LINUX -> false;
                    case MAC ->
                        keys.getShortcut() != DOWN
                                && !((KeyCodeCombination) keys).getCode().isArrowKey();
                    case WINDOWS -> keys.getShortcut() == DOWN || keys.getControl() == DOWN;
                };
    }
}
