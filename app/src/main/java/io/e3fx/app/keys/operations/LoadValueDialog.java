package io.e3fx.app.keys.operations;

import io.e3fx.app.page.Page;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import java.nio.file.Path;
import java.util.List;
import javafx.scene.Node;

/** Makes a file's exact bytes the draft of the open key. It writes nothing, so Save guards the change as any other. */
public final class LoadValueDialog extends RequestDialog {

    private final Page page;
    private final TreePath key;
    private final PathField path;
    private final Runnable focusValue;
    private boolean isClosed;

    public LoadValueDialog(Page page, TreePath key, Runnable focusValue) {
        super(page.host().window(), Icon.DIRECTORY_OPEN, page.context().texts(), "loadValue");
        this.page = page;
        this.key = key;
        this.focusValue = focusValue;
        Texts texts = page.context().texts();
        path = new PathField("value-file", texts);
        path.addChooser("connect.choose", () -> path.openFile(window()));
        boolean hasDraft = page.cluster().editor().draftKeys().contains(key);
        append(
                paths(List.of(key), texts),
                field(texts.get("saveValue.path"), path),
                message(texts.get(hasDraft ? "loadValue.replacesDraft" : "loadValue.draft")));
        scope().add(() -> isClosed = true);
        widen();
    }

    @Override
    protected Node firstFocus() {
        return path.textField();
    }

    @Override
    protected void send() {
        path.path().ifPresentOrElse(this::read, () -> showError(page.text("saveValue.noPath")));
    }

    private void read(Path file) {
        ValueFile.read(file, page.context(), page.cluster().session().access(), this::use, this::showError);
    }

    private void use(Bytes bytes) {
        if (isClosed) {
            return;
        }
        if (!page.cluster().editor().replaceDraft(key, bytes)) {
            showError(page.text("loadValue.notEditable", key));
            return;
        }
        close();
        focusValue.run();
    }
}
