package io.e3fx.app.page;

import atlantafx.base.theme.Styles;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PopoverButton;
import io.e3fx.app.ui.WriteGate;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.KeyRow;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.task.Growth;
import io.e3fx.keyspace.tree.ExpiringKeys;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import javafx.beans.binding.Bindings;
import javafx.beans.binding.BooleanBinding;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/**
 * Shows badges (chips) that mark a read-only or production cluster, and asks the user to confirm dangerous changes.
 * Read-only mode is enforced by the client, and production by the {@link WriteGate}; this class only warns before a change
 * is attempted. Confined to the FX thread.
 */
public final class Safeguard {

    private final String address;
    private final ShownCluster cluster;
    private final PageContext context;
    private final PageHost host;
    private final HBox chips;
    private final Availability availability;
    private final BooleanProperty isReadOnly = new SimpleBooleanProperty();
    private final BooleanProperty isUnlocked = new SimpleBooleanProperty();
    private final WriteGate gate;
    private final ReadOnlyBooleanWrapper isMarked = new ReadOnlyBooleanWrapper();
    private Runnable lock = () -> {};
    private Runnable unlockTab = this::unlock;

    public Safeguard(ShownCluster cluster, Availability availability, PageContext context, PageHost host) {

        this.address = cluster.session().access().endpoints().getFirst().authority()
                + cluster.session().access().tunnelSuffix();
        this.cluster = cluster;
        this.context = context;
        this.host = host;
        gate = context.background().gate();

        this.availability = availability;
        isReadOnly.bind(availability.readOnly());
        chips = createChips();
    }

    /**
     * Registers the {@code ALLOW_CHANGES} and {@code PROTECT_KEYS} commands. The badges from {@code chips()} offer the
     * same actions.
     */
    public void register(CommandTable commands) {
        commands.on(AppCommand.ALLOW_CHANGES, this::allow)
                .on(AppCommand.PROTECT_KEYS, cluster.kubernetesGuard()::reinstate);
        commands.offerWhen(AppCommand.ALLOW_CHANGES, isReadOnly.or(isGuardIn(KubernetesGuard.State.GUARDING)));
        commands.offerWhen(AppCommand.PROTECT_KEYS, isGuardIn(KubernetesGuard.State.LIFTED));
    }

    /**
     * Returns the chips (small badges) that mark the cluster as read-only or production, for example. Each chip opens a
     * popover with an explanation.
     */
    public HBox chips() {
        return chips;
    }

    /** Whether {@link #chips} has shown any. They are added when they first apply. */
    public BooleanExpression hasChips() {
        return Bindings.isNotEmpty(chips.getChildren());
    }

    Availability availability() {
        return availability;
    }

    /** Whether the connection forbids changes, and the user has not allowed them. */
    public ReadOnlyBooleanProperty readOnlyProperty() {
        return isReadOnly;
    }

    /** Whether the cluster is marked as production. */
    public ReadOnlyBooleanProperty markedProperty() {
        return isMarked.getReadOnlyProperty();
    }

    /**
     * Sets whether the cluster is production.
     *
     * @param doubt if the cluster is not marked but may be production, a sentence that says so
     */
    public void setProduction(boolean isMarkedNow, Optional<String> doubt) {
        isMarked.set(isMarkedNow);
        var production = new WriteGate.Production(() -> host.title(cluster), doubt, host::window, context.texts());
        gate.setProduction(isMarkedNow || doubt.isPresent() ? Optional.of(production) : Optional.empty());
    }

    /** Sets the action that makes all pages of the tab read-only again. */
    public void setOnLock(Runnable action) {
        lock = action;
    }

    /** Sets the action that {@linkplain #unlock unlocks} all pages of the tab. */
    public void setOnUnlock(Runnable action) {
        unlockTab = action;
    }

    /** Allows changes on this page of a read-only connection. */
    public void unlock() {
        cluster.session().writeRule().allow();
        isUnlocked.set(true);
        availability.update();
    }

    /** Applies the connection's safeguards, which ends the effect of Allow changes on a read-only one. */
    public void setCautions(Set<WriteCaution> cautions) {
        cluster.session().setCautions(cautions);
        isUnlocked.set(false);
        availability.update();
    }

    /** Whether keys may be changed; if not, the user sees a warning. */
    public boolean mayWrite() {
        return allows(Need.DELETE);
    }

    /** Whether an operation of this kind can run; if not, shows the reason to the user. */
    public boolean allows(Need need) {
        availability.denial(need).getValue().ifPresent(this::explain);
        return !availability.isDenied(need);
    }

    private void explain(String denial) {
        if (cluster.source().isPast()) {
            host.warn(denial, text("travel.leave"), cluster::readLive);
        } else {
            host.warn(denial);
        }
    }

    /**
     * Runs the change if the Kubernetes guard allows changing these keys. Use this for changes that bypass
     * {@link ShownCluster#access}, which has the guard built in.
     */
    public void beforeChanging(List<TreePath> keys, Runnable change) {
        var _ = context.background()
                .request(
                        () -> {
                            cluster.kubernetesGuard().check(keys, List.of());
                            return change;
                        },
                        gate.<Runnable>carry(Runnable::run),
                        this::warn);
    }

    /** Runs a change of this size. If it will not fit the quota, runs {@code anyway} instead if the user insists. */
    public void beforeWriting(Growth growth, Runnable change, Runnable anyway) {
        boolean deletes = growth.onlyDeletes();
        availability
                .overflow(growth)
                .ifPresentOrElse(
                        overflow -> new Form(
                                        host.window(),
                                        Icon.WARNING,
                                        context.texts(),
                                        deletes ? "overflow.delete" : "overflow")
                                .destructive()
                                .paragraph(overflow.describe(context.texts()))
                                .paragraph(text(deletes ? "overflow.delete.advice" : "overflow.advice"))
                                .continuing(gate)
                                .confirm(anyway),
                        change);
    }

    /** Runs a write that only changes a node's TTL, after at most one question. */
    public void beforeChangingTtl(KeyNode node, Write write, Runnable change) {
        // A v2 directory expires with all its keys.
        Impact impact = node instanceof KeyRow ? Impact.ONE_KEY : Impact.BULK;
        Runnable confirm = () -> gate.confirm(impact, describeTtl(node.path(), write.ttl()), change);
        if (node.lease() == 0) {
            confirm.run();
        } else {
            beforeDetaching(write, confirm);
        }
    }

    private String describeTtl(TreePath path, Ttl ttl) {
        if (ttl instanceof Ttl.OnLease(long lease)) {
            return text("ttl.question.lease", path, Lease.hexId(lease));
        }
        return ttl.toSeconds()
                .map(time ->
                        text("ttl.question.set", path, context.texts().duration(Duration.ofSeconds(time.seconds()))))
                .orElseGet(() -> text("ttl.question.remove", path));
    }

    /** Runs a write that replaces a key's TTL, asking for confirmation first if the key has a lease. */
    public void beforeDetaching(Write write, Runnable change) {
        boolean removesTtl = write instanceof Write.Put put && put.ttl().equals(Ttl.NONE);
        beforeDetaching(List.of(cluster.session().access().path(write.key())), removesTtl, change);
    }

    /** Runs a TTL change, asking for confirmation first if it may detach any of the keys from a lease. */
    public void beforeDetaching(List<TreePath> paths, boolean removesTtl, Runnable change) {
        if (cluster.session().leases().isEmpty()) {
            change.run();
            return;
        }
        var _ = context.background()
                .request(
                        () -> ExpiringKeys.find(cluster.access(), paths),
                        gate.carry((ExpiringKeys leased) -> {
                            Runnable ask = () -> confirmDetach(leased, removesTtl, Impact.ofKeys(paths.size()), change);
                            boolean replacesOwnTtl = !leased.hasUnread()
                                    && leased.first()
                                            .filter(key -> cluster.hasGranted(key.lease()))
                                            .isPresent();
                            if (replacesOwnTtl) {
                                confirmIfInUse(leased, ask, change);
                            } else if (leased.mayExist()) {
                                ask.run();
                            } else {
                                change.run();
                            }
                        }),
                        this::warn);
    }

    /** A lease that this tab has granted is just the key's TTL, unless it has been put to another use since. */
    private void confirmIfInUse(ExpiringKeys leased, Runnable ask, Runnable change) {
        ClusterLeases leases = cluster.session().leases().orElseThrow();
        KeyNode key = leased.first().orElseThrow();
        var _ = context.background()
                .request(
                        () -> leases.isOnlyTtlOf(key.lease(), key.path().key()),
                        gate.carry((Boolean isOnlyTtl) -> (isOnlyTtl ? change : ask).run()),
                        this::warn);
    }

    private void confirmDetach(ExpiringKeys leased, boolean removesTtl, Impact impact, Runnable change) {
        Optional<String> named = leased.first().map(key -> text("detach.key", key.path(), Lease.hexId(key.lease())));
        new Form(host.window(), Icon.WARNING, context.texts(), removesTtl ? "detach.remove" : "detach")
                .destructive()
                .paragraph(named.orElse(text("detach.any")))
                .paragraph(named.isPresent() && leased.hasUnread() ? text("detach.others") : "")
                .paragraph(removesTtl ? "" : text("detach.unrenewed"))
                .writing(gate, impact)
                .confirm(change);
    }

    private void warn(EtcdException failure) {
        host.warn(context.failureMessages().apply(failure));
    }

    private void allow() {
        if (isReadOnly.get()) {
            unlockTab.run();
            host.toast(text("readOnly.allowed"));
        } else {
            new Form(host.window(), Icon.WARNING, context.texts(), "readOnly.lift", address)
                    .destructive()
                    .confirm(cluster.kubernetesGuard()::lift);
        }
    }

    /**
     * Whether the Kubernetes guard is in the given state. Always false on a read-only connection, where the read-only
     * badge replaces the guard's badge.
     */
    private BooleanBinding isGuardIn(KubernetesGuard.State state) {
        return isReadOnly.not().and(cluster.guardStateProperty().isEqualTo(state));
    }

    private HBox createChips() {
        Node unverified = chip("unchecked", Icon.WARNING, "unchecked.title", "unchecked.sentence");
        Nodes.show(unverified, cluster.session().access().isUnverified());
        Button allow = action("allow-writing", Icon.EDIT, AppCommand.ALLOW_CHANGES.textKey(), this::allow);
        Button forbid = action("forbid-writing", Icon.BOOK, "readOnly.lock", () -> lock.run());
        Button lift = action("lift-guard", Icon.EDIT, "readOnly.lift", this::allow);
        Button protect = action(
                "reinstate-guard", Icon.CHECK, AppCommand.PROTECT_KEYS.textKey(), cluster.kubernetesGuard()::reinstate);
        HBox row = Nodes.row("safeguards");
        Nodes.addLazily(
                row,
                Nodes.shownWhen(
                        chip("kubernetes-guard", Icon.BOOK, "readOnly.guarded.title", "readOnly.KUBERNETES", lift),
                        isGuardIn(KubernetesGuard.State.GUARDING)),
                Nodes.shownWhen(
                        chip(
                                "guard-lifted",
                                Icon.WARNING,
                                "readOnly.lifted.title",
                                "readOnly.lifted.sentence",
                                protect),
                        isGuardIn(KubernetesGuard.State.LIFTED)),
                Nodes.shownWhen(
                        chip("read-only", Icon.BOOK, "readOnly.title", "readOnly.READ_ONLY", allow), isReadOnly),
                Nodes.shownWhen(
                        chip(
                                "changes-allowed",
                                Icon.EDIT,
                                "readOnly.unlocked.title",
                                "readOnly.unlocked.sentence",
                                forbid),
                        isUnlocked),
                unverified,
                Nodes.shownWhen(chip("production-mark", Icon.ERROR, "production.mark", "production.effect"), isMarked));
        return row;
    }

    private Node chip(String id, Icon icon, String title, String sentence, Node... actions) {
        VBox content = new VBox(Nodes.paragraph(text(sentence, address)));
        content.getChildren().addAll(actions);
        Button chip = new PopoverButton(content, VPos.BOTTOM);
        chip.setId(id);
        chip.setText(text(title));
        chip.setGraphic(icon.view());
        chip.setAccessibleHelp(text(sentence, address));
        return chip;
    }

    private Button action(String id, Icon icon, String name, Runnable run) {
        Button button = Nodes.button(icon, text(name), run, Styles.SMALL);
        button.setId(id);
        return button;
    }

    private String text(String name, Object... arguments) {
        return context.texts().get(name, arguments);
    }
}
