package io.e3fx.app.shell;

import atlantafx.base.controls.Notification;
import atlantafx.base.theme.Styles;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.Ticker;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.icons.Icon;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Bounds;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;
import javafx.util.Subscription;

/** Shows up to three transient messages in the lower right corner. */
final class Toasts extends VBox {

    /**
     * A toast's content.
     *
     * @param cluster supplies the name to put before the text, while one is needed; it is never logged
     * @param offersAction becomes false when the page that would run the toast's action closes
     */
    record Message(String text, Supplier<Optional<String>> cluster, ObservableValue<Boolean> offersAction) {
        Message(String text, Supplier<Optional<String>> cluster) {
            this(text, cluster, new SimpleBooleanProperty(true));
        }
    }

    private static final Duration SHORT = Duration.ofSeconds(3);
    private static final Duration LONG = Duration.ofSeconds(12);

    /** How long a toast with a button is shown: long enough for the user to read it, decide, and click. */
    private static final Duration DURATION_WITH_ACTION = Duration.ofSeconds(10);

    private static final int MAX_TOASTS = 3;
    private static final Insets WINDOW_MARGIN = new Insets(0, 20, 52, 12);
    private static final double PANE_MARGIN = 12;

    private final Scheduler scheduler;
    private final Texts texts;
    private final ObjectProperty<Bounds> area = new SimpleObjectProperty<>();

    Toasts(Scheduler scheduler, Texts texts) {
        this.texts = texts;
        this.scheduler = scheduler;
        getStyleClass().add("toasts");
        setPickOnBounds(false);
        setMinSize(0, 0);
    }

    /** Uses the corner of this pane instead of the window's, while there is such a pane on the screen. */
    void keepInside(ObservableValue<Node> pane) {
        area.bind(pane.flatMap(node -> Nodes.onScreen(node).flatMap(isShown -> isShown ? boundsInScene(node) : null)));
        area.subscribe((_, _) -> requestLayout());
    }

    /** Toasts that are too tall for their area would cover the buttons above it, so they go to the other corner. */
    @Override
    protected void layoutChildren() {
        Bounds inside = area.get();
        if (getChildren().isEmpty()) {
            return;
        }
        if (inside == null) {
            place(Pos.BOTTOM_RIGHT, WINDOW_MARGIN);
        } else if (heightOfToasts() + PANE_MARGIN <= inside.getHeight()) {
            place(Pos.BOTTOM_RIGHT, marginFor(inside));
        } else {
            place(Pos.BOTTOM_LEFT, WINDOW_MARGIN);
        }
        super.layoutChildren();
    }

    private void place(Pos corner, Insets margin) {
        setAlignment(corner);
        if (!margin.equals(getPadding())) {
            setPadding(margin);
        }
    }

    private double heightOfToasts() {
        return computePrefHeight(getWidth()) - snappedTopInset() - snappedBottomInset();
    }

    private static ObservableValue<Bounds> boundsInScene(Node node) {
        return node.localToSceneTransformProperty()
                .flatMap(toScene -> node.layoutBoundsProperty().map(toScene::transform));
    }

    private Insets marginFor(Bounds area) {
        return new Insets(0, getWidth() - area.getMaxX() + PANE_MARGIN, getHeight() - area.getMaxY() + PANE_MARGIN, 0);
    }

    void showSuccess(Message message) {
        show(message, Icon.CHECK, Styles.SUCCESS, SHORT);
    }

    void showSuccess(Message message, String action, Runnable run, ObservableValue<Boolean> isDone) {
        offer(show(message, Icon.CHECK, Styles.SUCCESS, DURATION_WITH_ACTION), action, run, isDone);
    }

    void advise(Message message) {
        show(message, Icon.WARNING, Styles.WARNING, LONG);
    }

    void advise(Message message, String action, Runnable run, ObservableValue<Boolean> isDone) {
        offer(show(message, Icon.WARNING, Styles.WARNING, DURATION_WITH_ACTION), action, run, isDone);
    }

    private void offer(Notification toast, String action, Runnable run, ObservableValue<Boolean> isDone) {
        addAction(toast, action, run);
        Subscription closing = isDone.subscribe((_, done) -> {
            if (done) {
                getChildren().remove(toast);
            }
        });
        toast.parentProperty().subscribe((_, _) -> closing.unsubscribe());
    }

    void warn(Message message) {
        ShownErrors.log(message.text());
        show(message, Icon.ERROR, Styles.DANGER, LONG);
    }

    void warn(Message message, String action, Runnable run) {
        ShownErrors.log(message.text());
        addAction(show(message, Icon.ERROR, Styles.DANGER, LONG), action, run);
    }

    void warnUntilClosed(Message message) {
        ShownErrors.log(message.text());
        add(message, Icon.WARNING, Styles.WARNING);
    }

    /** Names the clusters of the toasts that were shown before another cluster was opened. */
    void updateNames() {
        for (Node toast : getChildren()) {
            ((Notification) toast).setMessage(label((Message) toast.getUserData()));
        }
    }

    private String label(Message message) {
        return message.cluster()
                .get()
                .map(name -> texts.get("tasks.inCluster", name, message.text()))
                .orElse(message.text());
    }

    private void addAction(Notification toast, String action, Runnable run) {
        Runnable closeAndRun = () -> {
            getChildren().remove(toast);
            run.run();
        };
        Button button = Nodes.button(action, closeAndRun, Styles.SMALL);
        button.setId("toast-action");
        Subscription offering = ((Message) toast.getUserData())
                .offersAction()
                .subscribe(isOffered -> toast.getPrimaryActions().setAll(isOffered ? List.of(button) : List.of()));
        toast.parentProperty().subscribe((_, _) -> offering.unsubscribe());
    }

    private Notification add(Message message, Icon icon, String tone) {
        // Remove any identical warning first. Without this, typing in a read-only value would add one toast per
        // keystroke.
        getChildren()
                .removeIf(old ->
                        icon == Icon.ERROR && ((Notification) old).getMessage().equals(label(message)));
        Notification toast = new Notification(label(message), icon.view());
        toast.setUserData(message);
        toast.getStyleClass().addAll(tone, Styles.ELEVATED_2);
        toast.setMaxHeight(Region.USE_PREF_SIZE);
        toast.setOnClose(_ -> getChildren().remove(toast));
        getChildren().add(toast);
        while (getChildren().size() > MAX_TOASTS) {
            getChildren().removeFirst();
        }
        return toast;
    }

    private Notification show(Message message, Icon icon, String tone, Duration duration) {
        Notification toast = add(message, icon, tone);
        Ticker end = new Ticker(scheduler, duration, () -> getChildren().remove(toast));
        Runnable update = () -> end.setPlaying(!toast.isHover() && toast.getParent() != null);
        toast.hoverProperty().subscribe((_, _) -> update.run());
        toast.parentProperty().subscribe(_ -> update.run());
        return toast;
    }
}
