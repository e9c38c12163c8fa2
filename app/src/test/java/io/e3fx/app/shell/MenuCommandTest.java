package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import org.junit.jupiter.api.Test;

class MenuCommandTest {

    private static final List<MenuCommand> COMMANDS = MenuCommand.of(List.of(
            menu("_File", "Copy path", "New key", "Start"), menu("\u952e(_K)", "Start", "Key of the other API")));

    @Test
    void eachCommandIsListedOnceWithItsMenuAsPeopleReadIt() {
        assertThat(COMMANDS)
                .extracting(MenuCommand::menu, MenuCommand::title)
                .containsExactly(
                        tuple("File", "Copy path"),
                        tuple("File", "New key"),
                        tuple("File", "Start"),
                        tuple("\u952e", "Key of the other API"));
    }

    @Test
    void eachTypedWordHasToBeThereAndWhatBeginsSoComesFirst() {
        assertThat(titles("KEY")).containsExactly("Key of the other API", "New key");
        assertThat(titles("path co")).containsExactly("Copy path");
        assertThat(titles("")).hasSize(COMMANDS.size());
        assertThat(titles("key path")).isEmpty();
    }

    private static List<String> titles(String typed) {
        return MenuCommand.matching(COMMANDS, typed).stream()
                .map(MenuCommand::title)
                .toList();
    }

    /** With items that have no text, as the lines between groups. */
    private static Menu menu(String name, String... titles) {
        Menu menu = new Menu(name);
        for (String title : titles) {
            menu.getItems().addAll(new MenuItem(), new MenuItem(title));
        }
        return menu;
    }
}
