package io.e3fx.app.shell;

import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.shell.workspace.MenuItems;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.input.KeyCombination;

/**
 * One line of the command palette.
 *
 * @param group the menu or page that it belongs to
 * @param formerTitles the labels of the commands that were merged into it, which also find it
 * @param shortcut its shortcut for display, or empty
 * @param isChecked whether it is a toggle that is on
 */
record PaletteEntry(
        String group,
        String title,
        List<String> formerTitles,
        String shortcut,
        boolean isEnabled,
        boolean isChecked,
        Runnable run) {

    /** Matches the mnemonic marker in a menu title, as in {@code _File} or {@code 文件(_F)}. */
    private static final Pattern MNEMONIC = Pattern.compile("\\(_.\\)|_");

    static String withoutMnemonic(String title) {
        return MNEMONIC.matcher(title).replaceAll("");
    }

    static PaletteEntry of(PaletteAction action) {
        return new PaletteEntry(action.group(), action.title(), List.of(), "", true, false, action.run());
    }

    /**
     * Lists the visible menu items, followed by the actions. An action is omitted if an enabled menu item has the same
     * title.
     */
    static List<PaletteEntry> of(List<Menu> menus, List<PaletteAction> actions) {
        List<PaletteEntry> entries = new ArrayList<>();
        menus.forEach(menu -> collect(menu, withoutMnemonic(menu.getText()), entries));
        Set<String> titles = entries.stream()
                .filter(PaletteEntry::isEnabled)
                .map(PaletteEntry::title)
                .collect(Collectors.toSet());
        actions.stream()
                .filter(action -> !titles.contains(action.title()))
                .map(PaletteEntry::of)
                .forEach(entries::add);
        return entries;
    }

    private static void collect(Menu menu, String group, List<PaletteEntry> entries) {
        for (MenuItem item : menu.getItems()) {
            if (item instanceof Menu submenu) {
                collect(submenu, group + " \u203a " + submenu.getText(), entries);
            } else if (item.getText() != null && item.isVisible()) {
                KeyCombination accelerator = item.getAccelerator();
                boolean isChecked = (item instanceof CheckMenuItem check && check.isSelected())
                        || (item instanceof RadioMenuItem radio && radio.isSelected());
                entries.add(new PaletteEntry(
                        group,
                        item.getText(),
                        MenuItems.formerNames(item),
                        accelerator == null ? "" : accelerator.getDisplayText(),
                        !item.isDisable(),
                        isChecked,
                        item::fire));
            }
        }
    }

    /**
     * Returns the entries that contain every typed word. An exact title, also a former one, comes first, then titles that start with the
     * typed text, then titles that contain it.
     */
    static List<PaletteEntry> matching(List<PaletteEntry> entries, String typed) {
        String wanted = typed.strip().toLowerCase(Locale.ROOT);
        List<String> words = List.of(wanted.split("\\s+"));
        return entries.stream()
                .filter(entry -> entry.titles().anyMatch(name -> words.stream().allMatch(entry.text(name)::contains)))
                .sorted(Comparator.comparing((PaletteEntry entry) -> entry.titles()
                                .noneMatch(name -> name.replace("\u2026", "").equalsIgnoreCase(wanted)))
                        .thenComparing(entry -> !entry.text(entry.title()).startsWith(wanted))
                        .thenComparing(
                                entry -> !entry.title().toLowerCase(Locale.ROOT).contains(wanted)))
                .toList();
    }

    private Stream<String> titles() {
        return Stream.concat(Stream.of(title), formerTitles.stream());
    }

    private String text(String name) {
        return String.join(" ", name, group, shortcut).toLowerCase(Locale.ROOT);
    }
}
