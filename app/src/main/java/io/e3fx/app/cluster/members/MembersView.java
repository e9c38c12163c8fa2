package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.spec.MembershipChange;
import io.e3fx.launcher.health.KnownCause;
import io.e3fx.launcher.health.MemberFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TableColumn;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The table of members. While this view is on screen, it also updates the panels that belong to it. */
public final class MembersView extends VBox {

    static final String TABLE_ID = "members-table";

    private static final int MAX_VISIBLE_ROWS = 7;
    private static final double HEADER_HEIGHT = 32;

    private final Page page;
    private final MembersViewModel model;
    private final Controls ui;
    private final MemberCommandRunner runner;
    private final Table<MemberRow> table;
    private final TableColumn<MemberRow, ?> idColumn;
    private final BooleanProperty showsDetails = new SimpleBooleanProperty();
    private final Button add;

    /** Holds the Add button and its tooltip, which a disabled button cannot show itself. */
    private final Label addHolder = new Label();

    private final Tooltip addDenial = new Tooltip();
    private final Button stopAll;

    /**
     * The buttons stand beside the table's rows. Inside its cells, which each poll refills, they would lose the focus
     * and close their menus.
     */
    private final VBox buttonRows = Nodes.column("member-button-rows");

    private final VBox troubles = Nodes.column("member-troubles");
    private List<LocalControls> localControls = List.of();

    private record LocalControls(String member, MemberButtons buttons, MemberTrouble trouble) {}

    public MembersView(Page page, MembersViewModel model, MembershipActions membership, Consumer<String> showLog) {
        this.page = page;
        this.model = model;
        ui = page.controls("members");
        runner = new MemberCommandRunner(model, showLog, page);
        add = ui.button("add", Icon.ADD, runner::add);
        add.setId("add-member");
        addHolder.setGraphic(add);
        addHolder.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        addDenial.setShowDelay(javafx.util.Duration.ZERO);
        stopAll = ui.button("stopAll", Icon.STOP, runner::stopAll);
        stopAll.setId("stop-all");
        table = ui.<MemberRow>table("table", "title")
                .column("name", 75, row -> row.member().name())
                .column("role", 120, MemberRow::role, MembersView::decorateRole)
                .column("term", 70, row -> row.current(row.member().raftTerm()))
                .revisionColumn("raftIndex", row -> row.current(row.member().raftIndex()))
                .revisionColumn("etcdIndex", row -> row.current(row.member().etcdIndex()))
                .column("lag", 58, row -> row.current(row.lag()))
                .column("bytes", 240, MemberRow::database, MembersView::decorateUsage)
                .column("version", 85, MemberRow::version)
                .column("id", 152, row -> row.member().id());
        idColumn = table.getColumns().getLast();
        table.keyColumn("clientUrls", 185, MemberRow::clientUrls)
                .identifiedBy(row -> row.member().id());

        table.setPlaceholder(Nodes.label(page.text("health.unchecked.MEMBERS.remedy"), "remark"));
        table.setFixedCellSize(28);
        table.setMinSize(0, USE_PREF_SIZE);
        getStyleClass().add("members");
        getChildren()
                .addAll(
                        Nodes.row(
                                "members-title",
                                Nodes.unshrinkable(Nodes.label(ui.text("title"), "section-title")),
                                ui.toggle("details", showsDetails),
                                Nodes.spacer(),
                                membership.buttons(table.selectedProperty().map(row -> row.map(MemberRow::member))),
                                Nodes.unshrinkable(addHolder),
                                Nodes.unshrinkable(stopAll)),
                        new HBox(Nodes.grow(table), Nodes.unshrinkable(buttonRows)));
        Ticker ticker = new Ticker(page.context().clock(), Duration.ofSeconds(1), this::show);
        page.scope().add(ticker::stop);
        page.scope().watch(Nodes.onScreen(this), ticker::setPlaying);
        page.scope().onChange(this::show, model.cardsProperty(), sceneProperty(), table.widthProperty());
    }

    /** Returns the panel with the failures and injected faults of local members. It is hidden while there are none. */
    public Node troubles() {
        return troubles;
    }

    /** Creates the panel that the Details button shows. */
    public Node createDetails() {
        return new MemberDetails(
                showsDetails.flatMap(isShown -> table.selectedProperty().map(row -> row.filter(_ -> isShown))), page);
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
        button.setOnAction(_ -> runFromPanel(command, member));
        return ui.id(command + "-" + member, button);
    }

    private void runFromPanel(MemberCommand command, String member) {
        // The button is about to disappear. Move the focus to the table, so that it cannot land on a Stop button.
        table.requestFocus();
        runner.run(command, member);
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
                        card.isHalted(),
                        MemberAppearance.of(card, model.actions().downtime(), ui.texts(), now),
                        model.clusterProperty().get().lag(card.member()),
                        page.session().facts(card.member()),
                        ui.texts()))
                .toList());
        // The rows of a local cluster must not scroll away from their buttons.
        int rows = model.isLocal() ? cards.size() : Math.clamp(cards.size(), 1, MAX_VISIBLE_ROWS);
        table.setPrefHeight(HEADER_HEIGHT + table.getFixedCellSize() * rows);
        idColumn.setVisible(!model.isLocal());
        MemberColumns.fit(table);
        if (table.selected().isEmpty()) {
            table.getSelectionModel().selectFirst();
        }
        showLocalControls(model.isLocal() ? cards : List.of(), now);
        List.of(buttonRows, addHolder, stopAll).forEach(node -> Nodes.show(node, model.isLocal()));
        if (!model.canAdd() && add.equals(getScene().getFocusOwner())) {
            // JavaFX would focus the next button, which stops the cluster.
            table.requestFocus();
        }
        add.setDisable(!model.canAdd());
        addDenial.setText(model.rejection(MembershipChange.ADD, "")
                .filter(_ -> !model.actions().isBusy())
                .map(rejection -> MemberMenu.reason(rejection, ui.texts()))
                .orElse(""));
        addHolder.setTooltip(addDenial.getText().isEmpty() ? null : addDenial);
        add.setAccessibleHelp(addDenial.getText());
        add.setText(ui.text(model.actions().isBusy() ? "busy" : "add"));
    }

    private void showLocalControls(List<MembersViewModel.Card> cards, Instant now) {
        List<ObservedMember> members =
                cards.stream().map(MembersViewModel.Card::member).toList();
        List<String> names = members.stream().map(ObservedMember::name).toList();
        if (!names.equals(localControls.stream().map(LocalControls::member).toList())) {
            localControls = names.stream().map(this::createLocalControls).toList();
            buttonRows
                    .getChildren()
                    .setAll(localControls.stream().map(LocalControls::buttons).toList());
            troubles.getChildren()
                    .setAll(localControls.stream().map(LocalControls::trouble).toList());
        }
        for (int i = 0; i < cards.size(); i++) {
            LocalControls controls = localControls.get(i);
            List<InjectedFault> faults = model.faultsProperty().get().stream()
                    .filter(fault -> fault.member().equals(controls.member()))
                    .toList();
            controls.buttons()
                    .show(
                            cards.get(i),
                            !faults.isEmpty(),
                            page.session().access().endpoints());
            controls.trouble().show(cards.get(i), faults, members, now);
        }
        Nodes.show(troubles, troubles.getChildren().stream().anyMatch(Node::isVisible));
    }

    private LocalControls createLocalControls(String member) {
        Consumer<String> copyUrl = url -> page.host().copy(url, page.text("copied.url"));
        return new LocalControls(
                member,
                new MemberButtons(member, runner::run, copyUrl, ui.texts()),
                new MemberTrouble(member, this::runFromPanel, ui.texts()));
    }

    private static void decorateRole(Labeled cell, MemberRow row) {
        Label chip = Nodes.label(row.role(), "member-chip");
        chip.setGraphic(row.appearance().icon().view());
        row.appearance().style(chip);
        cell.setGraphic(chip);
        cell.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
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
