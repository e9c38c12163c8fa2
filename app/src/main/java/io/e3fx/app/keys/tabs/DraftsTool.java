package io.e3fx.app.keys.tabs;

import io.e3fx.app.keys.editor.DraftsView;
import io.e3fx.app.keys.editor.EditorViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.icons.Icon;
import java.util.function.Function;
import javafx.beans.property.StringProperty;

/** The Drafts pane, which lists the unsaved edits of both open and closed tabs. Confined to the FX thread. */
public final class DraftsTool implements Tool {

    private final Page page;
    private final EditorViewModel editor;
    private final KeyTabsViewModel tabs;

    public static <M> Feature<M> feature(Function<M, KeyTabsViewModel> tabs) {
        return Feature.live((page, of) -> new DraftsTool(page, tabs.apply(of)));
    }

    private DraftsTool(Page page, KeyTabsViewModel tabs) {
        this.page = page;
        this.editor = page.cluster().editor();
        this.tabs = tabs;
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {
        page.scope().add(() -> {
            int count = editor.draftKeys().size();
            if (count > 0) {
                page.host().toast(page.text("drafts.onClosing", count));
            }
        });
        DraftsView view = new DraftsView(
                editor,
                path -> {
                    tabs.open(path);
                    commands.run(AppCommand.FOCUS_EDITOR);
                },
                page.context().texts());
        StringProperty title = panes.add("drafts", page.text("drafts.title"), Icon.EDIT, view);
        page.scope().add(view::close);
        page.scope()
                .add(editor.draftKeysProperty()
                        .subscribe(keys -> title.set(
                                keys.isEmpty()
                                        ? page.text("drafts.title")
                                        : page.text("drafts.title.count", keys.size()))));
    }
}
