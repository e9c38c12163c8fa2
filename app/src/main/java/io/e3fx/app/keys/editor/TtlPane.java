package io.e3fx.app.keys.editor;

import atlantafx.base.theme.Styles;
import io.e3fx.app.keys.editor.TtlViewModel.State;
import io.e3fx.app.session.ClusterLeases;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.app.ui.TimeLeft;
import io.e3fx.app.ui.TtlText;
import io.e3fx.client.EtcdException;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.lease.Lease;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.tree.TtlRun.Notice;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.CheckBox;
import javafx.scene.control.Label;
import javafx.scene.control.ProgressBar;
import javafx.scene.control.TextField;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Counts down the TTL of a key or directory, with controls to change it. */
public final class TtlPane extends VBox implements AutoCloseable {

    private static final DateTimeFormatter TODAY = DateTimeFormatter.ofPattern("HH:mm:ss");
    private static final DateTimeFormatter LATER = DateTimeFormatter.ofPattern("d MMM HH:mm");
    private static final Duration TICK = Duration.ofMillis(500);
    private static final List<Duration> STEPS =
            List.of(Duration.ofMinutes(1), Duration.ofMinutes(10), Duration.ofHours(1));

    private final TtlViewModel model;
    private final Texts texts;
    private final Function<EtcdException, String> failureMessages;
    private final InstantSource clock;
    private final Label timeLeft = Nodes.label("", "property-value");
    private final Label expires = Nodes.label("", "property-value");
    private final ProgressBar timeBar = new ProgressBar();
    private final HBox expiresRow;
    private final TextField typed;
    private final CheckBox quiet = new CheckBox();
    private final FlowPane steps = new FlowPane();
    private final Button set;
    private final Button remove;
    private final Label problem;
    private final Subscriptions subscriptions = new Subscriptions();
    private Optional<KeyNode> shown = Optional.empty();
    private Optional<LeaseRow> leaseRow = Optional.empty();
    private Optional<Instant> expiration = Optional.empty();
    private Duration totalTtl = Duration.ZERO;
    private boolean isStored;

    /** The control that gets the focus when the pending change ends. */
    private Optional<Node> nextFocus = Optional.empty();

    public TtlPane(
            TtlViewModel model,
            Texts texts,
            Function<EtcdException, String> failureMessages,
            InstantSource clock,
            Scheduler scheduler) {
        this.model = model;
        this.texts = texts;
        this.failureMessages = failureMessages;
        this.clock = clock;
        getStyleClass().add("ttl-pane");
        timeLeft.setId("ttl");
        expires.setId("expires");
        timeBar.setMaxWidth(Double.MAX_VALUE);
        timeBar.getStyleClass().add("small");
        expiresRow = new PropertyLine(texts.get("details.expires"), expires);
        for (Duration step : STEPS) {
            Button button = Nodes.button(
                    texts.get("ttl.more", texts.duration(step)), () -> model.extend(step, notice()), Styles.SMALL);
            button.setId("ttl-more-" + step.toSeconds());
            button.setTooltip(new Tooltip(texts.get("ttl.more.tooltip", texts.duration(step))));
            steps.getChildren().add(button);
        }
        steps.getStyleClass().add("ttl-steps");
        Controls ui = new Controls(texts, "ttl");
        set = ui.button("set", this::setTyped);
        remove = ui.button("remove", Icon.CLOSE, model::remove);
        typed = ui.input("typed", ui.text("prompt"));
        typed.setPrefColumnCount(8);
        Nodes.onKey(typed, KeyCode.ENTER, this::setTyped);

        HBox typing = new HBox(Nodes.grow(typed), set);
        typing.getStyleClass().add("ttl-steps");
        ui.named("quiet", quiet).setMinWidth(USE_COMPUTED_SIZE);
        quiet.setWrapText(true);
        problem = ui.label("problem", "field-problem");
        getChildren()
                .addAll(
                        new PropertyLine(texts.get("details.ttl"), timeLeft),
                        timeBar,
                        expiresRow,
                        typing,
                        steps,
                        remove,
                        quiet,
                        problem);
        Ticker ticking = new Ticker(scheduler, TICK, () -> {
            leaseRow.ifPresent(LeaseRow::tick);
            showTimeLeft();
        });
        subscriptions.add(ticking.playWhileOnScreen(this));
        subscriptions.add(model.stateProperty().subscribe(this::showState));
        subscriptions.add(model.stateProperty().subscribe((before, now) -> {
            boolean isApplied = before instanceof State.Waiting && now instanceof State.Idle;
            if (isApplied) {
                typed.clear();
            }
        }));
    }

    /**
     * Shows and polls the key's lease. Call only for the v3 API.
     *
     * <p>Also hides the "Do not notify watchers" option, because a v3 TTL change always notifies watchers. The hidden
     * option stays selected, so that a TTL change does not resend the value.
     *
     * @param open shows the lease with the given ID
     */
    public void showLeases(ClusterLeases leases, Background background, LongConsumer open) {
        LeaseRow row = new LeaseRow(leases, background, texts, open, this::leaseRead);
        leaseRow = Optional.of(row);
        getChildren().add(getChildren().indexOf(expiresRow) + 1, row);
        quiet.setSelected(true);
        Nodes.show(quiet, false);
        typed.setTooltip(new Tooltip(texts.get("ttl.lease.tooltip")));
    }

    /**
     * Shows only the lease and TTL that a snapshot file has stored for the key. Removes the countdown and the controls.
     */
    public void showStoredTtl() {
        isStored = true;
        getChildren().removeIf(part -> !(part instanceof PropertyLine) || part.equals(expiresRow));
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    /** Disables the controls that change the TTL. */
    void setDenied(boolean isDenied) {
        typed.setDisable(isDenied);
        showState(model.stateProperty().get());
    }

    void show(KeyNode node) {
        boolean isOther =
                shown.filter(before -> before.path().equals(node.path())).isEmpty();
        boolean isNewTime = !model.isTtlStillValid(node)
                && (isOther
                        || node.expiration().isEmpty()
                        || !shown.flatMap(KeyNode::expiration).equals(node.expiration()));
        shown = Optional.of(node);
        model.show(node);
        if (isOther) {
            typed.clear();
        }
        Nodes.show(remove, node.expires());
        // The rows stay until the key's new lease has been read, so that no other button moves under the mouse.
        boolean awaitsLease = !isOther && node.lease() != 0 && node.expiration().isEmpty();
        if (isNewTime && awaitsLease) {
            expires.setText("");
        } else if (isNewTime) {
            totalTtl = node.expiration()
                    .map(time -> Duration.between(clock.instant(), time))
                    .orElse(Duration.ZERO);
            showExpiration(node.expiration());
        }
        leaseRow.ifPresent(row -> row.show(node));
        leaseRead();
    }

    private void showExpiration(Optional<Instant> newExpiration) {
        expiration = newExpiration;
        Nodes.show(timeBar, expiration.isPresent());
        Nodes.show(expiresRow, expiration.isPresent());
        Nodes.show(steps, expiration.isPresent());
        expiration.map(time -> time.atZone(ZoneId.systemDefault())).ifPresent(time -> {
            boolean isToday = time.toLocalDate().equals(LocalDate.ofInstant(clock.instant(), time.getZone()));
            expires.setText((isToday ? TODAY : LATER).format(time));
        });
    }

    private void leaseRead() {
        leaseRow.flatMap(LeaseRow::expiration).ifPresent(end -> {
            model.renewed(end);
            showExpiration(Optional.of(end));
        });
        showTimeLeft();
    }

    private void showTimeLeft() {
        if (shown.isEmpty()) {
            return;
        }
        if (isStored && shown.get().expires()) {
            timeLeft.setText(shown.get()
                    .ttl()
                    .map(ttl -> texts.get("snapshot.ttl", texts.duration(ttl)))
                    .orElseGet(() -> texts.get("details.unknownTtl")));
            return;
        }
        if (leaseRow.isPresent() && shown.get().lease() != 0) {
            Optional<TimeLeft> lease = leaseRow.get().timeLeft();
            timeLeft.setText(lease.map(time -> time.text(texts)).orElseGet(() -> texts.get("details.unknownTtl")));
            timeBar.setProgress(lease.map(TimeLeft::share).orElse(0.0));
            // The expiry of a lease that is being renewed keeps moving.
            lease.ifPresent(time -> Nodes.show(expiresRow, !time.isRenewed()));
            return;
        }
        Optional<Duration> left = expiration.map(time -> Duration.between(clock.instant(), time));
        timeLeft.setText(left.map(time -> time.isNegative() ? texts.get("details.expired") : texts.duration(time))
                .orElse(texts.get(shown.get().expires() ? "details.unknownTtl" : "details.permanent")));
        left.ifPresent(time -> timeBar.setProgress(
                totalTtl.toMillis() <= 0 ? 0 : Math.max(0, (double) time.toMillis() / totalTtl.toMillis())));
    }

    private void setTyped() {
        Optional<Long> lease = leaseRow.flatMap(_ -> Lease.id(typed.getText().strip()));
        if (lease.isPresent()) {
            model.attachTo(lease.get());
            return;
        }
        TtlText.parse(typed.getText())
                .ifPresentOrElse(time -> model.set(time, notice()), () -> problem.setText(texts.get("ttl.wrong")));
    }

    private Notice notice() {
        return quiet.isSelected() ? Notice.QUIET : Notice.NOTIFY;
    }

    private void showState(State state) {
        boolean isWaiting = state instanceof State.Waiting;
        if (isWaiting && Nodes.ownsFocus(this) && getScene().getFocusOwner() instanceof Button pressed) {
            // A disabled button would pass the focus on to an unrelated control. Remove TTL is about to disappear.
            nextFocus = Optional.of(pressed.equals(remove) ? typed : pressed);
            requestFocus();
        }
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
            case WriteOutcome.Rejected(EtcdException reason) -> failureMessages.apply(reason);
            case WriteOutcome.Unknown(EtcdException reason) -> failureMessages.apply(reason);
        };
    }
}
