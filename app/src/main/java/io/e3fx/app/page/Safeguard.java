package io.e3fx.app.page;

import atlantafx.base.theme.Styles;
import io.e3fx.app.session.KubernetesGuard;
import io.e3fx.app.session.connection.ConnectionWriteRule;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.lease.Lease;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.plan.TtlRequests;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyBooleanWrapper;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

/**
 * Shows banners on the page of a read-only or production cluster, and confirms dangerous changes. The client enforces
 * read-only mode; this class only warns early. Confined to the FX thread.
 */
public final class Safeguard {

    private final ConnectionWriteRule writeRule;
    private final String address;
    private final ShownCluster cluster;
    private final PageContext context;
    private final PageHost host;
    private final Label production;
    private final Banner readOnly = new Banner();
    private final Button allow;
    private final Banner kubernetes = new Banner();
    private final Button lift;
    private final Button reinstate;
    private final VBox marks = new VBox();
    private final ReadOnlyBooleanWrapper isReadOnly = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper isProduction = new ReadOnlyBooleanWrapper();
    private final ReadOnlyBooleanWrapper areKeysReadOnly = new ReadOnlyBooleanWrapper();

    /** Creates the safeguard; {@link #follow} updates it once the cluster responds. */
    public Safeguard(ShownCluster cluster, PageContext context, PageHost host) {
        this.writeRule = cluster.session().writeRule();
        this.address = cluster.session().access().endpoints().getFirst().authority()
                + cluster.session().access().sshSuffix();
        this.cluster = cluster;
        this.context = context;
        this.host = host;
        production = Nodes.label(text("production.mark", address), "production-mark");
        production.setId("production-mark");
        production.setMaxWidth(Double.MAX_VALUE);
        allow = Nodes.button(Icon.EDIT, text("readOnly.allow"), this::allow, Styles.SMALL);
        allow.setId("allow-writing");
        readOnly.setId("read-only");
        lift = Nodes.button(Icon.EDIT, text("readOnly.lift"), this::confirmLift, Styles.SMALL);
        lift.setId("lift-guard");
        reinstate = Nodes.button(
                Icon.CHECK, text("readOnly.reinstate"), cluster.kubernetesGuard()::reinstate, Styles.SMALL);
        reinstate.setId("reinstate-guard");
        kubernetes.setId("kubernetes-guard");
        areKeysReadOnly.bind(isReadOnly.or(cluster.guardStateProperty().isEqualTo(KubernetesGuard.State.GUARDING)));
        marks.getChildren().add(production);
        if (cluster.session().access().isUnverified()) {
            Banner unchecked = new Banner();
            unchecked.setId("unchecked");
            unchecked.display(Banner.Tone.WARNING, text("unchecked.title"), text("unchecked.sentence"));
            marks.getChildren().add(unchecked);
        }
        Nodes.show(production, false);
        show();
    }

    /** The safeguard banners at the top of the page. */
    public VBox marks() {
        return marks;
    }

    /** Whether keys may not be changed: the connection is read-only, or they are Kubernetes keys. */
    public ReadOnlyBooleanProperty keysReadOnlyProperty() {
        return areKeysReadOnly.getReadOnlyProperty();
    }

    /** Whether the connection allows no change at all, including maintenance and accounts. */
    public ReadOnlyBooleanProperty readOnlyProperty() {
        return isReadOnly.getReadOnlyProperty();
    }

    /** Whether the cluster is marked as production. */
    public ReadOnlyBooleanProperty productionProperty() {
        return isProduction.getReadOnlyProperty();
    }

    /** Keeps the banners up to date. */
    public Subscription follow() {
        return Subscription.combine(
                cluster.guardStateProperty().subscribe(() -> show()),
                cluster.statusProperty().subscribe(_ -> {
                    if (writeRule.allowsWrites() == isReadOnly.get()) {
                        show();
                    }
                }));
    }

    public void setProduction(boolean isMarked) {
        isProduction.set(isMarked);
        Nodes.show(production, isMarked);
    }

    /** Whether keys may be changed; if not, the user sees a warning. */
    public boolean mayWrite() {
        if (cluster.source().isPast()) {
            host.warn(text("travel.readOnly"), text("travel.leave"), cluster::readLive);
            return false;
        }
        return allowsOrWarns(
                writeRule.allowsWrites() && cluster.kubernetesGuard().state() != KubernetesGuard.State.GUARDING);
    }

    /** Whether operations that change no keys are allowed; if not, the user sees a warning. */
    public boolean mayMaintain() {
        return allowsOrWarns(writeRule.allowsWrites());
    }

    private boolean allowsOrWarns(boolean isAllowed) {
        if (!isAllowed) {
            host.warn(text("problem.readOnly"));
        }
        return isAllowed;
    }

    /**
     * Checks the keys against the Kubernetes guard, then runs the change if it is allowed. Use this for changes that
     * bypass {@link ShownCluster#access}.
     */
    public void beforeChanging(List<Key> keys, Runnable change) {
        var _ = context.background()
                .request(
                        () -> {
                            cluster.kubernetesGuard().check(keys, List.of());
                            return change;
                        },
                        Runnable::run,
                        this::warn);
    }

    /**
     * Runs a bulk change. On a production cluster, the user must first type a confirmation word.
     *
     * @param what a description of the change
     */
    public void confirmIfProduction(String what, Runnable change) {
        if (isProduction.get()) {
            new ProductionDialog(host.window(), address, what, context.texts(), change).show();
        } else {
            change.run();
        }
    }

    /** Runs a TTL change, asking for confirmation first if it may detach any of the keys from a lease. */
    public void beforeDetaching(List<Key> paths, Runnable change) {
        if (cluster.session().leases().isEmpty()) {
            change.run();
            return;
        }
        var _ = context.background()
                .request(
                        () -> TtlRequests.firstExpiring(cluster.access(), paths),
                        leased -> {
                            if (leased.isPossible()) {
                                confirmDetach(leased, change);
                            } else {
                                change.run();
                            }
                        },
                        this::warn);
    }

    private void confirmDetach(TtlRequests.Expiring leased, Runnable change) {
        Optional<String> named = leased.first().map(key -> text("detach.key", key.key(), Lease.name(key.lease())));
        new Form(host.window(), Icon.WARNING, context.texts(), "detach")
                .destructive()
                .paragraph(named.orElse(text("detach.any")))
                .paragraph(named.isPresent() && leased.hasUnread() ? text("detach.others") : "")
                .confirm(change);
    }

    private void warn(EtcdException failure) {
        host.warn(context.failureMessages().apply(failure));
    }

    private void allow() {
        writeRule.allow();
        show();
        host.toast(text("readOnly.allowed"));
    }

    private void confirmLift() {
        new Form(host.window(), Icon.WARNING, context.texts(), "readOnly.lift", address)
                .destructive()
                .confirm(cluster.kubernetesGuard()::lift);
    }

    /** Updates the banners. The read-only banner takes precedence over the Kubernetes guard's. */
    private void show() {
        isReadOnly.set(!writeRule.allowsWrites());
        marks.getChildren().removeAll(readOnly, kubernetes);
        KubernetesGuard.State guard = cluster.guardStateProperty().get();
        if (writeRule.currentState() == ConnectionWriteRule.State.READ_ONLY) {
            marks.getChildren().add(readOnly);
            readOnly.display(Banner.Tone.INFO, text("readOnly.title"), text("readOnly.READ_ONLY"), allow);
        } else if (guard == KubernetesGuard.State.GUARDING) {
            marks.getChildren().add(kubernetes);
            kubernetes.display(Banner.Tone.WARNING, text("readOnly.title"), text("readOnly.KUBERNETES"), lift);
        } else if (guard == KubernetesGuard.State.LIFTED) {
            marks.getChildren().add(kubernetes);
            kubernetes.display(
                    Banner.Tone.DANGER, text("readOnly.lifted.title"), text("readOnly.lifted.sentence"), reinstate);
        }
    }

    private String text(String name, Object... facts) {
        Texts texts = context.texts();
        return texts.get(name, facts);
    }
}
