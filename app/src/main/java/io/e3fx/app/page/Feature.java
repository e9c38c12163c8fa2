package io.e3fx.app.page;

import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Declares a feature to the shell. The feature's commands are declared here rather than by its tool, because menus are
 * built before any page exists.
 *
 * @param <M> the type of the object that gives the tool access to shared view-models
 * @param tool creates the feature's tool for a page; returns empty if the page does not support the feature
 */
public record Feature<M>(List<AppCommand> commands, BiFunction<Page, M, Optional<Tool>> tool) {

    public static <M> Feature<M> of(BiFunction<Page, M, Tool> tool, AppCommand... commands) {
        return optional(tool.andThen(Optional::of), commands);
    }

    /** Creates a feature that is available for live clusters but not for snapshots. */
    public static <M> Feature<M> live(BiFunction<Page, M, Tool> tool, AppCommand... commands) {
        return optional(
                (page, of) -> page.session().isSnapshot() ? Optional.empty() : Optional.of(tool.apply(page, of)),
                commands);
    }

    public static <M> Feature<M> optional(BiFunction<Page, M, Optional<Tool>> tool, AppCommand... commands) {
        return new Feature<>(List.of(commands), tool);
    }
}
