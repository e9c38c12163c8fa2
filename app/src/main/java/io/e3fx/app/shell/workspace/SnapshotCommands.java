package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.importexport.ImportExportTool;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.CopyCommands;
import java.util.Collection;
import java.util.Set;
import java.util.stream.Stream;
import javafx.beans.value.ObservableValue;

/** The page commands that are unavailable for a snapshot. */
final class SnapshotCommands {

    /** The commands that modify keys. */
    static final Set<AppCommand> WRITES = Set.of(
            AppCommand.NEW_KEY,
            AppCommand.NEW_IN_ORDER,
            AppCommand.FILES,
            AppCommand.LOAD_SAMPLES,
            AppCommand.EDIT,
            AppCommand.SAVE,
            AppCommand.REVERT,
            AppCommand.COMPARE,
            AppCommand.REPLACE,
            AppCommand.RENAME,
            AppCommand.MOVE_TO,
            AppCommand.COPY_TO,
            AppCommand.DUPLICATE,
            AppCommand.TTL,
            AppCommand.WRITE,
            AppCommand.DELETE,
            ImportExportTool.IMPORT);

    private static final Set<AppCommand> CLUSTER_ONLY = Set.of(
            AppCommand.RECONNECT,
            AppCommand.PRODUCTION,
            AppCommand.OTHER_API,
            AppCommand.COPY_TO_OTHER_API,
            AppCommand.CLUSTER_PAGE,
            AppCommand.FOCUS_MEMBERS,
            SearchTool.EXPIRING);

    private SnapshotCommands() {}

    /** A past revision is read-only too. The other commands would read the current keys instead of the displayed ones. */
    static void disableInPast(CommandTable commands, ObservableValue<Boolean> isPresent) {
        Stream.concat(
                        Stream.of(
                                WRITES,
                                Set.of(
                                        ImportExportTool.COMPARE,
                                        AppCommand.COPY_TO_CLUSTER,
                                        AppCommand.COPY_TO_OTHER_API,
                                        SearchTool.EXPIRING)),
                        CopyCommands.groups().stream())
                .flatMap(Collection::stream)
                .forEach(command -> commands.enableWhen(command, isPresent));
    }

    static void withdrawFrom(CommandTable commands) {
        WRITES.forEach(commands::withdraw);
        CLUSTER_ONLY.forEach(commands::withdraw);
        CopyCommands.groups().forEach(group -> group.forEach(commands::withdraw));
    }
}
