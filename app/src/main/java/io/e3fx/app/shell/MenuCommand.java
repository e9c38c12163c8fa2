package io.e3fx.app.shell;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.input.KeyCombination;

/**
 * What can be chosen in the menu bar, as one line of a list.
 *
 * @param menu the name of the menu that it is in
 * @param title its text
 * @param keys its shortcut as it is shown, or nothing
 * @param item is fired when this is run
 */
record MenuCommand(String menu, String title, String keys, MenuItem item) {

    /** The letter that opens a menu: {@code _File}, or {@code 文件(_F)}. */
    private static final Pattern MNEMONIC = Pattern.compile("\\(_.\\)|_");

    /** All that the menus have, each once, in the order of the menus. */
    static List<MenuCommand> of(List<Menu> menus) {
        List<MenuCommand> commands = new ArrayList<>();
        for (Menu menu : menus) {
            String name = MNEMONIC.matcher(menu.getText()).replaceAll("");
            for (MenuItem item : menu.getItems()) {
                String title = item.getText();
                if (title != null
                        && item.isVisible()
                        && commands.stream().noneMatch(c -> c.title().equals(title))) {
                    commands.add(new MenuCommand(name, title, keys(item), item));
                }
            }
        }
        return commands;
    }

    /** Those that have each typed word in their title or menu; first those whose title begins with what was typed. */
    static List<MenuCommand> matching(List<MenuCommand> commands, String typed) {
        String wanted = typed.strip().toLowerCase(Locale.ROOT);
        List<String> words = List.of(wanted.split("\\s+"));
        return commands.stream()
                .filter(command -> words.stream().allMatch(command.text()::contains))
                .sorted(Comparator.comparing(command -> !command.text().startsWith(wanted)))
                .toList();
    }

    private String text() {
        return Stream.of(title, menu, keys)
                .map(part -> part.toLowerCase(Locale.ROOT))
                .reduce((before, part) -> before + " " + part)
                .orElseThrow();
    }

    private static String keys(MenuItem item) {
        KeyCombination accelerator = item.getAccelerator();
        return accelerator == null ? "" : accelerator.getDisplayText();
    }
}
