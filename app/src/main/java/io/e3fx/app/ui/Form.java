package io.e3fx.app.ui;

import io.e3fx.icons.Icon;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.stage.Window;

/**
 * A confirmation dialog, with or without input fields. Show it with {@link #confirm} or {@link #submit}.
 *
 * <p>Its texts have the resource keys {@code NAME.title}, {@code NAME.action} and, optionally, {@code NAME.sentence},
 * where NAME is the constructor's {@code name} argument.
 */
public final class Form extends RequestDialog {

    /**
     * The action to run when the user confirms. It must call {@code done} on the FX thread, passing an error message if
     * it failed and an empty {@code Optional} if it succeeded.
     */
    @FunctionalInterface
    public interface Work {
        void begin(Consumer<Optional<String>> done);
    }

    private final List<Supplier<Optional<String>>> checks = new ArrayList<>();
    private Optional<Node> initialFocus = Optional.empty();
    private Work work = _ -> {};

    public Form(Window owner, Icon icon, Texts texts, String name, Object... arguments) {
        super(owner, icon, texts, name, arguments);
        if (texts.has(name + ".sentence")) {
            paragraph(texts.get(name + ".sentence", arguments));
        }
    }

    /** Marks the action as one that destroys data, so that Enter does not run it. */
    public Form destructive() {
        markDestructive();
        return this;
    }

    /** Adds a paragraph, unless it is empty. */
    public Form paragraph(String text) {
        return text.isEmpty() ? this : add(message(text));
    }

    public Form add(Node node) {
        append(node);
        return this;
    }

    /** Adds a labelled input. The first one gets the focus. */
    public Form input(String label, Node input) {
        return add(field(label, input)).focusing(initialFocus.orElse(input));
    }

    /** Focuses Cancel, so that a single key press does not run a disruptive action. */
    public Form focusingCancel() {
        return focusing(cancelButton());
    }

    /** Requires the action's button to be pressed: Enter elsewhere does not run it. */
    public Form withoutDefaultButton() {
        requireButton();
        return this;
    }

    /** Declares that the action changes the cluster. On production, the form then says so, and is the confirmation. */
    public Form writing(WriteGate gate, Impact impact) {
        writesThrough(gate, impact);
        return this;
    }

    /** Makes this a further warning of the current action, which keeps the consent that it has for production. */
    public Form continuing(WriteGate gate) {
        return writing(gate, Impact.NONE);
    }

    /** Shows the dialog. When it closes, {@code closed} receives the input, or empty if the user cancelled. */
    public <T> void ask(Supplier<T> input, Consumer<Optional<T>> closed) {
        AtomicReference<Optional<T>> result = new AtomicReference<>(Optional.empty());
        onClosed(() -> closed.accept(result.get()));
        submit(_ -> {
            result.set(Optional.of(input.get()));
            close();
        });
    }

    /** Disables the action button if {@code isPossible} is false. The dialog's content must then explain why. */
    public Form enabledIf(boolean isPossible) {
        action().setDisable(!isPossible);
        return this;
    }

    public Form focusing(Node node) {
        initialFocus = Optional.of(node);
        return this;
    }

    /** Adds a validation, which returns an error message if the action must not run. */
    public Form check(Supplier<Optional<String>> problem) {
        checks.add(problem);
        return this;
    }

    /** Adds a validation of one input, which gets the focus if it is invalid. */
    public Form require(Node input, BooleanSupplier isValid, String problem) {
        return check(() -> {
            if (isValid.getAsBoolean()) {
                return Optional.empty();
            }
            input.requestFocus();
            return Optional.of(problem);
        });
    }

    /** Shows the dialog. If the user confirms, closes the dialog and then runs the action. */
    public void confirm(Runnable confirmed) {
        submit(_ -> {
            close();
            confirmed.run();
        });
    }

    /** Shows the dialog, which stays open until the work has succeeded. */
    public void submit(Work confirmed) {
        work = confirmed;
        show();
    }

    @Override
    protected Node firstFocus() {
        return initialFocus.orElse(action());
    }

    @Override
    protected boolean validate() {
        Optional<String> problem =
                checks.stream().flatMap(check -> check.get().stream()).findFirst();
        problem.ifPresent(this::showError);
        return problem.isEmpty();
    }

    @Override
    protected void send() {
        action().setDisable(true);
        work.begin(problem -> problem.ifPresentOrElse(this::showError, this::close));
    }

    /** Labels the action with a text that depends on the input. */
    public Form labelledBy(ObservableValue<String> text) {
        action().textProperty().bind(text);
        return this;
    }
}
