package io.e3fx.launcher.cli.eject;

import io.e3fx.os.OperatingSystem;
import io.e3fx.os.WindowsCommandLine;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The syntax of the commands that are printed for the user to paste. */
public enum Shell {
    SH,
    FISH,
    POWERSHELL,
    CMD;

    /** Guesses which shell started a process that has this environment. */
    public static Shell detect(Map<String, String> environment, OperatingSystem os) {
        String program =
                environment.getOrDefault("SHELL", "").toLowerCase(Locale.ROOT).replace(".exe", "");
        if (program.endsWith("fish")) {
            return FISH;
        }
        if (!program.isEmpty()) {
            return program.endsWith("pwsh") || program.endsWith("powershell") ? POWERSHELL : SH;
        }
        if (os.isWindows()) {
            // Recognize PowerShell by the .CPL that it adds to PATHEXT at startup. Testing for PSModulePath would not
            // work, because Windows sets that variable for every process.
            return environment.getOrDefault("PATHEXT", "").contains(".CPL") ? POWERSHELL : CMD;
        }
        return environment.containsKey("PSModulePath") ? POWERSHELL : SH;
    }

    /** Like {@link #detect(Map, OperatingSystem)}, on the current operating system. */
    public static Shell detect(Map<String, String> environment) {
        return detect(environment, OperatingSystem.current());
    }

    public String set(String name, String value) {
        return switch (this) {
            case SH -> "export " + name + "=" + Quoting.sh(value);
            case FISH -> "set -gx " + name + " " + Quoting.fish(value);
            case POWERSHELL -> "$Env:" + name + " = " + Quoting.powershell(value);
            case CMD -> "set \"" + name + "=" + value + "\"";
        };
    }

    public String unset(String name) {
        return switch (this) {
            case SH -> "unset " + name;
            case FISH -> "set -e " + name;
            case POWERSHELL -> "Remove-Item -ErrorAction Ignore Env:" + name;
            case CMD -> set(name, "");
        };
    }

    /** Prefixes a command with an assignment. In PowerShell and cmd.exe, the variable stays set afterwards. */
    public String withVariable(String name, String value, String command) {
        return switch (this) {
            case SH, FISH -> name + "=" + line(List.of(value)) + " " + command;
            case POWERSHELL -> set(name, value) + "; " + command;
            case CMD -> set(name, value) + " & " + command;
        };
    }

    /** Returns a command that executes the output of the given one. */
    public String evaluate(String command) {
        return switch (this) {
            case SH -> "eval \"$(" + command + ")\"";
            case FISH -> command + " | source";
            case POWERSHELL -> command + " | Out-String | Invoke-Expression";
            case CMD -> "for /f \"delims=\" %i in ('" + command + "') do @%i";
        };
    }

    /** Formats a program and its arguments. For cmd.exe, they must not contain line breaks. */
    public String line(List<String> words) {
        return switch (this) {
            case SH -> join(words, Quoting::sh);
            case FISH -> join(words, Quoting::fish);
            case POWERSHELL -> powershellLine(words);
            case CMD -> cmdLine(words);
        };
    }

    private static String cmdLine(List<String> words) {
        String line = join(words, WindowsCommandLine::quote);
        // Quoting is usually enough, but two cases need caret (^) escapes. First, cmd.exe expands a percent sign even
        // inside quotes. Second, it treats the text after an escaped quote as unquoted.
        if (!line.contains("%") && !line.matches(".*\\\\\".*[&|<>^].*")) {
            return line;
        }
        String program = WindowsCommandLine.quote(words.getFirst());
        return program + line.substring(program.length()).replaceAll("[\"%&|<>^]", "^$0");
    }

    private static String powershellLine(List<String> words) {
        // PowerShell before 7.3 corrupts an argument that is empty, contains a quote or ends in a backslash. Use
        // Start-Process for those, because it takes a raw command line in every version.
        if (words.stream().anyMatch(word -> word.isEmpty() || word.contains("\"") || word.endsWith("\\"))) {
            return "Start-Process -NoNewWindow -Wait " + powershellWord(words.getFirst()) + " "
                    + Quoting.powershell(join(words.subList(1, words.size()), WindowsCommandLine::quote));
        }
        String line = join(words, Shell::powershellWord);
        return line.startsWith(words.getFirst()) ? line : "& " + line;
    }

    /**
     * Quotes a word for PowerShell unless it is simple. An option that contains a dot or colon is quoted, because
     * PowerShell would split it there.
     */
    private static String powershellWord(String word) {
        return word.matches("--?\\w[\\w-]*|[\\w/][\\w=:./-]*") ? word : Quoting.powershell(word);
    }

    private static String join(List<String> words, UnaryOperator<String> quote) {
        return words.stream().map(quote).collect(Collectors.joining(" "));
    }
}
