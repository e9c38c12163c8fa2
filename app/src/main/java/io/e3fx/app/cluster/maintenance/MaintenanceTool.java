package io.e3fx.app.cluster.maintenance;

import atlantafx.base.theme.Styles;
import io.e3fx.app.cluster.maintenance.MaintenanceViewModel.Action;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.session.maintenance.ClusterMaintenance;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PathField;
import io.e3fx.app.ui.SavePrompt;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Retries;
import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.LastSnapshot;
import io.e3fx.launcher.cluster.OmittedKeys;
import io.e3fx.launcher.health.Finding;
import java.io.File;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.ComboBox;
import javafx.scene.control.Label;
import javafx.scene.control.MenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.TextField;

/** Offers the maintenance operations, and explains and confirms each before it runs. Confined to the FX thread. */
public final class MaintenanceTool {

    /** Compacts, defragments and disarms NOSPACE. */
    public static final AppCommand RECLAIM = new AppCommand(
            "reclaimSpace", Icon.REFRESH, "Shortcut+Shift+R", AppCommand.Place.CLUSTER, Needs.of(Need.MAINTAIN));

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss");
    private static final DateTimeFormatter FILE_TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd-HHmmss");

    /** In code points of up to four bytes, so that a file name stays below 255 bytes. */
    private static final int MAX_CLUSTER_NAME_LENGTH = 50;

    private final Page page;
    private final MembersViewModel members;
    private final Controls ui;
    private final BooleanSupplier showsV2;
    private final Runnable showProgress;
    private final Consumer<Finding.Compared> compared;
    private final MaintenanceViewModel model;
    private final MaintenanceView view;

    /** Only a local cluster stores its last snapshot. That of another is known while the tab is open. */
    private volatile Optional<Path> lastSaved = Optional.empty();

    /**
     * Creates the tool.
     *
     * @param showsV2 whether the tab shows the v2 keys, whose page borrows this tool
     * @param showProgress opens the page that holds the {@link #view}
     * @param compared receives the result of a consistency check
     */
    public MaintenanceTool(
            Page page,
            MembersViewModel members,
            ClusterMaintenance maintenance,
            CommandTable commands,
            BooleanSupplier showsV2,
            Runnable showProgress,
            Consumer<Finding.Compared> compared) {
        this.compared = compared;
        this.page = page;
        this.members = members;
        this.showsV2 = showsV2;
        this.showProgress = showProgress;
        ui = page.controls("maintenance");
        PageContext context = page.context();
        model = new MaintenanceViewModel(
                maintenance,
                members.clusterProperty()::get,
                page.cluster().localCluster(),
                context.background(),
                members.advice(context.texts()),
                context.failureMessages());
        Button restore = ui.button("restore", this::restore);
        page.scope().watch(page.availability().denied(Need.READ), restore::setDisable);
        view = new MaintenanceView(
                model, this::confirm, restore, result -> page.host().copy(result, ui.text("copied")), ui);
        var isReadOnly = page.availability().denied(Need.MAINTAIN);
        var denial = page.availability().denial(Need.INSPECT);
        page.scope().add(model::cancel);
        page.scope().onChange(model::checkAlarms, members.clusterProperty());
        page.scope()
                .watch(
                        model.outcomeProperty(),
                        outcome -> view.showFinishTime(
                                outcome.isEmpty()
                                        ? ""
                                        : TIME.format(context.clock().instant().atZone(ZoneId.systemDefault()))));
        page.scope()
                .onChange(
                        () -> view.update(isReadOnly.getValue(), denial.getValue()),
                        members.clusterProperty(),
                        isReadOnly,
                        denial,
                        model.progressProperty(),
                        model.outcomeProperty());
        commands.on(RECLAIM, () -> confirm(Action.RECLAIM)).enableWhen(RECLAIM, view.enabled(Action.RECLAIM));
        // Omit RECLAIM, which the palette already lists as a menu command.
        commands.offer(() -> Stream.of(Action.values())
                .filter(action ->
                        action != Action.RECLAIM && view.enabled(action).getValue())
                .map(action -> new PaletteAction(ui.text("title"), ui.text(action + ".title"), () -> confirm(action)))
                .toList());
    }

    public MaintenanceView view() {
        return view;
    }

    /** Creates a button that disarms only NOSPACE, because a CORRUPT alarm protects the data. */
    public Button disarmNoSpaceButton() {
        Button disarm = Nodes.button(
                Icon.CHECK,
                ui.text("disarmNoSpace"),
                () -> {
                    Form form =
                            page.form(Icon.WARNING, "maintenance.disarmNoSpace").focusingCancel();
                    confirming(form, Action.DISARM, () -> model.disarm(Set.of(Alarm.Kind.NOSPACE)))
                            .run();
                },
                Styles.SMALL);
        disarm.setId("disarm-nospace");
        disarm.disableProperty().bind(view.enabled(Action.DISARM).map(isEnabled -> !isEnabled));
        return disarm;
    }

    /** Creates the maintenance section of a member's menu. */
    public List<MenuItem> items(ObservedMember member) {
        MenuItem defragment = Nodes.menuItem(ui.text("DEFRAGMENT"), () -> confirmDefragment(member));
        defragment.setId("defragment-" + member.name());
        defragment.setDisable(!view.enabled(Action.DEFRAGMENT).getValue()
                || !includes(model.members().ready(), member));
        if (isLeader(member)) {
            MenuItem transfer = Nodes.menuItem(ui.text("MOVE_LEADER"), () -> confirm(Action.MOVE_LEADER));
            transfer.setId("transfer-leadership-" + member.name());
            transfer.setDisable(!view.enabled(Action.MOVE_LEADER).getValue());
            return List.of(new SeparatorMenuItem(), defragment, transfer);
        }
        // A local member has its own Make leader command, which also works in the v2 keyspace.
        if (members.actions().isLocal()) {
            return List.of(new SeparatorMenuItem(), defragment);
        }
        MenuItem lead = Nodes.menuItem(ui.text("makeLeader"), () -> confirm(Action.MOVE_LEADER, Optional.of(member)));
        lead.setId("make-leader-" + member.name());
        lead.setDisable(!view.enabled(Action.MOVE_LEADER).getValue()
                || !includes(model.members().leaderCandidates(), member));
        return List.of(new SeparatorMenuItem(), defragment, lead);
    }

    private static boolean includes(List<ObservedMember> members, ObservedMember member) {
        return members.stream().anyMatch(each -> each.id().equals(member.id()));
    }

    private static boolean isLeader(ObservedMember member) {
        return member.observedState() == ObservedMember.ObservedState.LEADER;
    }

    private void confirmDefragment(ObservedMember member) {

        Runnable start = () -> start(() -> model.defragmentMember(member));
        boolean stallsOthers = isLeader(member) && !members.actions().isLocal();
        page.form(Icon.WARNING, "maintenance.defragmentMember", member.name())
                .focusingCancel()
                .paragraph(stallsOthers ? ui.text("defragmentMember.leader", member.name()) : "")
                .paragraph(ui.texts().join(model.missingVoters(), model.tolerance()))
                .writing(page.gate(), Impact.BULK)
                .confirm(start);
    }

    private void confirm(Action action) {
        confirm(action, Optional.empty());
    }

    private void confirm(Action action, Optional<ObservedMember> nextLeader) {
        Icon icon = switch (action) {
            case SNAPSHOT -> Icon.SAVE;
            case CHECK -> Icon.CHECK;
            case RECLAIM, COMPACT, DEFRAGMENT, MOVE_LEADER, DISARM -> Icon.WARNING;
        };
        Form form = page.form(icon, "maintenance." + action);
        Runnable show = switch (action) {
            case RECLAIM -> confirming(form, action, reclaim(form));
            case COMPACT -> confirming(form, action, compact(form));
            case SNAPSHOT -> snapshot(form);
            case MOVE_LEADER -> confirming(form, action, moveLeader(form, nextLeader));
            case DEFRAGMENT -> confirming(form.focusingCancel(), action, model::defragment);
            case DISARM -> confirming(form.focusingCancel(), action, () -> model.disarm(Set.of(Alarm.Kind.values())));
            case CHECK -> confirming(form, action, () -> model.checkConsistency(compared));
        };
        form.paragraph(model.caveat(action));
        show.run();
    }

    /** Returns a command that shows the form, and starts the operation once the user has confirmed it. */
    private Runnable confirming(Form form, Action action, Runnable operation) {
        form.writing(page.gate(), action.isRead() ? Impact.NONE : Impact.BULK);
        return () -> form.confirm(() -> start(operation));
    }

    private void start(Runnable operation) {
        // Show the progress first, which moves the focus away from the button. The operation disables that button,
        // and JavaFX would otherwise focus the next one.
        showProgress.run();
        operation.run();
    }

    private Runnable reclaim(Form form) {
        long revision = model.latestRevision();
        for (String step : List.of("compact", "defragment", "disarm")) {
            form.paragraph(ui.text("RECLAIM.step." + step, Texts.number(revision)));
        }
        if (page.cluster().kubernetesGuard().state() == KubernetesGuard.State.GUARDING) {
            form.paragraph(ui.text("RECLAIM.kubernetes"));
        }
        form.destructive().enabledIf(model.members().missingVoters().isEmpty());
        return () -> model.reclaim(revision);
    }

    private Runnable compact(Form form) {
        TextField typed = ui.id("typed", new TextField(Long.toString(model.latestRevision())));
        form.destructive()
                .input(ui.text("COMPACT.field", typed.getText()), typed)
                .check(() -> revision(typed) > 0 && revision(typed) <= model.latestRevision()
                        ? Optional.empty()
                        : Optional.of(ui.text("COMPACT.wrong", Long.toString(model.latestRevision()))));
        return () -> model.compact(revision(typed));
    }

    private static long revision(TextField typed) {
        try {
            return Long.parseLong(typed.getText().strip());
        } catch (NumberFormatException _) {
            return 0;
        }
    }

    /** Returns a command that shows the form, which stays open until it is settled which file may be replaced. */
    private Runnable snapshot(Form form) {
        Optional<KnownCluster> local = page.cluster().localCluster();
        // The page's title ends with "v3", but a local cluster's file can have both keyspaces.
        String cluster = local.map(known -> page.text("local.tab", known.name()))
                .orElseGet(() -> page.host().title(page.cluster()));
        LocalDateTime now = LocalDateTime.ofInstant(page.context().clock().instant(), ZoneId.systemDefault());
        PathField file = new PathField("maintenance-typed", ui.texts());
        SavePrompt prompt =
                SavePrompt.attach(form, file, ui.texts(), page.context().background());
        file.textField().setText(new File(System.getProperty("user.home"), snapshotName(cluster, now)).getPath());
        form.input(ui.text("SNAPSHOT.field"), file)
                .focusing(file.textField())
                .require(file.textField(), () -> file.path().isPresent(), ui.text("SNAPSHOT.wrong"));
        CheckBox withV2 = ui.checkBox("withV2", false);
        if (local.isPresent()) {
            Label omits = Nodes.paragraph(ui.text("SNAPSHOT.omitsLocal"), "dialog-sentence");
            omits.setVisible(false);
            form.add(omits);
            var _ = page.context()
                    .background()
                    .runInterruptibly(() -> OmittedKeys.mayHaveV2Keys(local.get()), omits::setVisible);
            form.add(Nodes.column("field", withV2, Nodes.paragraph(ui.text("withV2.remark"), "remark")));
            TextField path = file.textField();
            withV2.selectedProperty()
                    .subscribe((_, isSelected) ->
                            path.setText(path.getText().replaceFirst("\\.(db|e3fx)$", isSelected ? ".e3fx" : ".db")));
            withV2.setSelected(
                    showsV2.getAsBoolean() || page.counts().getValue().hasOnlyV2Keys());
        } else if (page.counts().getValue().snapshotOmitsKeys()) {
            form.paragraph(ui.text("SNAPSHOT.omits"));
        }
        return () -> form.submit(done -> prompt.confirm(
                file.path().orElseThrow(),
                false,
                target -> {
                    form.close();
                    if (withV2.isSelected()) {
                        start(() ->
                                model.saveBothKeyspaces(local.orElseThrow(), target, saved -> remember(local, saved)));
                    } else {
                        start(() -> model.snapshot(target, omitsV2Keys(), saved -> remember(local, saved)));
                    }
                },
                problem -> done.accept(Optional.of(problem))));
    }

    /** Runs on the thread that has saved the file. */
    private void remember(Optional<KnownCluster> local, Path snapshot) {
        local.ifPresentOrElse(known -> new LastSnapshot(known).set(snapshot), () -> lastSaved = Optional.of(snapshot));
    }

    private void restore() {
        Optional<LastSnapshot> stored = page.cluster().localCluster().map(LastSnapshot::new);
        page.context().background().run(() -> stored.isPresent() ? stored.get().find() : lastSaved, last -> {
            // A double click must not open two dialogs.
            if (!Dialogs.isAnyOpen(page.host().window())) {
                page.host().compareWithSnapshot(page.cluster(), last);
            }
        });
    }

    /** A local cluster is asked, because it also reports hidden keys. */
    private Retries.Call<Boolean> omitsV2Keys() {
        Optional<KnownCluster> local = page.cluster().localCluster();
        boolean servesV2 = page.counts().getValue().snapshotOmitsKeys();
        return () -> local.isPresent() ? OmittedKeys.mayHaveV2Keys(local.get()) : servesV2;
    }

    /** Returns a name that is valid on every file system, and needs no quotes in a shell. */
    static String snapshotName(String cluster, LocalDateTime time) {
        String name = cluster.replaceAll("[^\\p{L}\\p{M}\\p{N}._]+", "-");
        int length = Math.min(name.codePointCount(0, name.length()), MAX_CLUSTER_NAME_LENGTH);
        return ("etcd-" + name.substring(0, name.offsetByCodePoints(0, length)) + "-" + FILE_TIME.format(time) + ".db")
                .replaceAll("-+", "-");
    }

    private Runnable moveLeader(Form form, Optional<ObservedMember> selected) {
        ComboBox<ObservedMember> next =
                ui.choice("MOVE_LEADER.field", model.members().leaderCandidates(), ObservedMember::name);
        selected.ifPresent(member -> next.setValue(next.getItems().stream()
                .filter(candidate -> candidate.id().equals(member.id()))
                .findFirst()
                .orElse(member)));
        form.input(ui.text("MOVE_LEADER.field"), next)
                .require(
                        next,
                        () -> next.getValue() != null
                                && includes(model.members().leaderCandidates(), next.getValue()),
                        ui.text("MOVE_LEADER.wrong"));
        return () -> model.moveLeader(next.getValue());
    }
}
