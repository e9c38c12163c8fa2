package io.e3fx.app.keys.undo;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.changes.LoggedChange;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.TextAction;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.SelectionMode;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.BorderPane;

/** Lists the log of the page's connection, newest first, and copies it as text. */
final class ChangeLogView extends BorderPane {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");

    /** The reader of a ticket may be in another time zone. */
    private static final DateTimeFormatter COPIED_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx");

    /** What can reach both keyspaces of a local cluster, whichever is shown. */
    private static final Set<ChangeKind> IN_BOTH_APIS =
            Set.of(ChangeKind.ENABLE_AUTH, ChangeKind.DISABLE_AUTH, ChangeKind.SET_PASSWORD, ChangeKind.LOCAL_COMMAND);

    /** What may change only a part of the directory that it names. */
    private static final Set<ChangeKind> OF_SELECTED_ROWS =
            Set.of(ChangeKind.COMPARE, ChangeKind.IMPORT, ChangeKind.RESTORE, ChangeKind.UNDO, ChangeKind.REDO);

    private enum Period {
        TODAY,
        ALL
    }

    private final Page page;
    private final ChangeLogViewModel model;
    private final Controls ui;
    private final ObjectProperty<Period> period = new SimpleObjectProperty<>(Period.TODAY);
    private final Table<LoggedChange> table;
    private final Button copy;
    private final Label problem;

    ChangeLogView(Page page, ChangeLogViewModel model) {
        this.page = page;
        this.model = model;
        ui = page.controls("changeLog");
        table = ui.<LoggedChange>table("table", "accessible")
                .column("time", 175, change -> time(change, TIME))
                .column("user", 90, LoggedChange::user)
                .column("action", 170, this::action)
                .keyColumn("subject", 240, this::subject)
                .column("count", 70, change -> change.keyCount() == 0 ? "" : Texts.number(change.keyCount()))
                .column("outcome", 125, this::outcome)
                .column("revision", 100, change -> change.revision() == 0 ? "" : Texts.number(change.revision()));
        table.getSelectionModel().setSelectionMode(SelectionMode.MULTIPLE);
        table.addEventHandler(KeyEvent.KEY_PRESSED, press -> {
            if (TextAction.of(press).equals(Optional.of(TextAction.COPY))
                    && table.selected().isPresent()) {
                copy(table.getSelectionModel().getSelectedItems());
                press.consume();
            }
        });
        Node periods = Nodes.segmented(List.of(Period.values()), period, shown -> {
            ToggleButton button = new ToggleButton(ui.text(shown.name()));
            button.getStyleClass().add(Styles.SMALL);
            return ui.id(shown.name(), button);
        });
        copy = ui.button("copy", Icon.COPY, () -> copy(table.getItems()));
        problem = Nodes.truncating(ui.label("problem", "footer-text"));
        setMinHeight(0);
        setTop(Nodes.row("tool-head", periods, Nodes.unshrinkable(copy), problem));
        setCenter(table);
        ObservableValue<Boolean> isShown = Nodes.onScreen(this);
        page.scope().watch(isShown, model::setShown);
        page.scope().onChange(this::show, model.contentProperty(), period, isShown);
    }

    private void show() {
        ChangeLogs.Content content = model.contentProperty().getValue();
        ZoneId zone = ZoneId.systemDefault();
        Instant midnight = LocalDate.ofInstant(page.context().clock().instant(), zone)
                .atStartOfDay(zone)
                .toInstant();
        table.setRows(content.changes().stream()
                .filter(change -> period.get() == Period.ALL || !change.at().isBefore(midnight))
                .sorted(Comparator.comparing(LoggedChange::at))
                .toList()
                .reversed());
        table.empty().display(Icon.HISTORY, ui.text("empty." + period.get()), ui.text("empty.sentence"));
        copy.setDisable(table.getItems().isEmpty());
        problem.setText(
                content.problem().map(found -> ui.text("problem." + found)).orElse(""));
    }

    /** Copies the lines oldest first, below the name of the cluster. */
    private void copy(List<LoggedChange> changes) {
        String lines = changes.reversed().stream()
                .sorted(Comparator.comparing(LoggedChange::at))
                .map(change -> line(change) + "\n")
                .collect(Collectors.joining());
        String heading = ui.text("heading", page.host().tabName(page.cluster()));
        page.host().copy(heading + "\n" + lines, ui.text("copied", changes.size()));
    }

    private String line(LoggedChange change) {
        boolean needsCount = change.keyCount() > (OF_SELECTED_ROWS.contains(change.kind()) ? 0 : 1);
        return Stream.of(
                        time(change, COPIED_TIME),
                        change.user(),
                        action(change),
                        subject(change),
                        needsCount ? ui.text("keys", change.keyCount()) : "",
                        outcome(change),
                        change.revision() == 0
                                ? ""
                                : ui.text(change.isV2() ? "index" : "revision", Long.toString(change.revision())))
                .filter(field -> !field.isEmpty())
                .collect(Collectors.joining("  "));
    }

    private static String time(LoggedChange change, DateTimeFormatter format) {
        return format.format(change.at().atZone(ZoneId.systemDefault()));
    }

    private String action(LoggedChange change) {
        String action = ui.text("kind." + change.kind());
        boolean mayCoverBoth = page.cluster().localCluster().isPresent() && IN_BOTH_APIS.contains(change.kind());
        return change.isV2() && !mayCoverBoth ? ui.text("inV2", action) : action;
    }

    private String subject(LoggedChange change) {
        String keys = change.keys().named().stream().map(Object::toString).collect(Collectors.joining(", "));
        return change.subject() + (change.subject().isEmpty() || keys.isEmpty() ? "" : ": ") + keys;
    }

    private String outcome(LoggedChange change) {
        return ui.text("outcome." + change.outcome());
    }
}
