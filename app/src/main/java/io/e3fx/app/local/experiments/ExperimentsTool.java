package io.e3fx.app.local.experiments;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.timeline.TimelineChart;
import io.e3fx.app.cluster.timeline.TimelineViewModel;
import io.e3fx.app.local.experiments.ExperimentsViewModel.Phase;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.Banners;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Feature;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.page.Tool;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.experiment.Experiment;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.binding.BooleanExpression;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;

/**
 * The Experiments section and its commands. While an experiment runs, the other pages show a banner. Confined to the FX
 * thread.
 */
public final class ExperimentsTool implements Tool {

    private static final String ID = "experiments";

    public static final AppCommand OPEN = new AppCommand(ID, Icon.KILL, AppCommand.Place.FAULTS, Needs.NO_DIALOG);

    public static final AppCommand CANCEL =
            new AppCommand("cancelExperiment", AppCommand.Place.FAULTS, Needs.NO_DIALOG);

    private final Page page;
    private final ExperimentsViewModel experiments;
    private final ExperimentTexts texts;
    private final Node lanes;

    public static <M> Feature<M> feature(
            Function<M, Optional<ExperimentsViewModel>> experiments, Function<M, TimelineViewModel> timeline) {
        return Feature.optional(
                (page, of) -> experiments.apply(of).map(model -> new ExperimentsTool(page, model, timeline.apply(of))),
                OPEN,
                CANCEL);
    }

    private ExperimentsTool(Page page, ExperimentsViewModel experiments, TimelineViewModel timeline) {
        this.page = page;
        this.experiments = experiments;
        this.texts = new ExperimentTexts(page.context().texts(), experiments.failureMessages());
        this.lanes = TimelineChart.lanes(timeline, page.context().texts());
    }

    @Override
    public void addTo(CommandTable commands, ToolPanes panes) {

        ExperimentsView view = new ExperimentsView(
                experiments,
                texts,
                this::start,
                BooleanExpression.booleanExpression(page.availability().denied(Need.PUT)),
                faults(commands),
                lanes,
                page.scope());
        panes.addClusterSection(ID, texts.get("title"), () -> Nodes.scrolling(view));
        panes.banners().add(Banners.Source.EXPERIMENT, banner(view, () -> panes.open(ID)));
        commands.on(OPEN, () -> panes.open(ID));
        commands.offer(() -> Stream.of(Experiment.values())
                .map(experiment -> new PaletteAction(texts.get("title"), texts.name(experiment), () -> {
                    experiments.select(experiment);
                    panes.open(ID);
                }))
                .toList());
        commands.enableWhen(CANCEL, experiments.phaseProperty().isEqualTo(Phase.RUNNING));
        commands.on(CANCEL, () -> {
            panes.open(ID);
            experiments.cancel();
        });
    }

    private Node faults(CommandTable commands) {
        VBox faults = Nodes.column("experiment-faults", Nodes.paragraph(texts.get("clientFaults"), "remark"));
        for (AppCommand command : List.of(AppCommand.CLIENT_FAULT, AppCommand.HEAL_ALL)) {
            Button button =
                    commands.button(command, command.icon().orElseThrow(), page.text(command.textKey()), Styles.SMALL);
            button.setId("experiments-" + command.name());
            faults.getChildren().add(button);
        }
        return faults;
    }

    private Banner banner(Node view, Runnable open) {
        Banner banner = new Banner();
        banner.setId("experiment-banner");
        Button show = Nodes.button(Icon.CLUSTER, texts.get("show"), open, Styles.SMALL);
        Button cancel = Nodes.button(Icon.STOP, texts.get("button.RUNNING"), experiments::cancel, Styles.SMALL);
        cancel.setId("experiment-cancel");
        Runnable update = () -> {
            Phase phase = experiments.phaseProperty().get();
            cancel.setDisable(phase != Phase.RUNNING);
            if (phase == Phase.IDLE || view.getScene() != null) {
                banner.hide();
            } else {
                banner.display(
                        Banner.Tone.WARNING,
                        texts.get(
                                "running",
                                texts.name(experiments.selectedProperty().get())),
                        "",
                        show,
                        cancel);
            }
        };
        page.scope().onChange(update, experiments.phaseProperty(), view.sceneProperty());
        return banner;
    }

    private void start() {
        if (!page.safeguard().allows(Need.PUT)) {
            return;
        }
        Experiment experiment = experiments.selectedProperty().get();
        String name = texts.name(experiment);
        Runnable start = () -> experiments.start(name, page.gate().log(ChangeKind.LOCAL_COMMAND, name));
        if (experiment != Experiment.WIPE_AND_REJOIN) {
            page.gate().confirm(Impact.BULK, name, start);
            return;
        }
        page.form(Icon.DELETE, "experiments.wipe", name)
                .destructive()
                .writing(page.gate(), Impact.BULK)
                .confirm(start);
    }
}
