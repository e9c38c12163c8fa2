package io.e3fx.launcher.cli;

import io.e3fx.launcher.cli.terminal.Console;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;

/** Prints the manual page {@code e3fx(1)}: the help of each command. A program of its own, for packages. */
public final class ManualPage {
    private ManualPage() {}

    /** Prints the page for {@code man}; without arguments. */
    public static void main(String[] args) {
        Console console = Console.ofProcess();
        console.out().print(text(Main.commandLine(console, System.getenv())));
    }

    /** The page in the language of {@code man}. */
    static String text(CommandLine line) {
        String does = line.getCommandSpec().usageMessage().description()[0].replaceFirst("\\.$", "");
        StringBuilder page = new StringBuilder(".TH E3FX 1\n.SH NAME\ne3fx \\- " + does + "\n");
        addHelp(page, line);
        line.getSubcommands().values().stream().distinct().forEach(command -> addHelp(page, command));
        return page.toString();
    }

    private static void addHelp(StringBuilder page, CommandLine line) {
        page.append(".SH \"").append(line.getCommandSpec().qualifiedName()).append("\"\n.nf\n");
        line.getUsageMessage(Ansi.OFF).lines().map(ManualPage::literal).forEach(page::append);
        page.append(".fi\n");
    }

    /** A line as it is: a dot or a quote at its beginning would be an order to {@code man}. */
    private static String literal(String line) {
        return "\\&" + line.replace("\\", "\\e").replace("-", "\\-") + "\n";
    }
}
