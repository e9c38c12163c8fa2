package io.e3fx.app.keys.editor;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.editor.TtlViewModel.State;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.TtlText;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.tree.TtlRun.Notice;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Hyperlink;
import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** The controls that change the TTL of a key or directory, with its lease and the time at which it expires. */
final class TtlBar extends VBox implements AutoCloseable {

    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm:ss");
    private static final DateTimeFormatter LATER = DateTimeFormatter.ofPattern("d MMM HH:mm");
    private static final List<Duration> STEPS =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(10), Duration.ofHours(1));

    /** The padding and the close button. */
    private static final double MARGINS = 56;

    private final TtlContext context;
    private final TtlViewModel model;
    private final Texts texts;
    private final Label expires = Nodes.hiddenWhenEmpty(Nodes.label("", "footer-text"));
    private final Hyperlink lease = new Hyperlink();
    private final TextField typed;
    private final CheckBox quiet;
    private final HBox steps = Nodes.row("find-row");
    private final Button set;
    private final Button remove;
    private final Label problem;
    private final Subscriptions subscriptions = new Subscriptions();

    /** The control that gets the focus when the pending change ends. */
    private Optional<Node> nextFocus = Optional.empty();

    /** Creates a bar whose controls wrap at {@code width}, which it needs before its first layout. */
    TtlBar(
            TtlContext context,
            ObservableValue<TtlCountdown.Reading> reading,
            ObservableValue<Number> width,
            Texts texts,
            Runnable dismiss) {
        this.context = context;
        this.texts = texts;
        model = context.model();
        getStyleClass().addAll("find-bar", "ttl-bar");
        setMinWidth(0);
        expires.setId("expires");
        lease.setId("lease");
        STEPS.forEach(this::addStep);
        Controls ui = new Controls(texts, "ttl");
        set = ui.button("set", this::setTyped);
        remove = ui.button("remove", model::remove);
        typed = ui.input("typed", ui.text("prompt"));
        typed.setPrefColumnCount(8);
        Nodes.onKey(typed, KeyCode.ENTER, this::setTyped);
        Nodes.onKey(this, KeyCode.ESCAPE, dismiss);
        problem = ui.label("problem", "field-problem");

        // A v3 TTL change always notifies watchers. The hidden option stays selected, so that it does not resend the
        // value.
        quiet = ui.checkBox("quiet", context.leases().isPresent());
        Nodes.show(quiet, context.leases().isEmpty());
        context.leases().ifPresent(_ -> typed.setTooltip(new Tooltip(ui.text("lease.tooltip"))));

        FlowPane controls = Nodes.flow(lease);
        if (!context.isStored()) {
            Node typing = Nodes.row("find-row", Nodes.label(ui.text("typed"), "footer-text"), typed, set);
            controls.getChildren().setAll(typing, quiet, steps, remove, expires, lease);
        }
        Button close = Nodes.iconButton(Icon.CLOSE, texts.get("find.close"), dismiss, Styles.SMALL);
        controls.prefWrapLengthProperty().bind(width.map(all -> all.doubleValue() - MARGINS));
        getChildren().addAll(Nodes.row("find-row", Nodes.grow(controls), close), problem);
        subscriptions.watch(reading, this::show);
        subscriptions.onChange(this::showState, model.stateProperty(), context.isAllowed());
        subscriptions.add(model.stateProperty().subscribe((before, now) -> {
            boolean isApplied = before instanceof State.Waiting && now instanceof State.Idle;
            if (isApplied) {
                typed.clear();
            }
        }));
    }

    private void addStep(Duration step) {
        Button button = Nodes.button(
                texts.get("ttl.more", texts.duration(step)), () -> model.extend(step, notice()), Styles.SMALL);
        button.setId("ttl-more-" + step.toSeconds());
        button.setTooltip(new Tooltip(texts.get("ttl.more.tooltip", texts.duration(step))));
        steps.getChildren().add(button);
    }

    /** Empties the field, and focuses it if the TTL can be changed. */
    void prompt() {
        typed.clear();
        showState();
        typed.requestFocus();
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private void show(TtlCountdown.Reading reading) {
        Nodes.show(remove, reading.key().filter(KeyNode::expires).isPresent());
        Nodes.show(steps, reading.end().isPresent());
        expires.setText(reading.end()
                .filter(_ -> !reading.isRenewed())
                .map(this::describe)
                .orElse(""));
        long id = reading.key().map(KeyNode::lease).orElse(0L);
        Nodes.show(lease, id != 0);
        lease.setText(texts.get("ttl.lease", Lease.hexId(id)));
        lease.setOnAction(_ -> context.openLease().accept(id));
    }

    private String describe(Instant end) {
        ZonedDateTime time = end.atZone(ZoneId.systemDefault());
        boolean isToday =
                time.toLocalDate().equals(LocalDate.ofInstant(context.clock().instant(), time.getZone()));
        return texts.get("ttl.expires", (isToday ? TODAY : LATER).format(time));
    }

    private void setTyped() {
        Optional<Long> id =
                context.leases().flatMap(_ -> Lease.id(typed.getText().strip()));
        if (id.isPresent()) {
            model.attachTo(id.get());
            return;
        }
        TtlText.parse(typed.getText())
                .ifPresentOrElse(time -> model.set(time, notice()), () -> problem.setText(texts.get("ttl.wrong")));
    }

    private Notice notice() {
        return quiet.isSelected() ? Notice.QUIET : Notice.NOTIFY;
    }

    private void showState() {
        State state = model.stateProperty().get();
        boolean isWaiting = state instanceof State.Waiting;
        if (isWaiting && Nodes.ownsFocus(this) && getScene().getFocusOwner() instanceof Button pressed) {
            // A disabled button would pass the focus on to an unrelated control. Remove TTL is about to disappear.
            nextFocus = Optional.of(pressed.equals(remove) ? typed : pressed);
            requestFocus();
        }
        typed.setDisable(!context.isAllowed().getValue());
        set.setDisable(isWaiting || typed.isDisable());
        remove.setDisable(set.isDisable());
        steps.setDisable(set.isDisable());
        if (!isWaiting && Nodes.isFocusOwner(this)) {
            nextFocus.ifPresent(Node::requestFocus);
        }
        problem.setText(
                switch (state) {
                    case State.Idle _, State.Waiting _ -> "";
                    case State.LostBytes _ -> texts.get("ttl.lost");
                    case State.Failed failed -> message(failed);
                });
    }

    private String message(State.Failed failed) {
        return switch (failed.result()) {
            case WriteOutcome.Applied _ -> "";
            case WriteOutcome.Conflict _ ->
                failed.conflictText().map(text -> text.describe(texts)).orElseGet(() -> texts.get("ttl.conflict"));
            case WriteOutcome.Rejected(EtcdException reason) ->
                context.failureMessages().apply(reason);
            case WriteOutcome.Unknown(EtcdException reason) ->
                context.failureMessages().apply(reason);
        };
    }
}
