package io.e3fx.app.cluster.health;

import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.AddressSurvey;
import io.e3fx.client.members.AddressSurvey.Cluster;
import io.e3fx.icons.Icon;
import java.util.stream.Collectors;
import javafx.scene.control.ComboBox;

/** Asks which cluster is meant when a tab's addresses lead to several, and reopens the tab with only that one. */
public final class ClusterChoice {

    private ClusterChoice() {}

    /** Shows the dialog, unless the addresses lead to one cluster by now. A local tab never changes its cluster. */
    public static void ask(Page page) {
        AddressSurvey survey = page.session().evidence().survey();
        if (!survey.isSplit() || page.session().access().localId().isPresent()) {
            return;
        }
        Texts texts = page.context().texts();
        ComboBox<Cluster> choice =
                new Controls(texts, "chooseCluster").choice("cluster", survey.clusters(), Cluster::toString);
        choice.setId("cluster-choice");
        // Select nothing, so that a key press that was meant for the page cannot choose a cluster.
        choice.getSelectionModel().clearSelection();
        choice.setMaxWidth(Double.MAX_VALUE);
        new Form(page.host().window(), Icon.CLUSTER, texts, "chooseCluster")
                .paragraph(
                        survey.clusters().stream().map(each -> "\u2022 " + each).collect(Collectors.joining("\n")))
                .input(choice.getAccessibleText(), choice)
                .require(choice, () -> choice.getValue() != null, texts.get("chooseCluster.required"))
                .confirm(() -> page.host()
                        .showOtherCluster(
                                page.cluster(), page.session().access().restrictedTo(choice.getValue(), survey)));
    }
}
