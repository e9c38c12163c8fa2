package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.shell.workspace.Tools;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Texts;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.input.KeyCombination;
import org.junit.jupiter.api.Test;

/** Compares the table of menu commands in docs/shortcuts.md with the commands. */
class DocumentedShortcutsTest {
    /** The order in which the page writes modifiers. */
    private static final List<String> MODIFIERS = List.of("Ctrl", "Cmd", "Shift", "Alt", "Option");

    private final Texts texts = Texts.load();

    @Test
    void listsEveryShortcutForEverySystem() throws IOException, IllegalAccessException {
        Set<AppCommand> commands = new HashSet<>();
        for (Field field : AppCommand.class.getFields()) {
            if (field.get(null) instanceof AppCommand command) {
                commands.add(command);
            }
        }
        Stream.of(AppCommand.Place.values()).map(Tools::commands).forEach(commands::addAll);

        assertThat(Files.readAllLines(Path.of("../docs/shortcuts.md")))
                .filteredOn(line -> line.startsWith("| **"))
                .containsExactlyInAnyOrderElementsOf(commands.stream()
                        .flatMap(command -> command.shortcut().map(keys -> row(command, keys)).stream())
                        .toList());
    }

    /** The page has the keys of Linux, and those of another system only if its introduction does not imply them. */
    private String row(AppCommand command, String keys) {
        String linux = keysOn(OperatingSystem.LINUX, keys);
        String windows = keysOn(OperatingSystem.WINDOWS, keys);
        String mac = keysOn(OperatingSystem.MAC, keys);
        StringJoiner exceptions = new StringJoiner("; ", " ", " ").setEmptyValue(" ");
        if (!windows.equals(linux)) {
            exceptions.add("Windows: " + windows);
        }
        if (!mac.equals(linux.replace("Ctrl", "Cmd"))) {
            exceptions.add("macOS: " + mac);
        }
        return "| **%s** | %s |%s|".formatted(texts.get(command.textKey()), linux, exceptions);
    }

    private static String keysOn(OperatingSystem os, String keys) {
        return Stream.concat(Stream.of(Shortcuts.of(keys, os)), Shortcuts.second(keys, os).stream())
                .map(combination -> format(combination, os))
                .collect(Collectors.joining(", "));
    }

    private static String format(KeyCombination keys, OperatingSystem os) {
        boolean isMac = os == OperatingSystem.MAC;
        return Stream.of(keys.getName().split("\\+"))
                .map(key -> switch (key) {
                    case "Shortcut" -> isMac ? "Cmd" : "Ctrl";
                    case "Alt" -> isMac ? "Option" : "Alt";
                    case "Slash" -> "/";
                    case "Open Bracket" -> "[";
                    case "Close Bracket" -> "]";
                    default -> key;
                })
                .sorted(Comparator.comparingInt(
                        key -> MODIFIERS.contains(key) ? MODIFIERS.indexOf(key) : MODIFIERS.size()))
                .collect(Collectors.joining("+"));
    }
}
