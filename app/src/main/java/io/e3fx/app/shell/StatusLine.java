package io.e3fx.app.shell;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.members.Downtime;
import io.e3fx.app.local.LocalViewModel;
import io.e3fx.app.page.Banners;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.Notice;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.shell.workspace.ClusterViewModel;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;

/**
 * The status bar. It shows the connection state, followed by the selected tab's banner. If the tab has no banner, the
 * bar shows which member the tab reads from. The buttons of the bottom panes are at its end.
 */
final class StatusLine {

    /** In a narrower line, a banner needs the space of the buttons' texts. */
    private static final double MIN_WIDTH_FOR_NAMES = 1100;

    /** In a narrower line, it also needs that of a long state, which the banner or the page then explains. */
    private static final double MIN_WIDTH_FOR_STATE = 800;

    private final PageContext context;
    private final IconView icon = new IconView(Icon.HOME);
    private final HBox indicator = Nodes.row("status-light", icon);
    private final Label stateLabel = Nodes.unshrinkable(Nodes.label("", "status-word"));
    private final Label endpoint = Nodes.label("", "status-text");

    private final BorderPane slot = new BorderPane();
    private final HBox paneButtons = Nodes.unshrinkable(Nodes.row("status-panes"));
    private final HBox bar = Nodes.row("status-line", indicator, stateLabel, endpoint, Nodes.grow(slot), paneButtons);
    private final BooleanProperty hasBanner = new SimpleBooleanProperty();
    private final BooleanProperty isLive = new SimpleBooleanProperty();
    private final BooleanExpression isCrowded =
            hasBanner.and(bar.widthProperty().lessThan(MIN_WIDTH_FOR_NAMES));
    private final BooleanExpression isNarrow = bar.widthProperty().lessThan(MIN_WIDTH_FOR_STATE);
    private final SequencedMap<Object, NoticeBanner> notices = new LinkedHashMap<>();
    private final Banners welcomeBanners;
    private Banners banners;
    private Optional<Workspace> shown = Optional.empty();

    StatusLine(PageContext context) {
        this.context = context;
        welcomeBanners = new Banners(context.texts());
        banners = welcomeBanners;
        stateLabel.setId("status-word");
        Nodes.truncating(endpoint);
        slot.setMinWidth(0);
        isCrowded.subscribe(isNow -> Nodes.toggleStyleClass(bar, "crowded", isNow));
        BooleanExpression lacksSpace = hasBanner.and(isNarrow);
        isNarrow.subscribe((_, _) -> shown.ifPresent(this::showCluster));
        Nodes.shownWhen(stateLabel, isLive.or(lacksSpace.not()));
        Nodes.shownWhen(
                endpoint,
                slot.centerProperty()
                        .flatMap(Node::visibleProperty)
                        .map(hasBanner -> !hasBanner)
                        .orElse(false));
    }

    HBox bar() {
        return bar;
    }

    /** Shows the selected tab's state. A local cluster's tab has no workspace to show while it starts. */
    void show(Optional<Workspace> workspace, Optional<LocalViewModel> local) {
        shown = workspace;
        Banners next = workspace.map(Workspace::banners).orElse(welcomeBanners);
        if (!next.equals(banners)) {
            banners.set(Banners.Source.NOTICE, List.of());
            banners = next;
            endpoint.setText("");
            showNotices();
            hasBanner.bind(banners.hasBanner());
            paneButtons
                    .getChildren()
                    .setAll(workspace.map(Workspace::paneButtons).stream().toList());
        }
        slot.setCenter(banners);
        if (workspace.isPresent()) {
            showCluster(workspace.get());
        } else if (local.isEmpty()) {
            showState(Icon.HOME, "welcome.tab");
        } else if (local.get().hasFailedToStart()) {
            showState(Downtime.STOPPED.icon(), Downtime.STOPPED.labelKey());
        } else {
            showState(Icon.STARTING, "status.starting");
        }
    }

    /**
     * Sets or clears a cluster's notice. The notice is shown as a banner even while another cluster's tab is selected.
     */
    void notice(Object clusterId, Optional<Notice> notice, Runnable selectTab) {
        NoticeBanner previous = notices.remove(clusterId);
        notice.ifPresent(now -> {
            NoticeBanner view = previous == null ? new NoticeBanner() : previous;
            view.dismiss.setOnAction(_ -> {
                notice(clusterId, Optional.empty(), selectTab);
                now.markSeen().run();
            });
            view.open.setOnAction(_ -> {
                view.dismiss.fire();
                selectTab.run();
                now.open().run();
            });
            view.banner.display(Banner.Tone.INFO, now.message(), "", view.open, view.dismiss);
            notices.putFirst(clusterId, view);
        });
        showNotices();
    }

    private void showNotices() {
        banners.set(
                Banners.Source.NOTICE,
                notices.values().stream().map(view -> view.banner).toList());
    }

    private void showCluster(Workspace workspace) {
        Texts texts = workspace.texts();
        ClusterViewModel cluster = workspace.cluster();
        ConnectionStatus status = cluster.statusProperty().get();
        Optional<Downtime> downtime = cluster.downtime();
        if (workspace.isSnapshot()) {
            showState(Icon.BOOK, "status.snapshot");
        } else if (downtime.isPresent()) {
            showState(downtime.get().icon(), downtime.get().labelKey());
        } else if (cluster.isTryingOtherMembers()) {
            showState(Icon.STARTING, "status.connecting");
        } else {
            switch (status.state()) {
                case CONNECTING -> showState(Icon.STARTING, "status.connecting");
                case CATCHING_UP -> showState(Icon.STARTING, "status.catchingUp");
                case LIVE -> showConnected(cluster, Icon.LIVE, "status.live", "status.liveWithProblem");
                case NARROWED -> showConnected(cluster, Icon.REFRESH, "status.narrowed", "status.narrowedWithProblem");
                case OUTDATED -> showState(Icon.STALE, "status.outdated");
                case STALE ->
                    showOutage(
                            cluster.lacksData() ? TabMark.outage(cluster).orElseThrow() : "status.stale", age(status));
            }
        }
        endpoint.setText(status.endpoint()
                .filter(_ -> !workspace.isSnapshot() && !cluster.lacksData())
                .map(from -> source(cluster.memberName(from), from))
                .map(text -> cluster.session()
                        .access()
                        .via()
                        .map(tunnel ->
                                texts.get("status.viaSsh", text, tunnel.route().name()))
                        .orElse(text))
                .map(text -> status.state() == ConnectionStatus.State.NARROWED
                        ? texts.get("status.narrowed.why", text)
                        : text)
                .orElse(""));
    }

    private String source(String name, Endpoint from) {
        boolean isNameUnknown = name.equals(from.authority());
        if (isNarrow.get()) {
            return isNameUnknown ? name : context.texts().get("status.endpoint.short", name, from.authority());
        }
        if (isNameUnknown) {
            return context.texts().get("status.unnamedEndpoint", from);
        }
        return context.texts().get("status.endpoint", name, from);
    }

    private void showConnected(ClusterViewModel cluster, Icon healthy, String text, String textWithProblem) {
        if (cluster.source().isPast()) {
            showState(Icon.HISTORY, "status.past");
        } else if (cluster.health().criticalProblem().isPresent()) {
            showOutage(textWithProblem);
        } else {
            showState(healthy, text);
        }
    }

    private void showOutage(String text, Object... arguments) {
        showState(Icon.STALE, text, arguments);
        Nodes.toggleStyleClass(indicator, "outage", true);
    }

    private String age(ConnectionStatus status) {
        return status.since()
                .map(since -> context.texts()
                        .duration(Duration.between(since, context.clock().instant())))
                .orElse("");
    }

    private void showState(Icon state, String text, Object... arguments) {
        icon.show(state);
        Nodes.toggleStyleClass(indicator, "live", state == Icon.LIVE);
        Nodes.toggleStyleClass(indicator, "stale", state == Icon.STALE);
        Nodes.toggleStyleClass(indicator, "connecting", state == Icon.STARTING || state == Icon.REFRESH);
        Nodes.toggleStyleClass(indicator, "outage", false);
        stateLabel.setText(context.texts().get(text, arguments));
        isLive.set(state == Icon.LIVE);
    }

    /** A cluster's notice banner. It is reused for later notices, so that its buttons keep their place and focus. */
    private final class NoticeBanner {
        final Banner banner = new Banner();
        final Button open = Nodes.button(Icon.BELL, context.texts().get("notice.open"), () -> {}, Styles.SMALL);
        final Button dismiss = Nodes.button(Icon.CLOSE, context.texts().get("notice.close"), () -> {}, Styles.SMALL);

        NoticeBanner() {
            open.setId("notice");
            dismiss.setId("notice-close");
        }
    }
}
