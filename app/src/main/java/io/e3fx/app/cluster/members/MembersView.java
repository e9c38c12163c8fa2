package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.members.MemberRow.Cells;
import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cluster.spec.MembershipChange;
import io.e3fx.launcher.health.KnownCause;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TableRow;
import javafx.scene.control.TableView;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/** The table of members, followed by the selected member's details and the failures of local members. */
public final class MembersView extends VBox {

    static final String TABLE_ID = "members-table";

    private final Page page;
    private final MembersViewModel model;
    private final Controls ui;
    private final MemberCommandRunner runner;
    private final MembershipActions membership;
    private final Function<ObservedMember, List<MenuItem>> maintenanceItems;
    private final Table<Cells> table;

    /** A hidden label with the font of the cells. A cell itself has the default font until it is styled. */
    private final Label fontSample = new Label();

    private final ObjectProperty<List<MemberRow>> rows = new SimpleObjectProperty<>(List.of());
    private final BooleanProperty showsDetails = new SimpleBooleanProperty();
    private final Button add;

    /** Holds the Add button and its tooltip, which a disabled button cannot show itself. */
    private final Label addHolder = new Label();

    private final Tooltip addDenial = new Tooltip();
    private final Button stopAll;
    private final Button startAll;
    private final StackPane stopOrStart;

    /**
     * The buttons stand beside the table's rows. Inside its cells, which each change refills, they would lose the focus
     * and close their menus.
     */
    private final VBox buttonRows = Nodes.column("member-button-rows");

    /** Continues the table's header above the buttons. */
    private final Node headerCorner = Nodes.row("member-header-corner");

    private final VBox troubles = new VBox();

    /** The badges that serve as the remedy of a finding, by member name. */
    private final Map<String, FaultBadge> remedyBadges = new HashMap<>();

    private List<RowControls> rowControls = List.of();

    private record RowControls(String member, MemberButtons buttons, MemberTrouble trouble) {}

    public MembersView(
            Page page,
            MembersViewModel model,
            MembershipActions membership,
            Function<ObservedMember, List<MenuItem>> maintenanceItems,
            Consumer<String> showLog) {
        this.page = page;
        this.model = model;
        this.membership = membership;
        this.maintenanceItems = maintenanceItems;
        ui = page.controls("members");
        runner = new MemberCommandRunner(model, showLog, page);
        add = ui.button("add", runner::add);
        add.setId("add-member");
        addHolder.setGraphic(add);
        addHolder.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        addDenial.setShowDelay(javafx.util.Duration.ZERO);
        stopAll = ui.button("stopAll", runner::stopAll);
        stopAll.setId("stop-all");
        startAll = ui.button("startAll", () -> page.host().startLocalCluster(page.cluster()));
        startAll.setId("start-all");
        stopOrStart = Nodes.unshrinkable(new StackPane(stopAll, startAll));
        table = ui.<Cells>table("table", "title").identifiedBy(Cells::id).onDoubleClick(_ -> showsDetails.set(true));
        Stream.of(MemberColumn.values()).forEach(column -> column.addTo(table));
        table.setRowFactory(_ -> createRow());
        addKeys();
        // The table's own placeholder can be laid out over its header.
        table.setPlaceholder(new Region());
        Label noMembers = ui.id("none", Nodes.label(page.text("health.unchecked.MEMBERS.remedy"), "remark"));
        Nodes.shownWhen(noMembers, rows.map(List::isEmpty));
        table.setFixedCellSize(28);
        table.setMinSize(0, USE_PREF_SIZE);
        getStyleClass().add("members");
        StackPane.setAlignment(headerCorner, Pos.TOP_LEFT);
        Nodes.show(fontSample, false);
        HBox tableWithButtons =
                new HBox(Nodes.grow(table), Nodes.unshrinkable(new StackPane(buttonRows, headerCorner)), fontSample);
        getChildren().addAll(tableWithButtons, noMembers, createDetails(), troubles);
        page.scope().onChange(this::highlightButtons, table.selectedProperty(), table.focusedProperty());
        Ticker ticker = new Ticker(page.context().clock(), Duration.ofSeconds(1), this::show);
        page.scope().add(ticker::stop);
        page.scope().watch(Nodes.onScreen(this), ticker::setPlaying);
        page.scope().onChange(this::show, model.cardsProperty(), sceneProperty(), table.widthProperty());
    }

    /** Creates the row of buttons that act on the whole cluster. Call this once. */
    public Node actions() {
        return Nodes.row("overview-actions", membership.addButton(), Nodes.unshrinkable(addHolder), stopOrStart);
    }

    /** Adds a node above the details and the failures, which can fill the window. */
    public void addBelowTable(Node node) {
        getChildren().add(1, node);
    }

    /** Describes all members as plain text. */
    public String report() {
        return rows.get().stream().map(MemberRow::report).collect(Collectors.joining("\n"));
    }

    /** Keeps the table's header in view while the page has scrolled this many pixels of the table out of view. */
    public void pinHeader(double scrolledPixels) {
        Node header = table.lookup(".column-header-background");
        if (header == null) {
            return;
        }
        // The header leaves together with the last row.
        double maxShift =
                table.getFixedCellSize() * Math.max(0, table.getItems().size() - 1);
        double shift = snapPositionY(Math.clamp(scrolledPixels, 0, maxShift));
        header.setViewOrder(-1);
        header.setTranslateY(shift);
        headerCorner.setTranslateY(shift);
    }

    private Node createDetails() {
        var selected = rows.flatMap(all -> table.selectedProperty()
                .map(cells -> cells.flatMap(shown -> all.stream()
                        .filter(row -> row.member().id().equals(shown.id()))
                        .findFirst())));
        Runnable close = () -> {
            table.requestFocus();
            showsDetails.set(false);
        };
        return new MemberDetails(
                showsDetails.flatMap(isShown -> selected.map(row -> row.filter(_ -> isShown))),
                model.actions(),
                close,
                page);
    }

    private TableRow<Cells> createRow() {
        TableRow<Cells> row = new TableRow<>();
        row.setOnContextMenuRequested(request -> {
            if (!row.isEmpty()) {
                rowControls.get(row.getIndex()).buttons().menu().showAt(request.getScreenX(), request.getScreenY());
            }
        });
        return row;
    }

    private void addKeys() {
        table.focusVisibleProperty().subscribe(isReachedByTab -> {
            if (isReachedByTab) {
                ensureSelection(table);
            }
        });
        Nodes.onKey(table, KeyCode.ENTER, () -> {
            showsDetails.set(table.selected().isEmpty() || !showsDetails.get());
            ensureSelection(table);
        });
        table.addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            boolean isMenuKey =
                    press.getCode() == KeyCode.CONTEXT_MENU || (press.getCode() == KeyCode.F10 && press.isShiftDown());
            if (isMenuKey && !rowControls.isEmpty()) {
                press.consume();
                ensureSelection(table);
                int index = table.getSelectionModel().getSelectedIndex();
                rowControls.get(index).buttons().menu().show();
            }
        });
    }

    /** Selects the first row if none is selected, for a user who has come to the table with the keyboard. */
    static void ensureSelection(TableView<?> table) {
        if (table.getSelectionModel().isEmpty()) {
            table.getSelectionModel().selectFirst();
        }
    }

    private void highlightButtons() {
        int selectedIndex = table.selected().map(table.getItems()::indexOf).orElse(-1);
        for (int i = 0; i < rowControls.size(); i++) {
            rowControls.get(i).buttons().highlight(i == selectedIndex, table.isFocused());
        }
    }

    /** Creates a button for each command that would restore the impaired member. */
    public List<Node> remedies(String member, KnownCause cause) {
        return MemberCommand.remedies(cause).stream()
                .map(command -> remedy(member, command))
                .toList();
    }

    private Node remedy(String member, MemberCommand command) {
        if (command == MemberCommand.HEAL) {
            FaultBadge badge = new FaultBadge(() -> runFromPanel(command, member), ui.texts());
            remedyBadges.put(member, badge);
            show();
            return badge;
        }
        String text = ui.text("remedy." + command, member);
        return ui.id(command + "-" + member, Nodes.button(text, () -> runFromPanel(command, member), Styles.SMALL));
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
        rows.set(cards.stream()
                .map(card -> new MemberRow(
                        card.member(),
                        card.isHalted(),
                        model.appearance(card, ui.texts(), now),
                        model.clusterProperty().get().lag(card.member()),
                        page.session().facts(card.member()),
                        ui.texts()))
                .toList());
        table.setRows(rows.get().stream().map(MemberRow::cells).toList());
        // The rows must not scroll away from their buttons.
        double headerHeight = buttonRows.snappedTopInset();
        table.setPrefHeight(headerHeight + 1 + table.getFixedCellSize() * cards.size());
        MemberColumns.fit(
                table, MemberAppearance.failoverLabels(model.actions().isLocal(), ui.texts()), fontSample.getFont());
        if (table.selected().isEmpty()) {
            // JavaFX focuses the first row, which would look selected, and which Down would skip.
            table.getFocusModel().focus(-1);
        }
        showRowControls(cards, now);
        highlightButtons();
        List.of(addHolder, stopOrStart).forEach(node -> Nodes.show(node, model.isLocal()));
        if (!model.canAdd() && add.equals(getScene().getFocusOwner())) {
            // JavaFX would focus the next button, which stops the cluster.
            table.requestFocus();
        }
        add.setDisable(!model.canAdd());
        showStopOrStart();
        addDenial.setText(model.rejection(MembershipChange.ADD, "")
                .filter(_ -> !model.actions().isBusy())
                .map(rejection -> MemberMenu.reason(rejection, ui.texts()))
                .orElse(""));
        addHolder.setTooltip(addDenial.getText().isEmpty() ? null : addDenial);
        add.setAccessibleHelp(addDenial.getText());
        add.setText(ui.text(model.actions().isBusy() ? "busy" : "add"));
    }

    private void showStopOrStart() {
        boolean hadFocus = Nodes.isFocusOwner(stopAll);
        boolean isStopped = model.actions().isStopped();
        boolean canStart = isStopped && !model.actions().downtime().equals(Optional.of(Downtime.DELETED));
        startAll.setVisible(canStart);
        if (hadFocus && canStart) {
            startAll.requestFocus();
        }
        stopAll.setVisible(!isStopped);
    }

    private void showRowControls(List<MembersViewModel.Card> cards, Instant now) {
        List<ObservedMember> members =
                cards.stream().map(MembersViewModel.Card::member).toList();
        List<String> names = members.stream().map(ObservedMember::name).toList();
        if (!names.equals(rowControls.stream().map(RowControls::member).toList())) {
            rowControls = IntStream.range(0, names.size())
                    .mapToObj(i -> createRowControls(names.get(i), i))
                    .toList();
            buttonRows
                    .getChildren()
                    .setAll(rowControls.stream().map(RowControls::buttons).toList());
            troubles.getChildren()
                    .setAll(rowControls.stream().map(RowControls::trouble).toList());
        }
        Map<String, KnownCause> causes = model.knownCauses();
        for (int i = 0; i < cards.size(); i++) {
            RowControls controls = rowControls.get(i);
            List<InjectedFault> faults = model.faults(controls.member());
            controls.buttons().show(cards.get(i), !faults.isEmpty(), model.isLocal());
            KnownCause cause = causes.get(controls.member());
            boolean isInFinding = cause != null && MemberCommand.remedies(cause).contains(MemberCommand.HEAL);
            controls.trouble().show(cards.get(i), isInFinding ? List.of() : faults, members, now);
            FaultBadge badge = remedyBadges.get(controls.member());
            if (badge != null) {
                badge.show(faults, members, now);
            }
        }
    }

    private RowControls createRowControls(String member, int index) {
        MemberButtons buttons = new MemberButtons(member, () -> menuItems(index), runner::run, ui.texts());
        buttons.setOnMousePressed(_ -> {
            table.requestFocus();
            table.getSelectionModel().select(index);
        });
        return new RowControls(member, buttons, new MemberTrouble(member, this::runFromPanel, ui.texts()));
    }

    private List<MenuItem> menuItems(int index) {
        MembersViewModel.Card card = model.cardsProperty().get().get(index);
        table.getSelectionModel().select(index);
        MenuItem details = Nodes.menuItem(ui.text("details"), () -> showsDetails.set(true));
        details.setId("members-details");
        String url = card.member().clientUrl().map(Object::toString).orElse("");
        MenuItem copy = Nodes.menuItem(ui.text("copyAddress"), () -> page.host().copy(url, page.text("copied.url")));
        boolean hasExited =
                card.process().filter(process -> process.processId().isEmpty()).isPresent();
        copy.setDisable(url.isEmpty()
                || (hasExited && !page.session().access().endpoints().contains(Endpoint.parse(url))));
        return Stream.of(List.of(details, copy), maintenanceItems.apply(card.member()), membership.items(card.member()))
                .flatMap(List::stream)
                .toList();
    }
}
