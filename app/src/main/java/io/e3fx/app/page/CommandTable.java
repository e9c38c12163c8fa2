package io.e3fx.app.page;

import io.e3fx.app.ui.Nodes;
import io.e3fx.icons.Icon;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.scene.Node;
import javafx.scene.control.Button;

/**
 * Holds each command's action and enabled state. A table belongs either to the window or to one cluster's page. Menus,
 * buttons and the command palette all use the table, and offer only commands that have an action. Confined to the FX
 * thread.
 */
public final class CommandTable {

    private record Deferral(ObservableValue<Boolean> applies, Consumer<Runnable> queue) {}

    private static final class Entry {
        final BooleanProperty offered = new SimpleBooleanProperty();
        final BooleanProperty allowed = new SimpleBooleanProperty();
        final BooleanProperty enabled = new SimpleBooleanProperty();
        final BooleanProperty checked = new SimpleBooleanProperty();
        final List<ObservableValue<Boolean>> offerConditions = new ArrayList<>();
        final List<ObservableValue<Boolean>> conditions = new ArrayList<>();
        final List<ObservableValue<Optional<String>>> denials = new ArrayList<>();
        final ObjectProperty<Optional<String>> denial = new SimpleObjectProperty<>(Optional.empty());
        final List<Deferral> deferrals = new ArrayList<>();
        Optional<Runnable> action = Optional.empty();

        Optional<Deferral> deferral() {
            return deferrals.stream()
                    .filter(deferral -> allowed.get() && deferral.applies().getValue())
                    .findFirst();
        }

        <T> void add(List<ObservableValue<T>> rules, ObservableValue<T> rule) {
            rules.add(rule);
            rule.subscribe(_ -> update());
        }

        void update() {
            denial.set(denials.stream()
                    .flatMap(reason -> reason.getValue().stream())
                    .findFirst());
            offered.set(action.isPresent() && offerConditions.stream().allMatch(ObservableValue::getValue));
            allowed.set(offered.get() && denial.get().isEmpty());
            boolean isReady = allowed.get() && conditions.stream().allMatch(ObservableValue::getValue);
            enabled.set(isReady || deferral().isPresent());
        }
    }

    private final Map<AppCommand, Entry> entries = new HashMap<>();
    private final List<Supplier<List<PaletteAction>>> offers = new ArrayList<>();
    private Consumer<AppCommand> addRules = _ -> {};
    private Consumer<AppCommand> beforeRun = _ -> {};
    private Consumer<String> onDenied = _ -> {};

    /** Sets two callbacks: {@code before} runs before each action; {@code denied} receives why a command was denied. */
    public void onRun(Consumer<AppCommand> before, Consumer<String> denied) {
        beforeRun = before;
        onDenied = denied;
    }

    /** Calls {@code rules} once for each command that has an action, now or later. */
    public void setRules(Consumer<AppCommand> rules) {
        addRules = rules;
        List.copyOf(entries.keySet()).stream()
                .filter(command -> entry(command).action.isPresent())
                .forEach(rules);
    }

    /** Sets the action of a command. */
    public CommandTable on(AppCommand command, Runnable action) {
        Entry entry = entry(command);
        if (entry.action.isPresent()) {
            throw new IllegalArgumentException(command.name() + " already has an action");
        }
        addRules.accept(command);
        entry.action = Optional.of(action);
        entry.update();
        return this;
    }

    /** Runs the command if it is enabled. Returns false if this table does not offer the command. */
    public boolean run(AppCommand command) {
        Entry entry = entry(command);
        Optional<Deferral> deferral = entry.deferral();
        if (deferral.isPresent()) {
            deferral.get().queue().accept(() -> run(command));
        } else if (entry.enabled.get()) {
            beforeRun.accept(command);
            entry.action.orElseThrow().run();
        } else if (entry.offered.get()) {
            entry.denial.get().ifPresent(onDenied);
        }
        return entry.offered.get();
    }

    /** Sets the action of a {@linkplain AppCommand#isToggle toggle}, and the state that its check items show. */
    public CommandTable toggle(AppCommand command, ObservableValue<Boolean> isOn, Runnable action) {
        entry(command).checked.bind(isOn);
        return on(command, action);
    }

    /** Offers the command only while the condition holds. With several conditions, all must hold. */
    public void offerWhen(AppCommand command, ObservableValue<Boolean> condition) {
        entry(command).add(entry(command).offerConditions, condition);
    }

    /** Enables the command only while the condition holds. With several conditions, all must hold. */
    public CommandTable enableWhen(AppCommand command, ObservableValue<Boolean> condition) {
        entry(command).add(entry(command).conditions, condition);
        return this;
    }

    /**
     * While the condition holds, the command is enabled unless it is denied, and running it only passes it to the queue.
     * All its rules are checked when the queue runs it.
     */
    public void deferWhen(AppCommand command, ObservableValue<Boolean> condition, Consumer<Runnable> queue) {
        Entry entry = entry(command);
        entry.deferrals.add(new Deferral(condition, queue));
        condition.subscribe(_ -> entry.update());
    }

    /** Disables the command while {@code reason} is present. Pressing the command's shortcut shows the reason. */
    public void denyWhen(AppCommand command, ObservableValue<Optional<String>> reason) {
        entry(command).add(entry(command).denials, reason);
    }

    /** Applies {@link #denyWhen} to all commands registered so far. */
    public void denyAllWhen(ObservableValue<Optional<String>> reason) {
        List.copyOf(entries.keySet()).forEach(command -> denyWhen(command, reason));
    }

    /** Disables the control whenever the command cannot run. */
    public <N extends Node> N bind(AppCommand command, N control) {
        control.disableProperty().bind(enabledProperty(command).not());
        return control;
    }

    /** Creates a button that runs the command, and is disabled whenever that cannot run. */
    public Button button(AppCommand command, Icon icon, String text, String... styleClasses) {
        return bind(command, Nodes.button(icon, text, () -> run(command), styleClasses));
    }

    /** Returns why the command is denied: the first {@link #denyWhen} reason that currently applies. */
    public ObservableValue<Optional<String>> denialProperty(AppCommand command) {
        return entry(command).denial;
    }

    public ReadOnlyBooleanProperty checkedProperty(AppCommand command) {
        return entry(command).checked;
    }

    /** Whether menus list a command. */
    public ReadOnlyBooleanProperty offeredProperty(AppCommand command) {
        return entry(command).offered;
    }

    /** Whether a command is offered and not denied. It is for controls that have their own key, and need no selection. */
    public ReadOnlyBooleanProperty allowedProperty(AppCommand command) {
        return entry(command).allowed;
    }

    public ReadOnlyBooleanProperty enabledProperty(AppCommand command) {
        return entry(command).enabled;
    }

    /** Adds actions to the command palette. The source is called each time the palette opens, and must not block. */
    public CommandTable offer(Supplier<List<PaletteAction>> source) {
        offers.add(source);
        return this;
    }

    /** Returns the actions that the command palette currently offers in addition to the commands. */
    public List<PaletteAction> paletteActions() {
        return offers.stream().flatMap(source -> source.get().stream()).toList();
    }

    /** Returns the command's entry, creating it if needed: menus are built before their commands are registered. */
    private Entry entry(AppCommand command) {
        return entries.computeIfAbsent(command, _ -> new Entry());
    }
}
