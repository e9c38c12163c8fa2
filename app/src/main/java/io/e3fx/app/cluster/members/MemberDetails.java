package io.e3fx.app.cluster.members;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.members.MemberActions.Setup;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageHost;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Poll;
import io.e3fx.icons.Icon;
import io.e3fx.text.Sizes;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.VBox;

/** Shows the selected member's statistics, with its full ID and URLs so that they can be copied. */
final class MemberDetails extends VBox {

    private static final Duration SETUP_INTERVAL = Duration.ofSeconds(5);

    /** The table's columns that have their own place here. The others share the second row. */
    private static final Set<MemberColumn> PLACED_COLUMNS =
            Set.of(MemberColumn.DATABASE, MemberColumn.VERSION, MemberColumn.ID, MemberColumn.ADDRESS);

    private final ObservableValue<MemberRow> shown;
    private final Controls ui;
    private final PageHost host;

    MemberDetails(ObservableValue<Optional<MemberRow>> selected, MemberActions actions, Runnable close, Page page) {
        shown = selected.map(row -> row.orElse(null));
        ui = page.controls("members");
        host = page.host();
        GridPane stats = Nodes.grid(5);
        stats.addRow(
                0,
                stat("bytes", row -> MemberRow.size(row.member().dbSizeBytes())),
                stat("inUse", row -> MemberRow.size(row.member().dbSizeInUseBytes())),
                stat("quota", MemberRow::quota),
                stat("version", MemberColumn.VERSION::text),
                stat("latency", MemberRow::latency));
        MemberColumn.optional()
                .filter(column -> !PLACED_COLUMNS.contains(column))
                .forEach(column -> stats.addRow(1, stat(column.key, column::text)));
        GridPane certificates = Nodes.grid(2);
        certificates.addRow(
                0, stat("certificate", MemberRow::serverExpiry), stat("peerCertificate", MemberRow::peerExpiry));
        Nodes.shownWhen(certificates, shown.map(MemberRow::usesTls).orElse(false));
        GridPane addresses = Nodes.grid(2);
        addresses.addRow(
                0,
                copyable("id", row -> row.member().id()),
                copyable(
                        "endpoint",
                        row -> row.member().clientUrl().map(Object::toString).orElse(MemberRow.NOTHING)));
        addresses.addRow(1, copyable("clientUrls", MemberRow::clientUrls), copyable("peerUrls", MemberRow::peerUrls));
        getStyleClass().add("overview-panel");
        Label name = value(
                "selected", shown.map(row -> ui.text("selected", row.member().name())), "section-title");
        getChildren()
                .addAll(
                        Nodes.row(
                                "member-title", name, Nodes.spacer(), ui.iconButton("closeDetails", Icon.CLOSE, close)),
                        stats,
                        addresses,
                        certificates);
        if (actions.isLocal()) {
            getChildren().add(createSetup(actions, page));
        }
        Nodes.shownWhen(this, selected.map(Optional::isPresent));
    }

    private Node createSetup(MemberActions actions, Page page) {
        ObservableValue<String> member = shown.map(row -> row.member().name()).orElse("");
        Poll<Optional<Setup>> poll = new Poll<>(page.context().background(), _ -> SETUP_INTERVAL, () -> {
            Optional<Supplier<Setup>> read = actions.setup(member.getValue());
            return () -> read.map(Supplier::get);
        });
        page.scope().add(poll::close);
        page.scope().add(member.subscribe((_, _) -> poll.refresh()));
        page.scope().watch(Nodes.onScreen(this), poll.activeProperty()::set);
        ObservableValue<Setup> setup =
                poll.valueProperty().map(read -> read.flatMap(found -> found).orElse(null));

        GridPane grid = Nodes.grid(2);
        grid.addRow(
                0,
                copyable("dataFolder", setup.map(found -> found.dataFolder().toString())),
                stat("diskBytes", setup.map(found -> Sizes.text(found.sizeBytes()))));
        grid.add(copyable("flags", setup.map(found -> String.join("\n", found.flags()))), 0, 1, 2, 1);
        return grid;
    }

    private Node stat(String name, Function<MemberRow, String> text) {
        return stat(name, shown.map(text));
    }

    private Node stat(String name, ObservableValue<String> text) {
        return new VBox(Nodes.label(ui.text("column." + name), "stat-name"), value(name, text, "stat-value"));
    }

    private Node copyable(String name, Function<MemberRow, String> text) {
        return copyable(name, shown.map(text));
    }

    private Node copyable(String name, ObservableValue<String> text) {
        String title = ui.text("column." + name);
        Label value = value(name, text, "member-url");
        Button copy = Nodes.iconButton(
                Icon.COPY, ui.text("copy", title), () -> host.copy(value.getText(), title), Styles.SMALL);
        copy.visibleProperty().bind(value.textProperty().isNotEqualTo(MemberRow.NOTHING));
        return new VBox(Nodes.label(title, "stat-name"), Nodes.row("member-address", value, copy));
    }

    private Label value(String name, ObservableValue<String> text, String styleClass) {
        Label label = ui.id(name, Nodes.paragraph("", styleClass));
        label.textProperty().bind(text.orElse(MemberRow.NOTHING));
        return label;
    }
}
