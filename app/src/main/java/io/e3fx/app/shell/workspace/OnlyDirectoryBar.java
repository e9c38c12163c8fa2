package io.e3fx.app.shell.workspace;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.util.List;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.OverrunStyle;
import javafx.scene.layout.HBox;

/** Runs {@link AppCommand#SHOW_ONLY}. While the tree shows only one directory, names it and offers the way back. */
final class OnlyDirectoryBar extends HBox {

    private final ClusterViewModel cluster;
    private final KeyTreeViewModel keys;
    private final CommandTable commands;
    private final SearchTool search;
    private final BooleanProperty isChecked = new SimpleBooleanProperty();
    private final BooleanProperty isEnabled = new SimpleBooleanProperty();

    OnlyDirectoryBar(
            ClusterViewModel cluster, CommandTable commands, SearchTool search, Texts texts, Subscriptions scope) {
        this.cluster = cluster;
        this.keys = cluster.keys();
        this.commands = commands;
        this.search = search;
        getStyleClass().add("only-directory");
        Label name = Nodes.truncating(new Label());
        name.setGraphic(Icon.FILTER.view());
        name.setTextOverrun(OverrunStyle.CENTER_ELLIPSIS);
        Button showAll = Nodes.button(texts.get("tree.only.all"), this::showAll, Styles.SMALL);
        showAll.setId("show-all");
        getChildren().addAll(name, Nodes.spacer(), Nodes.unshrinkable(showAll));
        scope.watch(keys.viewTopProperty(), directory -> {
            Nodes.show(this, !directory.equals(keys.top()));
            name.setText(texts.get("tree.only", directory.toString()));
        });
        scope.onChange(
                this::update,
                keys.viewTopProperty(),
                keys.selectedProperty(),
                keys.shownProperty(),
                keys.treeProperty());
        commands.toggle(AppCommand.SHOW_ONLY, isChecked, this::toggle)
                .offer(() -> isVisible()
                        ? List.of(new PaletteAction(name.getText(), showAll.getText(), this::showAll))
                        : List.of())
                .enableWhen(AppCommand.SHOW_ONLY, isEnabled);
    }

    private void update() {
        TreePath directory = cluster.selectedDirectory();
        isChecked.set(isVisible() && directory.equals(keys.viewTopProperty().get()));
        isEnabled.set(directory.isAtOrBelow(keys.top()) && !directory.equals(keys.top()));
    }

    private void toggle() {
        if (isChecked.get()) {
            showAll();
        } else {
            TreePath directory = cluster.selectedDirectory();
            search.leave();
            keys.showOnly(directory);
        }
    }

    private void showAll() {
        keys.showOnly(keys.top());
        commands.run(AppCommand.FOCUS_TREE);
    }
}
