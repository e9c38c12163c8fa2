package io.e3fx.app.ui;

import atlantafx.base.theme.Styles;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import javafx.beans.value.ObservableValue;
import javafx.event.ActionEvent;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ButtonBar;
import javafx.scene.control.ButtonType;
import javafx.scene.control.Dialog;
import javafx.scene.control.DialogPane;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;
import javafx.stage.Window;
import javafx.stage.WindowEvent;

/**
 * A dialog that sends a request and stays open until the response arrives. Its button is labelled with the action, and
 * errors are shown inline.
 */
public abstract class RequestDialog {

    private static final int MAX_LISTED_PATHS = 6;

    private final Dialog<ButtonType> dialog;
    private final Label problem = Nodes.hiddenWhenEmpty(Nodes.paragraph("", "field-problem"));
    private final VBox content = Nodes.column("dialog-body");
    private final Subscriptions scope = new Subscriptions();
    private final Node head;
    private final Button action;
    private final Node cancel;
    private boolean isDestructive;
    private boolean requiresButton;
    private boolean isAsking;
    private Optional<ProductionFields> production = Optional.empty();

    /**
     * Creates a dialog whose texts have the resource keys {@code name + ".title"}, {@code name + ".action"} and
     * {@code name + ".close"}. If the last is missing, the closing button is labelled Cancel.
     */
    protected RequestDialog(Window owner, Icon icon, Texts texts, String name, Object... arguments) {
        this(
                owner,
                icon,
                texts.get(name + ".title", arguments),
                texts.get(name + ".action", arguments),
                texts.get(texts.has(name + ".close") ? name + ".close" : "cancel"));
    }

    /**
     * Creates the dialog. Letting {@code this} escape to the event handlers is safe, because they run only after the
     * dialog is shown.
     */
    @SuppressWarnings("this-escape")
    protected RequestDialog(Window owner, Icon icon, String title, String actionText, String cancelText) {
        ButtonType actionType = new ButtonType(actionText, ButtonBar.ButtonData.OK_DONE);
        ButtonType cancelType = new ButtonType(cancelText, ButtonBar.ButtonData.CANCEL_CLOSE);
        head = Dialogs.head(icon, title);
        dialog = Dialogs.create(owner, title, head, content, problem);
        dialog.setOnHidden(_ -> scope.close());
        dialog.getDialogPane().getButtonTypes().setAll(actionType, cancelType);
        problem.setId("dialog-problem");

        action = intercept(actionType, this::trySend);
        cancel = dialog.getDialogPane().lookupButton(cancelType);
        action.setId("dialog-action");
        cancel.setId("dialog-cancel");
        action.getStyleClass().add(Styles.ACCENT);
        dialog.getDialogPane().getScene().focusOwnerProperty().subscribe((_, _) -> updateDefaultButton());
        // Exempt the button from uniform sizing, so that it grows when its text gets longer.
        ButtonBar.setButtonUniformSize(action, false);
        dialog.getDialogPane().addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.ENTER
                    && press.isShortcutDown()
                    && !action.isDisabled()
                    && action.isVisible()) {
                press.consume();
                trySend();
            }
        });
    }

    /** Declares that the action changes the cluster. On production, the dialog then says so, and is the confirmation. */
    protected final void writesThrough(WriteGate gate, Impact impact) {
        ProductionFields fields = new ProductionFields(gate, action);
        production = Optional.of(fields);
        List<Node> parts = ((VBox) content.getParent()).getChildren();
        parts.add(parts.indexOf(content), fields.line());
        parts.add(parts.indexOf(problem), fields.wordField());
        fields.declare(impact);
        scope.onChange(fields::update, gate.productionProperty(), action.visibleProperty());
    }

    /** Puts production's line below the content, which then stays in place under the pointer when the line appears. */
    protected final void moveProductionLineDown() {
        Node line = production.orElseThrow().line();
        List<Node> parts = ((VBox) content.getParent()).getChildren();
        parts.remove(line);
        parts.add(parts.indexOf(content) + 1, line);
    }

    /** Updates what {@link #writesThrough} has declared, for dialogs in which that depends on the input. */
    protected final void setImpact(Impact impact) {
        production.orElseThrow().declare(impact);
    }

    private void trySend() {
        if (!validate()) {
            return;
        }
        if (production.isEmpty()) {
            send();
        } else if (!production.get().pass(this::send)) {
            scrollToEnd();
        }
    }

    /** Returns whether the input is valid, and otherwise shows why not. Runs before production's word is required. */
    protected boolean validate() {
        return true;
    }

    /** Requires the action's button to be pressed: Enter elsewhere does not run it. */
    protected final void requireButton() {
        requiresButton = true;
        updateDefaultButton();
    }

    /**
     * Sets whether the dialog's message asks the user to confirm the action. If so, Enter does not run it, and the message
     * takes the focus from the button or from production's word. Cancel does not get it, because that would drop the input.
     */
    protected final void setAsking(boolean asks) {
        isAsking = asks;
        updateDefaultButton();
        if (asks && !Nodes.ownsFocus(content)) {
            problem.requestFocus();
        }
    }

    /** On macOS, Enter goes to the default button even while Cancel has the focus. */
    private void updateDefaultButton() {
        boolean hasCancelFocus = cancel.equals(dialog.getDialogPane().getScene().getFocusOwner());
        action.setDefaultButton(!isDestructive && !requiresButton && !isAsking && !hasCancelFocus);
    }

    /** Marks the action as one that destroys data: the dialog never gives it the focus, and Enter does not run it. */
    protected final void markDestructive() {
        setDestructive(true);
    }

    /** Sets whether the action destroys data, for dialogs in which that depends on the input. */
    protected final void setDestructive(boolean destroys) {
        isDestructive = destroys;
        updateDefaultButton();
        if (destroys && action.isFocused()) {
            cancel.requestFocus();
        }
        Nodes.toggleStyleClass(action, Styles.ACCENT, !destroys);
        Nodes.toggleStyleClass(action, Styles.DANGER, destroys);
        Nodes.toggleStyleClass(head, Styles.DANGER, destroys);
    }

    /** Focuses the control. If it is the button of a destructive action, focuses Cancel instead. Production's word precedes both buttons. */
    protected final void focus(Node control) {
        boolean isButton = control.equals(action) || control.equals(cancel);
        if (isButton && production.isPresent() && production.get().focusWord()) {
            return;
        }
        (isDestructive && control.equals(action) ? cancel : control).requestFocus();
    }

    public final ObservableValue<Boolean> actionDisabled() {
        return action.disableProperty();
    }

    public final Window window() {
        return dialog.getDialogPane().getScene().getWindow();
    }

    protected final VBox content() {
        return content;
    }

    /** While {@code reason} has a value, shows that text and hides the action button. */
    protected final void denyWhen(ObservableValue<Optional<String>> reason) {
        Label label = Nodes.paragraph("", "remark");
        label.setId("dialog-denial");
        ((VBox) content.getParent()).getChildren().add(label);
        reason.when(dialog.showingProperty()).subscribe(now -> {
            label.setText(now.orElse(""));
            Nodes.show(label, now.isPresent());
            action.setVisible(now.isEmpty());
        });
    }

    /** While the dialog has a typed value, Escape and the window's close button ask before they drop it. */
    protected final void askBeforeDropping(BooleanSupplier hasTypedValue, Texts texts) {
        DialogPane pane = dialog.getDialogPane();
        Consumer<Event> ask = closing -> {
            if (hasTypedValue.getAsBoolean()) {
                closing.consume();
                new Form(pane.getScene().getWindow(), Icon.WARNING, texts, "dropValue")
                        .destructive()
                        .confirm(this::close);
            }
        };
        pane.addEventHandler(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.ESCAPE) {
                ask.accept(press);
            }
        });
        pane.getScene().getWindow().addEventFilter(WindowEvent.WINDOW_CLOSE_REQUEST, ask::accept);
    }

    protected final Button action() {
        return action;
    }

    public final void show() {
        Dialogs.showCentred(dialog);
        focus(firstFocus());
    }

    /**
     * Returns the control that gets the initial focus. If this is the button of a destructive action, Cancel gets the
     * focus instead.
     */
    protected Node firstFocus() {
        return action;
    }

    /** Returns the Cancel button. A destructive dialog focuses it, so that a stray key press cannot destroy data. */
    protected final Node cancelButton() {
        return cancel;
    }

    /** Runs the given callback when the dialog closes for any reason. */
    public final void onClosed(Runnable action) {
        scope.add(action::run);
    }

    /** The subscriptions that are released when the dialog closes. */
    protected final Subscriptions scope() {
        return scope;
    }

    protected final void append(Node... parts) {
        content.getChildren().addAll(parts);
    }

    /** Hides the header to save height on a small screen. The title bar still shows the title. */
    protected final void hideHead() {
        Nodes.show(head, false);
    }

    /** Gives this part of the content the header's height, and whatever the user adds by enlarging the dialog. */
    protected final void giveRoomTo(Node part) {
        hideHead();
        VBox.setVgrow(content, Priority.ALWAYS);
        VBox.setVgrow(part, Priority.ALWAYS);
    }

    /** Adds a button on the left, which does not close the dialog. */
    protected final Node addButton(String text, Runnable pressed) {
        ButtonType type = new ButtonType(text, ButtonBar.ButtonData.LEFT);
        dialog.getDialogPane().getButtonTypes().add(type);
        // The pane has made the action its default button again.
        updateDefaultButton();
        return intercept(type, pressed);
    }

    private Button intercept(ButtonType type, Runnable pressed) {
        Button button = (Button) dialog.getDialogPane().lookupButton(type);
        button.addEventFilter(ActionEvent.ACTION, press -> {
            press.consume();
            pressed.run();
        });
        return button;
    }

    /** Makes the dialog wide enough for lines of code. */
    public final void widen() {
        addStyleClass("wide");
    }

    protected final void addStyleClass(String name) {
        dialog.getDialogPane().getStyleClass().add(name);
    }

    /** A paragraph that wraps. */
    public static Label message(String text) {
        return Nodes.paragraph(text, "dialog-sentence");
    }

    /** Lists the first few paths, followed by the number of remaining ones. */
    public static VBox paths(List<?> paths, Texts texts) {
        return paths(paths, paths.size(), texts);
    }

    /** Like {@link #paths(List, Texts)}, if only the first of {@code count} paths are at hand. */
    public static VBox paths(List<?> paths, int count, Texts texts) {
        VBox lines = Nodes.column("field");
        paths.stream()
                .limit(MAX_LISTED_PATHS)
                .forEach(path -> lines.getChildren().add(Nodes.paragraph(path.toString(), "dialog-path")));
        int more = count - lines.getChildren().size();
        if (more > 0) {
            lines.getChildren().add(Nodes.label(texts.get("transfer.more", more), "remark"));
        }
        return lines;
    }

    /** An input with its name above it. */
    public static VBox field(String name, Node input) {
        Label label = Nodes.label(name, "field-name");
        label.setLabelFor(input);
        input.setAccessibleText(name);
        return Nodes.column("field", label, input);
    }

    public final void close() {
        dialog.setResult(ButtonType.CLOSE);
        dialog.close();
    }

    /** Shows an error message and re-enables the action button. */
    protected final void showError(String message) {
        action.setDisable(false);
        problem.setText(message);
        if (problem.isVisible()) {
            ShownErrors.log(message);
            scrollToEnd();
        }
    }

    /** Reveals a result at the end of the content, which may be out of view on a short screen. */
    protected final void scrollToEnd() {
        if (dialog.getDialogPane().getContent() instanceof ScrollPane scroll) {
            scroll.applyCss();
            scroll.layout();
            scroll.setVvalue(scroll.getVmax());
        }
    }

    /** Validates the input and sends the request, then closes the dialog or shows an error. */
    protected abstract void send();
}
