package io.e3fx.launcher.cli;

import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.TextTable;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lists the commands in {@code e3fx help} by purpose, the common ones first. */
final class CommandGroups {
    private record Group(String heading, String names) {}

    private static final List<Group> GROUPS = List.of(
            new Group("Get started", "app up down status etcdctl env run"),
            new Group("Move keys and backups", "import export save recover"),
            new Group("Diagnose any cluster", "doctor du bench"),
            new Group("Manage local clusters", "ls ps logs start stop lead add promote remove wipe reset eject"),
            new Group("Inject faults into a local cluster", "kill pause resume isolate slow fault heal experiment"),
            new Group("Other commands", "node ctl completion help version"));

    /** The descriptions of the programs that the start script runs instead of {@link Main}. */
    private static final Map<String, String> PROGRAMS = Map.of(
            "app", "Open the desktop app (the default); app FILE opens a snapshot.",
            "node", "Run one member in the foreground, with etcd's flags.");

    private static final int NAME_COLUMN_WIDTH = 14;

    private CommandGroups() {}

    static void replaceCommandList(CommandLine line) {
        line.getHelpSectionMap().remove(UsageMessageSpec.SECTION_KEY_COMMAND_LIST_HEADING);
        line.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, CommandGroups::render);
    }

    private static String render(Help help) {
        StringBuilder text = new StringBuilder();
        for (Group group : GROUPS) {
            TextTable table = TextTable.forColumns(
                    help.colorScheme(),
                    new Column(NAME_COLUMN_WIDTH, 2, Column.Overflow.SPAN),
                    new Column(help.commandSpec().usageMessage().width() - NAME_COLUMN_WIDTH, 0, Column.Overflow.WRAP));
            for (String name : group.names().split(" ", -1)) {
                CommandLine command = help.commandSpec().subcommands().get(name);
                table.addRowValues(
                        name,
                        command == null
                                ? PROGRAMS.get(name)
                                : command.getCommandSpec().usageMessage().description()[0]);
            }
            text.append(help.createHeading("%n" + group.heading() + ":%n")).append(table);
        }
        return text.toString();
    }
}
