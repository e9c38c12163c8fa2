package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.shell.workspace.MenuItems;
import io.e3fx.app.ui.Texts;
import java.util.List;
import java.util.Locale;
import java.util.ResourceBundle;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PaletteEntryTest {

    private static final List<PaletteEntry> COMMANDS = PaletteEntry.of(
            List.of(menu("_File", "Copy path", "New key", "Start"), menu("\u952e(_K)", "Key of the other API")),
            List.of(new PaletteAction("Page", "Start", () -> {})));

    @Test
    void listsEachCommandOnceWithPlainMenuName() {
        assertThat(COMMANDS)
                .extracting(PaletteEntry::group, PaletteEntry::title)
                .containsExactly(
                        tuple("File", "Copy path"),
                        tuple("File", "New key"),
                        tuple("File", "Start"),
                        tuple("\u952e", "Key of the other API"));
    }

    @Test
    void matchesAllWordsAndRanksPrefixMatchesFirst() {
        assertThat(titles("KEY")).containsExactly("Key of the other API", "New key");
        assertThat(titles("path co")).containsExactly("Copy path");
        assertThat(titles("")).hasSize(COMMANDS.size());
        assertThat(titles("key path")).isEmpty();
    }

    @Test
    void ranksExactTitleFirst() {
        List<PaletteEntry> entries =
                PaletteEntry.of(List.of(menu("File", "Import files\u2026", "Import\u2026")), List.of());

        assertThat(PaletteEntry.matching(entries, "import")).containsExactlyElementsOf(entries.reversed());
    }

    @Test
    void searchesSubmenusAndActionsWithoutMenuItem() {
        Menu edit = new Menu("Edit", null, menu("Copy as", "etcdctl"));
        List<PaletteEntry> entries =
                PaletteEntry.of(List.of(edit), List.of(new PaletteAction("Member", "etcd2: Kill", () -> {})));
        assertThat(PaletteEntry.matching(entries, "copy as etcdctl"))
                .extracting(PaletteEntry::title)
                .containsExactly("etcdctl");
        assertThat(PaletteEntry.matching(entries, "kill etcd2"))
                .extracting(PaletteEntry::title)
                .containsExactly("etcd2: Kill");
    }

    @ParameterizedTest
    @CsvSource({
        "en, move to, rename",
        "en, Copy to another cluster…, copyTo",
        "en, other api, copyTo",
        "en, import here, import",
        "en, Import files as keys, import",
        "en, HTTPie: watch, copyCommand",
        "zh-Hans, 导入到此处, import",
        "zh-Hans, etcdctl：监听, copyCommand",
        "zh-Hans, 移动到, rename",
        "zh-Hans, 复制到其他集群, copyTo",
        "zh-Hans, 复制到另一个 API, copyTo"
    })
    void findsAMergedCommandByItsFormerName(String language, String typed, String command) {
        Texts texts = new Texts(ResourceBundle.getBundle("io.e3fx.app.messages", Locale.forLanguageTag(language)));
        CommandTable table = new CommandTable();
        MenuItems items = new MenuItems(texts, table);
        Menu menu = new Menu("Menu");
        for (String name : List.of("duplicate", command)) {
            AppCommand each = new AppCommand(name, AppCommand.Place.PAGE, Needs.NO_DIALOG);
            table.on(each, () -> {});
            menu.getItems().add(items.item(each));
        }

        assertThat(PaletteEntry.matching(PaletteEntry.of(List.of(menu), List.of()), typed))
                .extracting(PaletteEntry::title)
                .containsExactly(texts.get("menu." + command));
    }

    private static List<String> titles(String typed) {
        return PaletteEntry.matching(COMMANDS, typed).stream()
                .map(PaletteEntry::title)
                .toList();
    }

    /** Builds a menu that also contains items without text, such as separators. */
    private static Menu menu(String name, String... titles) {
        Menu menu = new Menu(name);
        for (String title : titles) {
            menu.getItems().addAll(new MenuItem(), new MenuItem(title));
        }
        return menu;
    }
}
