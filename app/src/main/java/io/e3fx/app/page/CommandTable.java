package io.e3fx.app.page;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javafx.beans.binding.BooleanExpression;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;

/** Maps commands to actions for one scope: the window, or a cluster's page. Confined to the FX thread. */
public final class CommandTable {

    private final Map<AppCommand, Runnable> actions = new HashMap<>();
    private final Map<AppCommand, BooleanProperty> checked = new HashMap<>();
    private final Map<AppCommand, BooleanProperty> enabled = new HashMap<>();
    private final Map<AppCommand, BooleanExpression> conditions = new HashMap<>();
    private final List<Supplier<List<PaletteAction>>> offers = new ArrayList<>();
    private Predicate<AppCommand> isPermitted = _ -> true;

    /** Sets a check that a command must pass before it runs. The check itself reports rejections to the user. */
    public void guard(Predicate<AppCommand> check) {
        isPermitted = check;
    }

    /** Sets the action of a command. */
    public CommandTable on(AppCommand command, Runnable action) {
        if (actions.putIfAbsent(command, action) != null) {
            throw new IllegalArgumentException(command.name() + " already has an action");
        }
        return this;
    }

    /** Runs the command's action. Returns false if this table has no action for it. */
    public boolean run(AppCommand command) {
        Runnable action = actions.get(command);
        if (action == null) {
            return false;
        }
        if (enabledProperty(command).get() && isPermitted.test(command)) {
            action.run();
        }
        return true;
    }

    /** Removes the action of a command, and disables it. */
    public void withdraw(AppCommand command) {
        actions.remove(command);
        BooleanProperty isEnabled = state(enabled, command, true);
        isEnabled.unbind();
        isEnabled.set(false);
    }

    /** The commands that have an action in this table. */
    public Set<AppCommand> commands() {
        return Set.copyOf(actions.keySet());
    }

    /** Sets the action of a {@linkplain AppCommand#isToggle toggle}, and the state that its check items show. */
    public CommandTable toggle(AppCommand command, ObservableValue<Boolean> isOn, Runnable action) {
        state(checked, command, false).bind(isOn);
        return on(command, action);
    }

    /** Disables a command while this condition or an earlier one is false. */
    public CommandTable enableWhen(AppCommand command, ObservableValue<Boolean> condition) {
        state(enabled, command, true)
                .bind(conditions.merge(
                        command, BooleanExpression.booleanExpression(condition), BooleanExpression::and));
        return this;
    }

    /** Whether a toggle is on. */
    public ReadOnlyBooleanProperty checkedProperty(AppCommand command) {
        return state(checked, command, false);
    }

    /** Whether a command can be run now. */
    public ReadOnlyBooleanProperty enabledProperty(AppCommand command) {
        return state(enabled, command, true);
    }

    /** Adds actions to the command palette. The source is called each time the palette opens, and must not block. */
    public CommandTable offer(Supplier<List<PaletteAction>> source) {
        offers.add(source);
        return this;
    }

    /** The actions that are offered now. */
    public List<PaletteAction> paletteActions() {
        return offers.stream().flatMap(source -> source.get().stream()).toList();
    }

    /** Created on first use, because menus are built before their commands are registered. */
    private static BooleanProperty state(Map<AppCommand, BooleanProperty> states, AppCommand command, boolean initial) {
        return states.computeIfAbsent(command, _ -> new SimpleBooleanProperty(initial));
    }
}
