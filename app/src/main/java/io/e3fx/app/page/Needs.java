package io.e3fx.app.page;

import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.WritePermissions.Target;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;

/**
 * What a command needs in order to run. A feature adds conditions on its private state with
 * {@link CommandTable#enableWhen}.
 *
 * @param operation the kind of operation that the state of the cluster must allow
 * @param target the keys that the user's roles must permit writing; present exactly if the operation changes keys
 * @param worksInDialog whether the menu bar keeps the command enabled while a modal dialog is open
 */
public record Needs(
        Optional<Need> operation, Optional<Target> target, Set<Condition> conditions, boolean worksInDialog) {

    /** A fact about a cluster's tab. */
    public enum Condition {
        /** The tab is not a snapshot. A command that changes the tab's keys need not declare this. */
        LIVE,
        BOTH_APIS,
        IN_ORDER_KEYS,
        LOCAL_OR_EMPTY,
        /** This tab or another shows a live cluster. */
        LIVE_TAB,
        CURRENT_REVISION,
        /** The Keys page is shown, so the user can see the selection. */
        KEYS_SHOWN,
        SELECTED_PATH,
        /** Something other than the root is selected. */
        SELECTED_KEYS,
        SELECTED_VALUE,
        /** The selected key is not loading. The command waits for this instead of being disabled. */
        LOADED_KEY,
        /** Like {@link #LOADED_KEY}, for a command after which the user types in the editor. */
        LOADED_EDITOR,
        /** A selected key can have a TTL. */
        EXPIRABLE,
        OTHER_KEY_TAB,
        EDITING,
        CHANGED_DRAFT,
        /** The selection is not a single key that has a draft. */
        NO_DRAFT
    }

    private static final Set<Condition> ON_SELECTION =
            Set.of(Condition.KEYS_SHOWN, Condition.LOADED_KEY, Condition.LOADED_EDITOR);

    /** The least that a command on the window needs: no modal dialog is open. */
    public static final Needs NO_DIALOG = of();

    /** For text editing, Help and Quit, which also work while a modal dialog is open. */
    public static final Needs NOTHING = new Needs(Optional.empty(), Optional.empty(), Set.of(), true);

    public Needs {
        if (operation.filter(Needs::changesKeys).isPresent() != target.isPresent()) {
            throw new IllegalArgumentException("operation " + operation + " does not fit write target " + target);
        }
        conditions = Set.copyOf(conditions);
    }

    public static Needs of(Condition... conditions) {
        return new Needs(Optional.empty(), Optional.empty(), Set.of(conditions), false);
    }

    public static Needs of(Need operation, Condition... conditions) {
        return new Needs(Optional.of(operation), Optional.empty(), Set.of(conditions), false);
    }

    public static Needs of(Need operation, Target target, Condition... conditions) {
        return new Needs(Optional.of(operation), Optional.of(target), Set.of(conditions), false);
    }

    /** Whether the command acts on the selection or the open key. */
    public boolean usesSelection() {
        boolean writesThere = target.isPresent() && target.get() != Target.ANYWHERE;
        return writesThere || !Collections.disjoint(conditions, ON_SELECTION);
    }

    boolean dependsOnCluster() {
        return operation.isPresent() || !conditions.isEmpty();
    }

    private static boolean changesKeys(Need operation) {
        return switch (operation) {
            case DRAFT, DELETE, PUT, RESTORE -> true;
            case SIGN_IN, READ, READ_MEMBERS, INSPECT, MAINTAIN, ACCOUNTS -> false;
        };
    }
}
