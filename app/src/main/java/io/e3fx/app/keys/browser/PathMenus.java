package io.e3fx.app.keys.browser;

import io.e3fx.app.ui.Texts;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;

/** Arranges the paths of settings in menus that fit a small screen. */
final class PathMenus {

    static final int MAX_ITEMS = 14;

    private static final int MAX_LABEL_CHARS = 30;

    private final Function<String, MenuItem> item;
    private final String more;

    /** {@code more} labels the submenu of the items that do not fit. */
    PathMenus(Function<String, MenuItem> item, String more) {
        this.item = item;
        this.more = more;
    }

    /** Each outermost object has a submenu. Deeper objects get one only where a menu would be too long. */
    List<MenuItem> items(List<String> paths) {
        return items(paths, 0);
    }

    private List<MenuItem> items(List<String> paths, int sharedChars) {
        Map<String, List<String>> groups = new LinkedHashMap<>();
        paths.forEach(path -> groups.computeIfAbsent(object(path, sharedChars), _ -> new ArrayList<>())
                .add(path));
        List<MenuItem> items = new ArrayList<>();
        groups.forEach((object, all) -> {
            // In properties, a path can be a setting and also have others below it.
            List<String> below =
                    all.stream().filter(path -> !path.equals(object)).toList();
            if (below.size() < all.size()) {
                items.add(item.apply(object));
            }
            if (below.size() > MAX_ITEMS) {
                items.add(menu(object, items(below, object.length())));
            } else if (!below.isEmpty()) {
                items.add(menu(object, below.stream().map(item).toList()));
            }
        });
        if (items.size() <= MAX_ITEMS) {
            return items;
        }
        List<MenuItem> first = new ArrayList<>(items.subList(0, MAX_ITEMS - 1));
        first.add(menu(more, inRanges(items.subList(MAX_ITEMS - 1, items.size()))));
        return first;
    }

    /** Returns the path up to the end of its next step. A name in brackets may hold anything, so it counts as the last. */
    private static String object(String path, int sharedChars) {
        for (int at = sharedChars + 1; at < path.length() && !path.startsWith("[\"", sharedChars); at++) {
            if (path.charAt(at) == '.' || path.charAt(at) == '[') {
                return path.substring(0, at);
            }
        }
        return path;
    }

    private static List<MenuItem> inRanges(List<MenuItem> items) {
        if (items.size() <= MAX_ITEMS) {
            return items;
        }
        List<MenuItem> sorted = new ArrayList<>(items);
        sorted.sort((one, other) -> one.getText().compareToIgnoreCase(other.getText()));
        int size = Math.max(MAX_ITEMS, Math.ceilDiv(items.size(), MAX_ITEMS));
        List<MenuItem> ranges = new ArrayList<>();
        for (int from = 0; from < sorted.size(); from += size) {
            List<MenuItem> range = sorted.subList(from, Math.min(sorted.size(), from + size));
            ranges.add(menu(label(range.getFirst()) + " \u2013 " + label(range.getLast()), inRanges(range)));
        }
        return ranges;
    }

    private static String label(MenuItem item) {
        String text = item.getText();
        return Texts.truncated(
                text.substring(text.contains("[") ? text.indexOf('[') : text.lastIndexOf('.') + 1), MAX_LABEL_CHARS);
    }

    private static Menu menu(String text, List<MenuItem> items) {
        Menu menu = new Menu(text);
        menu.setMnemonicParsing(false);
        menu.getItems().setAll(items);
        return menu;
    }
}
