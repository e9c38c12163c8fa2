package io.e3fx.app.local;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.launcher.cluster.ExtraFlags;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterName;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import io.e3fx.launcher.cluster.spec.SavedCluster;
import io.e3fx.launcher.cluster.spec.Security;
import io.e3fx.launcher.recovery.Backup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Node;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.ToggleButton;
import javafx.stage.Window;

/** Asks for the name and settings of a new cluster on this machine. */
public final class NewClusterDialog extends RequestDialog {

    /** Starts the new cluster. */
    @FunctionalInterface
    public interface Starter {
        /** Must run {@code release}, which deletes a recovered snapshot, once that is no longer needed. */
        void start(String name, ClusterSpec spec, Runnable release);
    }

    private final List<String> taken;
    private final Texts texts;
    private final Starter start;
    private final TextField name = new TextField();
    private final Label note = Nodes.paragraph("", "dialog-sentence");
    private final MemoryField memory;
    private final CheckBox tls;
    private final CheckBox auth;
    private final FlagsField flags;
    private List<String> validFlags = List.of();
    private final BackupField backup;
    private final SeedField seed;
    private final Latest checking;

    private final ObjectProperty<Integer> members;

    /**
     * Creates the dialog.
     *
     * @param taken the names of existing clusters
     * @param snapshot the suggested snapshot to start from, if any
     * @param revision where the recovery of {@code snapshot} stops, or {@link Backup#NEWEST}
     */
    public NewClusterDialog(
            Window owner,
            List<String> taken,
            Optional<Path> snapshot,
            long revision,
            Background background,
            Texts texts,
            Starter start) {
        super(owner, Icon.CLUSTER, texts.get("newCluster.title"), texts.get("local.start"), texts.get("cancel"));
        this.taken = taken;
        this.texts = texts;
        this.start = start;
        checking = new Latest(background);
        seed = new SeedField(owner, background, texts);
        onClosed(seed::discard);
        memory = new MemoryField(Optional.empty(), texts);
        flags = new FlagsField(List.of(), texts);
        Controls ids = new Controls(texts, "new-cluster");
        tls = ids.id("tls", new CheckBox(texts.get("newCluster.tls")));
        auth = ids.id("auth", new CheckBox(texts.get("newCluster.auth")));
        Label access = Nodes.shownWhen(
                Nodes.paragraph(texts.get("newCluster.access"), "dialog-sentence"),
                tls.selectedProperty().or(auth.selectedProperty()));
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
        backup = new BackupField(owner, snapshot, revision, background, texts, this::showError);
        append(
                field(texts.get("newCluster.name"), name),
                field(texts.get("newCluster.members"), sizes),
                note,
                memory,
                tls,
                auth,
                access,
                flags,
                backup,
                seed);
        members.subscribe(size -> note.setText(texts.get("newCluster.remark", NewCluster.faultTolerance(size))));
        backup.warningProperty()
                .subscribe(warns -> action().setText(texts.get(warns ? "newCluster.startAnyway" : "local.start")));
        onClosed(checking::cancel);
        onClosed(backup::discard);
        if (backup.needsReading()) {
            backup.read(() -> {});
        }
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
            case NO_NAME -> showError(texts.get("newCluster.noName"));
            case TAKEN -> showError(texts.get("newCluster.taken", typed));
        }
    }

    private void start(String cluster) {
        ClusterSpec spec;
        try {
            spec = new ClusterSpec(
                            OptionalInt.of(members.get()),
                            OptionalInt.empty(),
                            Optional.empty(),
                            backup.file().map(SavedCluster::new))
                    .withSecurity(new Security(tls.isSelected(), auth.isSelected()))
                    .withMemory(memory.value());
        } catch (IllegalArgumentException _) {
            showError(texts.get("clusterMemory.invalid"));
            return;
        }
        if (backup.needsReading()) {
            showError("");
            backup.read(this::send);
            return;
        }
        List<String> typed = flags.value();
        if (!typed.equals(validFlags)) {
            checking.run(
                    () -> problem(typed),
                    problem -> problem.ifPresentOrElse(this::showError, () -> {
                        validFlags = typed;
                        send();
                    }));
            return;
        }
        if (seed.needsReading()) {
            showError("");
            seed.read(this::send, this::showError);
            return;
        }
        ClusterSpec seeded = spec.withSeed(seed.take());
        Runnable release = backup.take();
        close();
        start.start(cluster, typed.isEmpty() ? seeded : seeded.withMemberFlags(Optional.of(typed)), release);
    }

    private Optional<String> problem(List<String> typed) throws InterruptedException {
        try {
            var _ = ExtraFlags.check(typed);
            return Optional.empty();
        } catch (ClusterException e) {
            return Optional.of(new ClusterTexts(texts).message(e));
        }
    }
}
