package io.e3fx.app.keys.importexport;

import io.e3fx.app.keys.importexport.Question.Answer;
import io.e3fx.app.ui.Controls;
import io.e3fx.client.tree.TreePath;
import io.e3fx.keyspace.formats.PastedNames;
import java.util.List;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.scene.Node;

/**
 * Fills in the destination of a pasted text's relative names, until the user changes it. Asks if the names may be full
 * or relative. Confined to the FX thread.
 */
final class PasteDestination {

    private enum Meaning {
        FULL,
        RELATIVE
    }

    private final Controls ui;
    private final Question<Meaning> question;
    private StringProperty field = new SimpleStringProperty();
    private Runnable changed = () -> {};
    private TreePath directory = TreePath.ROOT;
    private boolean isDecided;
    private boolean isUpdating;

    PasteDestination(Controls ui) {
        this.ui = ui;
        question = new Question<>(ui, "names", meaning -> {
            isDecided = true;
            fillIn(meaning);
            changed.run();
        });
    }

    Node question() {
        return question.node();
    }

    void attach(StringProperty destination, Runnable onAnswer) {
        field = destination;
        changed = onAnswer;
        field.subscribe((_, _) -> {
            if (!isUpdating) {
                reset(TreePath.ROOT);
            }
        });
    }

    /** Starts over with the directory into which a text was pasted, or with the root if there is none. */
    void reset(TreePath pastedInto) {
        directory = pastedInto;
        isDecided = pastedInto.isRoot();
        question.hide();
    }

    /** Returns where relative names would go, or the root once the user has decided. */
    TreePath proposal() {
        return isDecided ? TreePath.ROOT : directory;
    }

    /** Adapts the destination to the names, and returns whether it has changed. */
    boolean adaptTo(PastedNames names) {
        if (isDecided) {
            return false;
        }
        question.hide();
        if (names instanceof PastedNames.Unclear unclear) {
            String name = ReadingTexts.excerpt(unclear.example().toString(), 0);
            question.ask(
                    ui.text("names"),
                    List.of(
                            new Answer<>(Meaning.FULL, ui.text("names.full", name)),
                            new Answer<>(Meaning.RELATIVE, ui.text("names.relative", directory.prefix() + name))));
        }
        String before = field.get();
        fillIn(names instanceof PastedNames.Relative ? Meaning.RELATIVE : Meaning.FULL);
        return !field.get().equals(before);
    }

    private void fillIn(Meaning meaning) {
        isUpdating = true;
        field.set(meaning == Meaning.RELATIVE ? directory.toString() : "");
        isUpdating = false;
    }
}
