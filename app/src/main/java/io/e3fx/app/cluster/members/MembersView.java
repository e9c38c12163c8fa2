package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.spec.MembershipChange;
import io.e3fx.launcher.health.KnownCause;
import io.e3fx.launcher.health.MemberFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ProgressBar;
import javafx.scene.layout.VBox;

/** The table of members. While this view is on screen, it also updates the member details and the topology diagram. */
public final class MembersView extends VBox {

    private static final int MAX_VISIBLE_ROWS = 7;
    private static final double HEADER_HEIGHT = 32;

    private final Page page;
    private final MembersViewModel model;
    private final Controls ui;
    private final MemberCommandRunner runner;
    private final Table<MemberRow> table;
    private final TopologyPane topology;
    private final Button add;
    private final Label addDenial = Nodes.truncating(Nodes.label("", "remark"));
    private final Button stopAll;

    public MembersView(Page page, MembersViewModel model, MembershipActions membership, Consumer<String> showLog) {
        this.page = page;
        this.model = model;
        ui = page.controls("members");
        Texts texts = ui.texts();
        Scheduler clock = page.context().clock();
        runner = new MemberCommandRunner(model, showLog, page);
        Consumer<String> copyUrl = url -> page.host().copy(url, page.text("copied.url"));
        topology = new TopologyPane(
                name -> new MemberCardView(name, runner::run, copyUrl, texts, clock), runner::heal, texts);
        add = ui.button("add", Icon.ADD, runner::add);
        add.setId("add-member");
        stopAll = ui.button("stopAll", Icon.STOP, runner::stopAll);
        stopAll.setId("stop-all");
        table = ui.<MemberRow>table("table", "title")
                .column("name", 120, row -> row.member().name())
                .column("role", 150, MemberRow::role, MembersView::decorateRole)
                .column("id", 165, row -> row.member().id())
                .column("version", 85, MemberRow::version)
                .column("clientUrls", 185, MemberRow::clientUrls)
                .column("peerUrls", 185, MemberRow::peerUrls)
                .column("bytes", 255, MemberRow::database, MembersView::decorateUsage)
                .column("lag", 65, row -> MemberRow.number(row.lag()))
                .identifiedBy(row -> row.member().id());
        table.setPlaceholder(Nodes.label(page.text("health.unchecked.MEMBERS.remedy"), "remark"));
        table.setFixedCellSize(28);
        getStyleClass().add("members");
        getChildren()
                .addAll(
                        Nodes.row(
                                "members-title",
                                Nodes.unshrinkable(Nodes.label(ui.text("title"), "section-title")),
                                Nodes.spacer(),
                                membership.buttons(table.selectedProperty().map(row -> row.map(MemberRow::member))),
                                addDenial,
                                Nodes.unshrinkable(add),
                                Nodes.unshrinkable(stopAll)),
                        table);
        Ticker ticker = new Ticker(clock, Duration.ofSeconds(1), this::show);
        page.scope().add(ticker::stop);
        page.scope().watch(Nodes.onScreen(this), ticker::setPlaying);
        page.scope().onChange(this::show, model.cardsProperty(), sceneProperty());
    }

    /** Returns the diagram of member cards and their links. It is hidden unless the cluster is local. */
    public Node topology() {
        return topology;
    }

    public Node createDetails() {
        return new MemberDetails(table.selectedProperty(), page);
    }

    /** Creates a button for each command that would restore the impaired member. */
    public List<Node> remedies(String member, KnownCause cause) {
        return MemberCommand.remedies(cause).stream()
                .map(command -> remedy(member, command))
                .toList();
    }

    private Node remedy(String member, MemberCommand command) {
        Button button = new Button(ui.text("remedy." + command, member));
        button.setMnemonicParsing(false);
        button.getStyleClass().add(Styles.SMALL);
        button.setOnAction(_ -> {
            // This button is about to disappear. Move the focus to the table, so that it cannot land on a Stop button.
            table.requestFocus();
            runner.run(command, member);
        });
        return ui.id(command + "-" + member, button);
    }

    private void show() {
        if (getScene() == null) {
            return;
        }
        Instant now = page.context().clock().instant();
        List<MembersViewModel.Card> cards = model.cardsProperty().get();
        table.setRows(cards.stream()
                .map(card -> new MemberRow(
                        card.member(),
                        MemberAppearance.of(card, ui.texts(), now),
                        model.clusterProperty().get().lag(card.member()),
                        page.session().facts(card.member()),
                        ui.texts()))
                .toList());
        table.setPrefHeight(HEADER_HEIGHT + table.getFixedCellSize() * Math.clamp(cards.size(), 1, MAX_VISIBLE_ROWS));
        if (table.selected().isEmpty()) {
            table.getSelectionModel().selectFirst();
        }
        topology.show(
                model.isLocal() ? cards : List.of(), model.faultsProperty().get(), now);
        List.of(topology, add, stopAll).forEach(node -> Nodes.show(node, model.isLocal()));
        add.setDisable(!model.canAdd());
        addDenial.setText(model.rejection(MembershipChange.ADD, "")
                .filter(_ -> !model.actions().isBusy())
                .map(rejection -> MemberMenu.reason(rejection, ui.texts()))
                .orElse(""));
        add.setAccessibleHelp(addDenial.getText());
        add.setText(ui.text(model.actions().isBusy() ? "busy" : "add"));
    }

    private static void decorateRole(Labeled cell, MemberRow row) {
        cell.setGraphic(row.appearance().icon().view());
        row.appearance().style(cell);
    }

    private static void decorateUsage(Labeled cell, MemberRow row) {
        row.usage().ifPresent(share -> {
            ProgressBar bar = new ProgressBar(Math.min(1, share));
            Nodes.toggleStyleClass(bar, "near-quota", share >= MemberFacts.QUOTA_WARNING);
            Nodes.toggleStyleClass(bar, "at-quota", share >= MemberFacts.QUOTA_CRITICAL);
            cell.setGraphic(bar);
        });
    }
}
