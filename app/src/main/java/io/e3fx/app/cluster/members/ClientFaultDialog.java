package io.e3fx.app.cluster.members;

import io.e3fx.app.page.Page;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.client.admin.ClientFault;
import io.e3fx.client.admin.ClientFault.Kind;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.text.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;

/** Prompts for a fault that affects a member's clients. Fields that the selected kind does not use are disabled. */
public record ClientFaultDialog(Page page, Consumer<ClusterCommand> send) {

    /** Without a member, the dialog is for all of them, and suggests making them slow. */
    public void show(Optional<String> member) {
        Controls ui = page.controls("clientFault");
        ComboBox<Kind> kind = ui.choice("kind", List.of(Kind.values()), one -> ui.text(one.name()));
        Label effect = Nodes.paragraph("", "remark");
        TextField time = ui.input("duration", "60s");
        TextField delay = ui.input("delay", "200ms");
        TextField prefix = ui.input("prefix", ui.text("all"));
        TextField lease = ui.input("lease", ui.text("all"));
        CheckBox everywhere = ui.checkBox("everywhere", false);
        Nodes.show(everywhere, member.isPresent());
        kind.setValue(member.isPresent() ? Kind.LOSE_RESPONSES : Kind.DELAY);
        kind.valueProperty().subscribe(now -> {
            effect.setText(ui.text(now.name() + ".remark"));
            time.setDisable(!now.hasDuration());
            delay.setDisable(now != Kind.DELAY);
            prefix.setDisable(!now.takesPrefix());
            lease.setDisable(now != Kind.EXPIRE_LEASES);
            everywhere.setDisable(now == Kind.EXPIRE_LEASES);
        });
        page.form(Icon.WARNING, "clientFault", member.orElseGet(() -> ui.text("allMembers")))
                .input(ui.text("kind"), kind)
                .add(effect)
                .input(ui.text("duration"), time)
                .input(ui.text("delay"), delay)
                .input(ui.text("prefix"), prefix)
                .input(ui.text("lease"), lease)
                .add(everywhere)
                .require(time, () -> isWithin(time, ClientFault.MAX_DURATION), ui.text("duration.invalid"))
                .require(delay, () -> isWithin(delay, ClientFault.MAX_DELAY), ui.text("delay.invalid"))
                .require(
                        lease,
                        () -> text(lease).isEmpty() || ClientFault.isLeaseId(text(lease)),
                        ui.text("lease.invalid"))
                .require(
                        kind,
                        () -> kind.getValue() != Kind.EXPIRE_LEASES
                                || page.cluster().guardStateProperty().getValue() != KubernetesGuard.State.GUARDING,
                        ui.text("guarded"))
                .confirm(() -> inject(new ClusterCommand.Inject(
                        member.filter(_ -> everywhere.isDisable() || !everywhere.isSelected()),
                        new ClientFault(
                                kind.getValue(),
                                text(prefix),
                                delay.isDisable() ? Duration.ZERO : duration(delay),
                                text(lease)),
                        duration(time))));
    }

    private void inject(ClusterCommand.Inject command) {
        ClientFault fault = command.fault();
        String name = "clientFault." + fault.kind().name();
        if (!fault.kind().destroysData()) {
            String what = new CommandNames(page.context().texts()).of(command);
            page.gate().confirm(Impact.NO_KEY, what, () -> send.accept(command));
        } else if (page.safeguard().mayWrite()) {
            String leases =
                    !fault.lease().isEmpty() ? "oneLease" : fault.prefix().isEmpty() ? "allLeases" : "someLeases";
            page.form(Icon.WARNING, name, page.text("clientFault." + leases, fault.lease(), fault.prefix()))
                    .destructive()
                    .writing(page.gate(), Impact.BULK)
                    .confirm(() -> send.accept(command));
        }
    }

    private static String text(TextField field) {
        return field.isDisable() ? "" : field.getText();
    }

    /** Parses the field, or its prompt text if the field is blank or disabled. Returns zero if the text is invalid. */
    private static Duration duration(TextField field) {
        return Durations.parse(
                        text(field).isBlank()
                                ? field.getPromptText()
                                : text(field).strip())
                .orElse(Duration.ZERO);
    }

    private static boolean isWithin(TextField field, Duration max) {
        return duration(field).compareTo(max) <= 0 && duration(field).toMillis() > 0;
    }
}
