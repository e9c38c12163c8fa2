package io.e3fx.app.cluster.clients;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.members.ObservedClients;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PageHeader;
import io.e3fx.app.ui.Poll;
import io.e3fx.app.ui.Table;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.admin.ClientReport;
import io.e3fx.client.admin.ClientReport.Method;
import io.e3fx.client.admin.ClientReport.Sample;
import io.e3fx.client.lease.Lease;
import io.e3fx.icons.Icon;
import io.e3fx.text.Sizes;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.geometry.Orientation;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.SplitPane;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;

/** Shows the clients of a cluster, and the requests, watches and leases of the selected one. */
final class ClientsView extends BorderPane {
    /** The user agent of the app and the commands. Our etcdctl has another one. */
    private static final String OWN_AGENT = ClientOptions.defaults().userAgent();

    private final Page page;
    private final Controls ui;
    private final Table<ClientReport> table;
    private final TextField filter;
    private final CheckBox showsOwn;
    private final Label note;
    private final Map<String, Table<?>> details = new LinkedHashMap<>();

    ClientsView(Page page, Poll<ObservedClients> poll, Consumer<Long> openLease) {
        this.page = page;
        ui = page.controls("clients");
        filter = ui.filter("filter");
        showsOwn = ui.checkBox("own", false);
        note = ui.label("note", "remark", "page-note");
        table = ui.<ClientReport>table("table", "title")
                .identifiedBy(ClientReport::id)
                .column("address", 110, client -> client.id().address())
                .sortedBy(Comparator.comparing(client -> client.id().address()))
                .column("user", 80, client -> client.id().user())
                .sortedBy(Comparator.comparing(client -> client.id().user()))
                .column("agent", 150, client -> client.id().userAgent())
                .sortedBy(Comparator.comparing(client -> client.id().userAgent()))
                .column("rate", 115, client -> ui.text("rate", client.total().requestsPerSecond()))
                .sortedBy(Comparator.comparingDouble(client -> client.total().requestsPerSecond()))
                .column("traffic", 95, client -> traffic(client.total()))
                .sortedBy(Comparator.comparingDouble(client -> client.total().bytesPerSecond()))
                .column("errors", 70, client -> Texts.number(client.total().errors()))
                .sortedBy(Comparator.comparingLong(client -> client.total().errors()))
                .column("watches", 100, client -> Texts.number(client.watchCount()))
                .sortedBy(Comparator.comparingLong(ClientReport::watchCount))
                .column(
                        "leases",
                        85,
                        client -> ui.text("leaseCount", client.leases().size()))
                .sortedBy(Comparator.comparingLong(client -> client.leases().size()))
                .column("busiest", 330, this::busiest);
        addDetails(openLease);
        SplitPane split = new SplitPane(table, detailPane());
        split.setOrientation(Orientation.VERTICAL);
        split.setDividerPositions(0.4);
        setTop(new PageHeader(ui.text("title"), Nodes.label(ui.text("summary"), "remark"), showsOwn, filter));
        setCenter(split);
        setBottom(note);
        setMinHeight(0);
        page.scope().watch(Nodes.onScreen(this), poll.activeProperty()::set);
        page.scope()
                .onChange(
                        () -> show(poll),
                        poll.valueProperty(),
                        poll.failureProperty(),
                        page.cluster().stopped(),
                        filter.textProperty(),
                        showsOwn.selectedProperty());
    }

    private void addDetails(Consumer<Long> openLease) {
        detail("methods", ClientReport::methods)
                .identifiedBy(Method::name)
                .column("method", 150, Method::name)
                .column("rate", 115, method -> ui.text("rate", method.requestsPerSecond()))
                .column("traffic", 95, ClientsView::traffic)
                .column("requests", 95, method -> Texts.number(method.requests()))
                .column("received", 95, method -> Sizes.text(method.receivedBytes()))
                .column("sent", 105, method -> Sizes.text(method.sentBytes()))
                .column("errors", 170, method -> ui.text("errors", method.errors(), method.lastError()))
                .column("example", 300, Method::keys);
        for (Table<Sample> samples :
                List.of(detail("slowest", ClientReport::slowest), detail("largest", ClientReport::largest))) {
            samples.identifiedBy(sample -> List.of(sample.micros(), sample.keys()))
                    .column("method", 150, Sample::method)
                    .column("duration", 100, sample -> ui.text("millis", sample.micros() / 1000.0))
                    .column("size", 95, sample -> Sizes.text(sample.bytes()))
                    .column("age", 115, sample -> page.context().texts().duration(sample.age()))
                    .column("member", 95, Sample::member)
                    .column("error", 140, Sample::error)
                    .column("keys", 400, Sample::keys);
        }
        detail("watches", this::watches).column("keys", 400, keys -> keys);
        detail("leases", ClientReport::leases)
                .column("lease", 400, id -> Lease.hexId(id))
                .onOpen(openLease);
    }

    private <T> Table<T> detail(String name, Function<ClientReport, List<T>> rows) {
        Table<T> detail = ui.table(name + ".table", name);
        details.put(name, detail);
        page.scope().watch(table.selectedProperty(), client -> {
            detail.setRows(client.map(rows).orElse(List.of()));
            detail.empty().setTexts("", client.isPresent() ? ui.text("detail.none") : "");
        });
        return detail;
    }

    private BorderPane detailPane() {
        BorderPane pane = new BorderPane();
        StringProperty shown = new SimpleStringProperty("methods");
        page.scope().watch(shown, name -> pane.setCenter(details.get(name)));
        Label members = Nodes.label("", "remark");
        page.scope()
                .watch(
                        table.selectedProperty(),
                        client ->
                                members.setText(client.map(one -> ui.text("members", String.join(", ", one.members())))
                                        .orElse("")));
        var tabs = Nodes.segmented(
                List.copyOf(details.keySet()), shown, name -> ui.named(name, new ToggleButton(), Styles.SMALL));
        pane.setTop(Nodes.column("panel-head", Nodes.flow(tabs, members)));
        return pane;
    }

    private void show(Poll<ObservedClients> poll) {
        Optional<ObservedClients> found = poll.valueProperty().get();
        List<ClientReport> all = found.map(ObservedClients::clients).orElse(List.of());
        String problem = poll.failureProperty()
                .get()
                .map(page::describe)
                .or(() -> found.map(this::gaps))
                .orElse("");
        List<ClientReport> wanted = all.stream()
                .filter(client ->
                        showsOwn.isSelected() || !client.id().userAgent().equals(OWN_AGENT))
                .toList();
        table.setRows(wanted.stream().filter(this::matchesFilter).toList());
        table.ensureSelection();
        note.setText(all.isEmpty() ? "" : problem);
        String empty = problem.isEmpty() ? page.text("tree.loading") : problem;
        table.empty()
                .display(Icon.USERS, "", all.isEmpty() ? empty : ui.text(wanted.isEmpty() ? "onlyOwn" : "noMatch"));
    }

    private String gaps(ObservedClients found) {
        Map<ObservedClients.Gap, String> names = new EnumMap<>(ObservedClients.Gap.class);
        found.missing().forEach((member, gap) -> names.merge(gap, member, (first, next) -> first + ", " + next));
        return ui.texts().join(names.entrySet().stream().map(gap -> ui.text("gap." + gap.getKey(), gap.getValue())));
    }

    private boolean matchesFilter(ClientReport client) {
        ClientReport.Id id = client.id();
        String text = String.join(" ", id.address(), id.user(), id.userAgent()).toLowerCase(Locale.ROOT);
        return text.contains(filter.getText().strip().toLowerCase(Locale.ROOT));
    }

    private String busiest(ClientReport client) {
        return client.methods().stream()
                .filter(method -> method.bytesPerSecond() > 0)
                .findFirst()
                // A method such as Watch can have traffic without new requests. In that case, show only its name.
                .map(top -> top.requestsPerSecond() == 0
                        ? top.name()
                        : ui.text("busiest", top.name(), top.requestsPerSecond(), top.keys()))
                .orElseGet(() -> ui.text("idle", ui.texts().duration(client.idle())));
    }

    private List<String> watches(ClientReport client) {
        long more = client.watchCount() - client.watches().size();
        return Stream.concat(
                        client.watches().stream(),
                        Stream.of(page.text("transfer.more", more)).filter(_ -> more > 0))
                .toList();
    }

    private static String traffic(Method method) {
        return Sizes.text(Math.round(method.bytesPerSecond()));
    }
}
