package io.e3fx.app.local;

import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.RequestDialog;
import io.e3fx.app.fx.Texts;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.ObjIntConsumer;
import javafx.scene.Node;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;
import javafx.stage.Window;

/** Asks for the name and the size of a new cluster on this machine. */
public final class NewClusterDialog extends RequestDialog {

    private final List<String> taken;
    private final Texts texts;
    private final ObjIntConsumer<String> start;
    private final TextField name = new TextField();
    private final Label remark = Nodes.label("", "dialog-sentence");
    private int members = NewCluster.USUAL_SIZE;

    /**
     * Asks.
     *
     * @param taken the names of the clusters that exist
     * @param start is given the name and the number of members
     */
    public NewClusterDialog(Window owner, List<String> taken, Texts texts, ObjIntConsumer<String> start) {
        super(
                owner,
                Icon.CLUSTER,
                texts.get("newCluster.title"),
                button(texts.get("local.start"), ButtonBar.ButtonData.OK_DONE),
                button(texts.get("cancel"), ButtonBar.ButtonData.CANCEL_CLOSE));
        this.taken = taken;
        this.texts = texts;
        this.start = start;
        name.setId("new-cluster-name");
        name.setText(NewCluster.freeName(taken));
        remark.setWrapText(true);
        remark.setMinHeight(Label.USE_PREF_SIZE);
        content()
                .getChildren()
                .addAll(
                        field(texts.get("newCluster.name"), name),
                        field(texts.get("newCluster.members"), sizes()),
                        remark);
        choose(members);
    }

    @Override
    protected Node firstFocus() {
        return name;
    }

    @Override
    protected void send() {
        String typed = name.getText().strip();
        switch (NewCluster.check(typed, taken)) {
            case GOOD -> {
                close();
                start.accept(typed, members);
            }
            case NO_NAME -> refuse(texts.get("newCluster.noName"));
            case TAKEN -> refuse(texts.get("newCluster.taken", typed));
        }
    }

    private HBox sizes() {
        HBox sizes = new HBox();
        sizes.getStyleClass().add("dialog-choices");
        ToggleGroup group = new ToggleGroup();
        for (int size : NewCluster.SIZES) {
            ToggleButton button = new ToggleButton(Integer.toString(size));
            button.setId("new-cluster-" + size);
            button.setToggleGroup(group);
            button.setSelected(size == members);
            button.setOnAction(_ -> {
                // One is always chosen.
                button.setSelected(true);
                choose(size);
            });
            sizes.getChildren().add(button);
        }
        return sizes;
    }

    private void choose(int size) {
        members = size;
        remark.setText(texts.get("newCluster.remark", NewCluster.mayFail(size)));
    }
}
