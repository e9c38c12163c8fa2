package io.e3fx.app.keys.operations;

import io.e3fx.app.keys.operations.PreviewModel.Found;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.ClipboardText;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Impact;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.EtcdException;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.ReadProgress;
import java.util.BitSet;
import java.util.Optional;
import java.util.function.Consumer;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import javafx.util.Subscription;

/**
 * The dialog of every change to many keys. A subclass adds its form, reads the preview, and starts the plan. While the
 * form differs from what was read, the preview stays in place, disabled, and the action reads again.
 */
public abstract class PreviewDialog extends RequestDialog {
    /** Reads a preview in the background. */
    public interface Source {
        Preview read(Consumer<ReadProgress> progress) throws InvalidFileException, EtcdException, InterruptedException;
    }

    /**
     * The keyspace that a preview is about.
     *
     * @param isReadOnly whether the differences can only be looked at
     */
    public record Target(char separator, RestoreHazards.Check hazards, boolean isReadOnly) {
        public static Target of(Page page) {
            boolean isSnapshot = page.session().isSnapshot();
            RestoreHazards.Check hazards = isSnapshot
                    ? RestoreHazards.Check.NONE
                    : RestoreHazards.Check.at(
                            page.cluster().access(), page.context().choices().encryption());
            return new Target(page.session().access().separator(), hazards, isSnapshot);
        }
    }

    private enum State {
        OUTDATED,
        READING,
        CURRENT
    }

    private final PageContext context;
    private final Texts texts;
    private final Target target;
    private final PreviewModel model;
    private final PreviewLines words;
    private final String title;
    private final Latest reading;
    private final Latest copying;
    private final ObjectProperty<State> state = new SimpleObjectProperty<>(State.OUTDATED);
    private final BooleanProperty offersWrite = new SimpleBooleanProperty();
    private final VBox form = Nodes.column("plan");
    private final Label status;
    private final Button findMore;
    private final Node copy;
    private Optional<PreviewPane> pane = Optional.empty();
    private long readCount;

    /** Whether a comparison is shown, and no row is selected. */
    private boolean onlyLooks;

    /** Creates the dialog. A {@linkplain Texts#variant variant} of the texts gives the preview the command's words. */
    @SuppressWarnings("this-escape")
    protected PreviewDialog(Window owner, Icon icon, String title, Target target, Texts variant, PageContext context) {
        super(owner, icon, title, variant.get("differences.look"), variant.get("cancel"));
        this.context = context;
        this.target = target;
        this.title = title;
        texts = variant.variant("preview");
        words = new PreviewLines(texts, target.separator(), context.choices().encryption(), target.isReadOnly());
        copying = new Latest(context.background());
        model = new PreviewModel(context.background());
        reading = new Latest(context.background());
        Controls ui = new Controls(texts, "differences");
        status = ui.label("status", "dialog-sentence");
        findMore = ui.button("find", () -> {});
        Nodes.show(findMore, false);
        copy = ui.id("copy", addButton(ui.text("copy"), this::copyText));
        Nodes.show(copy, false);
        writesThrough(context.background().gate(), Impact.NONE);
        append(form, status);
        VBox.setVgrow(content(), Priority.ALWAYS);
        // Other input would need a new preview, in which the source's values would silently replace the edited ones.
        form.disableProperty().bind(model.edits().editsProperty().map(edits -> !edits.isEmpty()));
        findMore.disableProperty().bind(form.disableProperty());
        askBeforeDropping(form::isDisable, texts);
        Subscription selection = model.cleared()
                .subscribe((_, _) -> update(""))
                .and(model.editedProperty().subscribe((_, _) -> update("")));
        onClosed(() -> {
            selection.unsubscribe();
            reading.cancel();
            copying.cancel();
            pane.ifPresent(PreviewPane::close);
            model.close();
        });
    }

    /** Calls {@link #read}, or says what the form lacks. */
    protected abstract void preview();

    /** Runs the accepted plan, which it must close. The dialog is closed by then. */
    protected abstract void start(Plan plan);

    /** Says what the preview is about, for a reader of its text who does not see the form; may be empty. */
    protected String subject() {
        return "";
    }

    /** Runs when a preview has been read, before it is shown. Returns whether it has taken over that preview. */
    protected boolean onRead(Preview preview, RestoreHazards hazards) {
        return false;
    }

    /** Explains why reading has failed. */
    protected String describe(EtcdException failure) {
        return PlanWarnings.failure(failure, context);
    }

    protected String describe(InvalidFileException failure) {
        return failure.describe(texts);
    }

    protected String actionText(KeyTally selected) {
        boolean hasChoice =
                model.editedProperty().get().filter(Preview::hasChanges).isPresent();
        return hasChoice && selected.equals(KeyTally.NONE)
                ? texts.get("differences.noneSelected")
                : selected.plannedText(texts);
    }

    /** The action's label while there is no preview. */
    protected String readText() {
        return texts.get("differences.look");
    }

    /** What the action may change while there is no preview. Any but {@code NONE} shows production's line. */
    protected Impact impactOfReading() {
        return Impact.NO_KEY;
    }

    /** The control that gets the focus when a preview is shown; by default, the focus stays. */
    protected Optional<Node> focusAfterReading() {
        return Optional.empty();
    }

    /** Adds rows to the form. */
    protected final void addToForm(Node... rows) {
        form.getChildren().addAll(rows);
        update("");
    }

    /** Makes the dialog wide enough for the table. Call it before the dialog is shown. */
    protected final void widenForTable() {
        addStyleClass("differences-dialog");
    }

    /** Offers to find the keys that the source lacks, or withdraws the offer. The action calls {@link #extend}. */
    protected final void offerMore(boolean isOffered, Runnable find) {
        findMore.setOnAction(_ -> find.run());
        Nodes.show(findMore, isOffered);
    }

    protected final ObservableValue<Boolean> isReading() {
        return state.map(now -> now == State.READING);
    }

    /** Whether the action writes, or would once a row is selected. Otherwise it reads, or copies a comparison. */
    protected final ObservableValue<Boolean> offersWrite() {
        return offersWrite;
    }

    /** Notes that the form has changed, and cancels any read. */
    protected final void outdate() {
        reading.cancel();
        state.set(State.OUTDATED);
        update("");
    }

    protected final void read(Source source) {
        read(source, found -> model.show(Optional.of(found)));
    }

    /** Reads the shown source again, with the keys that it lacks, and keeps the selection. */
    protected final void extend(Source source) {
        read(source, model::extend);
    }

    private void read(Source source, Consumer<Found> show) {
        long number = ++readCount;
        state.set(State.READING);
        update("");
        Consumer<ReadProgress> progress = read -> context.background().mailbox().post(() -> {
            if (number == readCount && state.get() == State.READING) {
                status.setText(PlanWarnings.progress(read, texts));
            }
        });
        reading.<Runnable>request(
                () -> {
                    try {
                        Found found = Found.of(source.read(progress), target.hazards());
                        return () -> show(found, show);
                    } catch (InvalidFileException failure) {
                        return () -> fail(describe(failure));
                    }
                },
                context.background().gate().carry(Runnable::run),
                failure -> fail(describe(failure)));
    }

    /** Removes the preview, and says why there is none. */
    protected final void fail(String reason) {
        reading.cancel();
        state.set(State.OUTDATED);
        model.show(Optional.empty());
        update(reason);
    }

    private void show(Found found, Consumer<Found> show) {
        if (onRead(found.preview(), found.hazards())) {
            return;
        }
        state.set(State.CURRENT);
        show.accept(found);
        if (pane.isEmpty()) {
            addPane();
            update("");
        }
        focusAfterReading().ifPresent(this::focus);
    }

    /** From now on the dialog has a fixed height, and only the pane scrolls. */
    private void addPane() {
        PreviewPane added = new PreviewPane(model, words, findMore, context);
        pane = Optional.of(added);

        added.disableProperty().bind(state.isNotEqualTo(State.CURRENT));
        Nodes.shownWhen(added, model.foundProperty().map(Optional::isPresent));
        ScrollPane scroll = Nodes.grow(Nodes.scrolling(added));
        scroll.getStyleClass().add("preview-scroll");
        content().getChildren().add(1, scroll);
        addStyleClass("with-preview");
    }

    private void update(String error) {
        showError(error);
        boolean offersPlan = state.get() == State.CURRENT && !target.isReadOnly();
        Optional<Plan> plan = offersPlan ? model.plan() : Optional.empty();
        KeyTally selected = plan.map(Plan::tally).orElse(KeyTally.NONE);
        boolean isCurrent = state.get() == State.CURRENT;
        onlyLooks = isCurrent && sides().isPresent() && plan.isEmpty();
        offersWrite.set(isCurrent && !onlyLooks);
        copying.cancel();
        Nodes.show(copy, pane.isPresent() && !onlyLooks);
        copy.setDisable(!isCurrent);
        status.setText(statusText(plan));
        setDestructive(selected.isDestructive());
        if (!target.isReadOnly()) {
            setImpact(plan.isPresent() ? Impact.of(selected) : impactOfReading());
        }
        if (onlyLooks) {
            action().setText(texts.get("differences.copy"));
            return;
        }
        action().setText(offersPlan ? actionText(selected) : readText());
        action().setDisable(state.get() != State.OUTDATED && plan.isEmpty());
    }

    private Optional<ComparedSides> sides() {
        return model.editedProperty().get().flatMap(Preview::sides);
    }

    private String statusText(Optional<Plan> plan) {
        if (state.get() == State.READING) {
            return texts.get("transfer.reading");
        }
        boolean maySelect = !target.isReadOnly()
                && model.editedProperty().get().filter(Preview::hasChanges).isPresent();
        return texts.join(
                sides().filter(_ -> maySelect)
                        .map(both -> both.text("direction", texts))
                        .orElse(""),
                plan.map(it -> PlanWarnings.atomicity(it, texts)).orElse(""));
    }

    private void copyText() {
        Preview preview = model.editedProperty().get().orElseThrow();
        BitSet cleared = model.cleared().get();
        String heading = subject().isEmpty() ? title : title + "\n" + subject();
        boolean isReversed = model.isReversed();
        copying.run(() -> PreviewText.of(heading, preview, cleared, isReversed, words), copied -> {
            ClipboardText.copy(copied.text());
            status.setText(texts.join(texts.get("differences.copied"), copied.omission()));
        });
    }

    @Override
    protected final boolean validate() {
        return !offersWrite.get() || pane.orElseThrow().mayWrite(this::ask);
    }

    /** Each warning is given only once, so Enter stays off even after its message has gone. */
    private void ask(String question) {
        showError(question);
        setAsking(true);
    }

    @Override
    protected final void send() {
        if (state.get() != State.CURRENT) {
            preview();
            return;
        }
        if (onlyLooks) {
            copyText();
            return;
        }
        model.takePlan().ifPresent(plan -> {
            close();
            start(plan);
        });
    }
}
