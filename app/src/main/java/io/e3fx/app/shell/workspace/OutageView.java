package io.e3fx.app.shell.workspace;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.members.Downtime;
import io.e3fx.app.page.ConnectionStatus;
import io.e3fx.app.page.Link;
import io.e3fx.app.page.Page;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.session.members.MemberData;
import io.e3fx.app.ssh.ProcessTunnel;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.EmptyState;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.icons.Icon;
import java.time.Duration;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;

/**
 * Says why a page is not current, and offers remedies: in a banner, or in place of the keys if the page has none to
 * show.
 */
final class OutageView {

    private enum Remedy {
        START(Icon.START, "stale.start"),
        RETRY(Icon.RESTART, "retry"),
        SWITCH(Icon.CONNECT, "stale.showOther"),
        SIGN_IN(Icon.CONNECT, "stale.signIn"),
        REFRESH(Icon.REFRESH, "stale.refresh"),
        MEMBER_DATA(Icon.KEY, "stale.showMemberData"),
        EDIT(Icon.SETTINGS, "editConnection");

        private final Icon icon;
        private final String text;

        Remedy(Icon icon, String text) {
            this.icon = icon;
            this.text = text;
        }
    }

    /**
     * What to say about an outage.
     *
     * @param title the key of a text that takes the tab's name and the age of the outage
     */
    private record Outage(Banner.Tone tone, String title, String message, List<Remedy> remedies) {
        Outage(Banner.Tone tone, String title, String message, Remedy... remedies) {
            this(tone, title, message, List.of(remedies));
        }
    }

    private final Banner banner = new Banner();
    private final EmptyState state = new EmptyState();
    private final BooleanProperty replacesKeys = new SimpleBooleanProperty();
    private final Map<Remedy, Button> bannerButtons = new EnumMap<>(Remedy.class);
    private final Map<Remedy, Button> stateButtons = new EnumMap<>(Remedy.class);
    private final Page page;
    private final ClusterViewModel cluster;
    private final MemberDataViewModel memberData;
    private final Texts texts;

    /**
     * Creates the view, which shows nothing yet.
     *
     * @param memberData offers a member's local data when there is no quorum
     * @param refresh reloads the directories
     */
    OutageView(
            Page page,
            ClusterViewModel cluster,
            MemberDataViewModel memberData,
            Consumer<Link> follow,
            Runnable refresh) {
        this.page = page;
        this.cluster = cluster;
        this.memberData = memberData;
        this.texts = page.context().texts();
        state.setId("outage");
        for (Remedy remedy : Remedy.values()) {
            Runnable action = switch (remedy) {
                case START -> () -> page.host().startLocalCluster(cluster);
                case RETRY -> this::retry;
                case SWITCH ->
                    () -> page.host()
                            .showOtherCluster(
                                    cluster, cluster.session().access().forAnyCluster());
                case SIGN_IN -> () -> follow.accept(new Link.SignIn());
                case REFRESH -> refresh;
                case MEMBER_DATA -> memberData::show;
                case EDIT -> () -> page.host().editConnection(cluster);
            };
            bannerButtons.put(remedy, Nodes.button(remedy.icon, texts.get(remedy.text), action, Styles.SMALL));
            stateButtons.put(remedy, Nodes.button(remedy.icon, texts.get(remedy.text), action));
        }
    }

    Banner banner() {
        return banner;
    }

    /** The node to show while it {@linkplain #replacesKeys replaces the keys}. */
    Node state() {
        return state;
    }

    ObservableValue<Boolean> replacesKeys() {
        return replacesKeys;
    }

    /** Updates the view. Call it periodically, since the text includes the age of the data. */
    void update() {
        ConnectionStatus now = cluster.statusProperty().get();
        Optional<Outage> outage = cluster.isStarting() ? Optional.empty() : describe(now);
        outage.ifPresentOrElse(found -> display(found, now), banner::hide);
        boolean isKeyOpen = cluster.editor().stateProperty().get().shown().orElse(null) instanceof KeyRow;
        // A v2 user who is denied the start directory can still go to a permitted path.
        boolean mayReadOtherKeys = now.needsLogin()
                && now.failure().filter(EtcdException::needsLogin).isEmpty();
        replacesKeys.set(outage.isPresent() && cluster.lacksData() && !isKeyOpen && !mayReadOtherKeys);
    }

    private void display(Outage outage, ConnectionStatus now) {
        Instant present = page.context().clock().instant();
        String age = texts.duration(Duration.between(now.since().orElse(present), present));
        boolean lacksData = cluster.lacksData();
        String title = texts.get(
                lacksData ? outage.title() + ".noData" : outage.title(),
                page.host().tabName(cluster),
                age);
        List<Remedy> remedies = outage.remedies().stream()
                .filter(remedy -> remedy != Remedy.EDIT
                        || (lacksData && !cluster.memberActions().isLocal()))
                .filter(remedy -> remedy != Remedy.MEMBER_DATA || memberData.isOffered())
                .toList();
        banner.display(outage.tone(), title, outage.message(), buttons(remedies, bannerButtons));
        if (lacksData) {
            Icon icon = cluster.downtime()
                    .map(Downtime::icon)
                    .orElse(outage.tone() == Banner.Tone.INFO ? Icon.STARTING : Icon.WARNING);
            state.display(icon, title, outage.message(), buttons(remedies, stateButtons));
        }
    }

    private static Node[] buttons(List<Remedy> remedies, Map<Remedy, Button> buttons) {
        return remedies.stream().map(buttons::get).toArray(Node[]::new);
    }

    private Optional<Outage> describe(ConnectionStatus now) {
        return switch (now.state()) {
            case CONNECTING, CATCHING_UP, LIVE, NARROWED -> Optional.empty();
            case OUTDATED -> Optional.of(new Outage(now.tone(), "stale.outdated", "", Remedy.REFRESH));
            case STALE -> Optional.of(describeStale(now));
        };
    }

    private Outage describeStale(ConnectionStatus now) {
        Banner.Tone tone = now.tone();
        String message = cause(now);
        Optional<Downtime> downtime = cluster.downtime();
        if (downtime.isPresent()) {
            return now.isDifferentCluster()
                    ? describeDowntime(downtime.get(), tone, message)
                    : describeDowntime(downtime.get(), downtime.get().tone(), "");
        }
        if (cluster.isTryingOtherMembers()) {
            return new Outage(Banner.Tone.INFO, "stale.trying", withAddresses(texts.get("stale.trying.members")));
        }
        if (now.failure().filter(EtcdException::needsLogin).isPresent()) {
            return new Outage(tone, "stale.login", cluster.loginAdvice().orElse(message), Remedy.SIGN_IN);
        }
        if (now.needsLogin()) {
            String why = cluster.loginAdvice().orElseGet(() -> texts.get("stale.denied.why"));
            return new Outage(tone, "stale.denied", why, Remedy.SIGN_IN, Remedy.RETRY, Remedy.EDIT);
        }
        if (now.rollback().isPresent()) {
            return new Outage(tone, "stale.title", message);
        }
        if (now.isDifferentCluster() && !cluster.memberActions().isLocal()) {
            return new Outage(tone, "stale.other", withAddresses(message), Remedy.SWITCH, Remedy.EDIT);
        }
        Optional<MemberData> shown = memberData.shown();
        if (shown.isPresent()) {
            String source = texts.get(
                    "stale.memberData.source",
                    shown.get().endpoint(),
                    Texts.number(shown.get().revision()));
            String title = now.lacksQuorum() ? "stale.memberData" : "stale.title";
            return new Outage(tone, title, message + " " + source, Remedy.RETRY);
        }
        if (now.lacksQuorum()) {
            return new Outage(tone, "stale.noQuorum", message, Remedy.MEMBER_DATA, Remedy.RETRY);
        }
        return new Outage(tone, "stale.title", withAddresses(message), Remedy.RETRY, Remedy.EDIT);
    }

    private Outage describeDowntime(Downtime downtime, Banner.Tone tone, String message) {
        return switch (downtime) {
            case STOPPED -> new Outage(tone, "stale.stopped", message, Remedy.START);
            case CRASHED ->
                new Outage(
                        tone,
                        "stale.crashed",
                        String.join("\n", cluster.memberActions().crashCauses()),
                        Remedy.START);
            case DELETED -> new Outage(tone, "stale.deleted", message);
        };
    }

    /** The failure of the tunnel, if there is one, explains that of the connection. */
    private String cause(ConnectionStatus now) {
        return cluster.session()
                .access()
                .via()
                .flatMap(ProcessTunnel::failure)
                .map(ssh -> {
                    ShownErrors.logCause(ssh.kind());
                    return ssh.describe(texts::get);
                })
                .or(() -> now.failure().map(page.context().failureMessages()))
                .orElse("");
    }

    /** A page that has never connected knows no other addresses than the connection's. */
    private String withAddresses(String message) {
        if (!cluster.lacksData()) {
            return message;
        }
        String addresses = cluster.session().access().endpoints().stream()
                .map(String::valueOf)
                .collect(Collectors.joining(", "));
        return texts.join(texts.get("stale.tried", addresses), message);
    }

    private void retry() {
        cluster.reconnect();
        if (memberData.shown().isPresent()) {
            memberData.show();
        }
    }
}
