package io.e3fx.launcher.cli;

import io.e3fx.launcher.cli.terminal.Console;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** A standalone program for packaging that prints the manual page {@code e3fx(1)} from the help of each command. */
public final class ManualPage {
    private ManualPage() {}

    public static void main(String[] args) {
        Console console = Console.ofProcess();
        console.rawOut().print(text(Main.commandLine(console, System.getenv())));
    }

    /** Returns the page in roff format. */
    static String text(CommandLine line) {
        String does = line.getCommandSpec().usageMessage().description()[0].replaceFirst("\\.$", "");
        StringBuilder page = new StringBuilder(".TH E3FX 1\n.SH NAME\ne3fx \\- " + does + "\n");
        addHelp(page, line);
        line.getSubcommands().values().stream().distinct().forEach(command -> addHelp(page, command));
        return page.toString();
    }

    private static void addHelp(StringBuilder page, CommandLine line) {
        page.append(".SH \"").append(line.getCommandSpec().qualifiedName()).append("\"\n.nf\n");
        line.getUsageMessage(Ansi.OFF).lines().map(ManualPage::escapeLine).forEach(page::append);
        page.append(".fi\n");
    }

    /** Escapes a line for roff, which would interpret a leading dot or apostrophe as a directive. */
    private static String escapeLine(String line) {
        return "\\&" + line.replace("\\", "\\e").replace("-", "\\-") + "\n";
    }
}
