package io.e3fx.app.local;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cli.eject.Programs;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.launcher.cluster.ClusterMove;
import io.e3fx.launcher.cluster.ExtraFlags;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSettings;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import io.e3fx.launcher.cluster.spec.Security;
import io.e3fx.launcher.recovery.Backup;
import io.e3fx.os.OperatingSystem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.VBox;
import javafx.stage.Window;

/** Asks for the name and settings of a new cluster on this machine. */
public final class NewClusterDialog extends RequestDialog {

    /** Settings with a snapshot that {@code release} deletes if it was recovered into a temporary file. */
    private record Request(ClusterSpec spec, Runnable release) implements ClusterRequest {
        @Override
        public void discard() {
            release.run();
        }
    }

    private final List<String> taken;
    private final Function<String, Path> folders;
    private final Texts texts;
    private final BiConsumer<String, ClusterRequest> start;
    private final TextField name = new TextField();
    private final Label note = Nodes.paragraph("", "dialog-sentence");
    private final MemoryField memory;
    private final PortField port;
    private final CheckBox tls;
    private final CheckBox auth;
    private final ShareField share;
    private boolean wasAuthSelected;
    private final FlagsField flags;
    private List<String> validFlags = List.of();
    private ClusterSpec restorable = ClusterSpec.ANY;
    private ClusterSpec withFreePorts = ClusterSpec.ANY;
    private final FieldError nameError;
    private final BackupField backup;
    private final SeedField seed;
    private final InputCheck checking;

    private final ObjectProperty<Integer> members;

    /**
     * Creates the dialog.
     *
     * @param taken the names of existing clusters
     * @param folders returns the folder for a name
     * @param snapshot the suggested snapshot to start from, if any
     * @param revision where the recovery of {@code snapshot} stops, or {@link Backup#NEWEST}
     * @param start receives the name and the request, which it must discard in the end
     */
    public NewClusterDialog(
            Window owner,
            List<String> taken,
            Function<String, Path> folders,
            Optional<Path> snapshot,
            long revision,
            Background background,
            Texts texts,
            BiConsumer<String, ClusterRequest> start) {
        super(owner, Icon.CLUSTER, texts.get("newCluster.title"), texts.get("local.start"), texts.get("cancel"));
        this.taken = taken;
        this.folders = folders;
        this.texts = texts;
        this.start = start;
        checking = new InputCheck(this, background, texts);
        seed = new SeedField(owner, Optional.empty(), background, texts);
        onClosed(seed::discard);
        memory = new MemoryField(Optional.empty(), texts);
        flags = new FlagsField(List.of(), texts);
        port = new PortField(OptionalInt.empty(), texts);
        port.input().setPromptText(texts.get("clusterPort.automatic"));
        Controls ids = new Controls(texts, "new-cluster");
        tls = ids.id("tls", new CheckBox(texts.get("newCluster.tls")));
        auth = ids.id("auth", new CheckBox(texts.get("newCluster.auth")));
        List.of(tls, auth).forEach(option -> option.setWrapText(true));
        share = new ShareField(ClusterSettings.NONE, texts);
        share.selectedProperty().subscribe((_, isShared) -> requireAuth(isShared));
        Label access = Nodes.shownWhen(
                Nodes.paragraph("", "dialog-sentence"), tls.selectedProperty().or(auth.selectedProperty()));
        name.setId("new-cluster-name");
        // A cluster created from a snapshot gets different suggestions: a name other than the default cluster's, and
        // only one member, to save memory.
        name.setText(NewCluster.freeName(
                snapshot.isEmpty()
                        ? taken
                        : Stream.concat(taken.stream(), Stream.of(ClusterName.DEFAULT))
                                .toList()));
        members = new SimpleObjectProperty<>(snapshot.isEmpty() ? NewCluster.DEFAULT_SIZE : 1);
        Node sizes = Nodes.segmented(
                NewCluster.SIZES, members, size -> ids.id(size.toString(), new ToggleButton(size.toString())));
        backup = new BackupField(
                owner, "new-cluster", texts.get("newCluster.from"), snapshot, revision, background, texts);
        VBox nameField = field(texts.get("newCluster.name"), name);
        nameError = new FieldError(name);
        nameField.getChildren().add(nameError.node());
        widen();
        append(
                pair(nameField, Nodes.column("field", field(texts.get("newCluster.members"), sizes), note)),
                pair(memory, flags),
                pair(port, Nodes.column("field", tls, auth)),
                share,
                access,
                backup,
                seed);
        name.textProperty()
                .subscribe(typed -> access.setText(texts.get("newCluster.access", envCommand(typed.strip()))));
        members.subscribe(size -> note.setText(texts.get("newCluster.remark", NewCluster.faultTolerance(size))));
        backup.warningProperty()
                .subscribe(warns -> action().setText(texts.get(warns ? "newCluster.startAnyway" : "local.start")));
        onClosed(backup::discard);
        if (backup.needsReading()) {
            backup.read(() -> {});
        }
    }

    public void selectSharing() {
        share.selectedProperty().set(true);
    }

    private void requireAuth(boolean isRequired) {
        if (isRequired) {
            wasAuthSelected = auth.isSelected();
        }
        auth.setSelected(isRequired || wasAuthSelected);
        auth.setDisable(isRequired);
    }

    private static String envCommand(String cluster) {
        Shell shell = OperatingSystem.current().isWindows() ? Shell.POWERSHELL : Shell.SH;
        return shell.line(Programs.current().e3fx("env", cluster));
    }

    private static Node pair(VBox left, VBox right) {
        left.getStyleClass().add("dialog-half");
        right.getStyleClass().add("dialog-half");
        return Nodes.row("dialog-pair", Nodes.grow(left), Nodes.grow(right));
    }

    @Override
    protected Node firstFocus() {
        return name;
    }

    @Override
    protected void send() {
        String typed = name.getText().strip();
        switch (NewCluster.check(typed, taken)) {
            case VALID -> start(typed);
            case NO_NAME -> nameError.show(texts.get("newCluster.noName"));
            case TAKEN -> nameError.show(texts.get("newCluster.taken", typed));
        }
    }

    private void start(String cluster) {
        OptionalInt firstPort = port.value(members.get());
        if (firstPort.isEmpty() && !port.input().getText().isBlank()) {
            port.error().show(port.problem(members.get()));
            return;
        }
        ClusterSpec spec;
        try {
            spec = new ClusterSpec(
                            OptionalInt.of(members.get()),
                            firstPort,
                            backup.file().map(SavedCluster::new))
                    .withSecurity(new Security(tls.isSelected(), auth.isSelected()))
                    .withMemory(memory.value());
        } catch (IllegalArgumentException _) {
            memory.error().show(texts.get("clusterMemory.invalid"));
            return;
        }
        List<String> typed = flags.value();
        if (!typed.equals(validFlags)) {
            check(() -> ExtraFlags.check(typed), flags.error(), () -> validFlags = typed);
        } else if (backup.needsReading()) {
            backup.read(this::send);
        } else if (seed.needsReading()) {
            seed.read(this::send);
        } else if (spec.snapshot().isPresent() && !spec.equals(restorable)) {
            check(spec::checkSnapshot, backup.error(), () -> restorable = spec);
        } else if (firstPort.isPresent() && !spec.equals(withFreePorts)) {
            Path folder = folders.apply(cluster);
            ClusterSpec wanted = share.applyTo(spec);
            check(() -> ClusterMove.checkNew(folder, wanted), port.error(), () -> withFreePorts = spec);
        } else {
            ClusterSpec flagged = typed.isEmpty() ? spec : spec.withMemberFlags(Optional.of(typed));
            ClusterRequest request = seed.addTo(new Request(share.applyTo(flagged), backup.take()));
            close();
            start.accept(cluster, request);
        }
    }

    /** Runs the check in the background. If it passes, validates the input again, which may have changed meanwhile. */
    private void check(ClusterControl.Work check, FieldError error, Runnable passed) {
        action().setDisable(true);
        checking.run(
                () -> {
                    check.run();
                    return passed;
                },
                next -> {
                    action().setDisable(false);
                    error.clear();
                    next.run();
                    send();
                },
                problem -> {
                    action().setDisable(false);
                    error.show(problem);
                });
    }
}
