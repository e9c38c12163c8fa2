package io.e3fx.app.paste;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Knows when a script's variables can be trusted, and what changes them besides an assignment. Confined to one thread. */
final class ScriptVariables {

    /** The name that stands for every variable. */
    static final String ALL = "*";

    /** A name without a dollar sign, as in an assignment, {@code read} or {@code for}. */
    private static final Pattern BARE_NAME = Pattern.compile("(?<![\\w$/]|\\$\\{)[A-Za-z_]\\w*+");

    /** The variables that a shell or a login sets, so that their defaults do not apply. */
    private static final Pattern PRESET = Pattern.compile(
            "HOME|USER|LOGNAME|PATH|PWD|OLDPWD|SHELL|SHLVL|TERM|LANG|TMPDIR|HOSTNAME|HOSTTYPE|OSTYPE|E?UID|PPID"
                    + "|RANDOM|SECONDS|LINENO|REPLY|OPTARG|OPTIND|BASH\\w*|_");

    private static final Set<String> SETTERS =
            Set.of("read", "unset", "let", "mapfile", "readarray", "getopts", "declare", "typeset", "local");

    private static final Set<String> TAKE_NAMES = Set.of("export", "declare", "typeset", "readonly", "local", "unset");

    private static final Pattern SIDE_EFFECT = Pattern.compile("\\$\\{(\\w+):?=|^(\\w+)\\[[^]]*]\\+?=");
    private static final Pattern ARITHMETIC = Pattern.compile("\\(\\([^\\n]{0,200}?(=|\\+\\+|--)");

    private final String text;
    private final Map<String, Integer> bareCounts = new HashMap<>();
    private boolean hasUnknownNames;

    ScriptVariables(String text) {
        this.text = text;
    }

    /**
     * Returns a variable's value, or null if it counts as unset.
     *
     * @param isRepeated whether the statement is in a loop or a function, where a later assignment may apply
     */
    @Nullable
    Word value(String name, Context shell, boolean isRepeated) {
        Word value = shell.variables.get(name);
        if (name.equals("IFS")) {
            return value;
        } else if (value == null && (hasUnknownNames || PRESET.matcher(name).matches())) {
            return Word.unknown("$" + name);
        }
        return isRepeated && bareCount(name) > (value == null ? 0 : 1) ? Word.unknown("$" + name) : value;
    }

    private int bareCount(String name) {
        if (bareCounts.isEmpty()) {
            bareCounts.put(ALL, 0);
            BARE_NAME.matcher(text).results().forEach(found -> bareCounts.merge(found.group(), 1, Integer::sum));
        }
        return bareCounts.getOrDefault(name, 0);
    }

    /** Makes a variable's value unknown. A connection variable stays, so that its address is still reported. */
    void forget(String name, Context shell) {
        if (name.equals(ALL)) {
            hasUnknownNames = true;
            shell.variables.replaceAll((known, value) ->
                    known.startsWith("ETCDCTL_") || known.equals("IFS") ? value : Word.unknown("$" + known));
        } else {
            shell.variables.put(name, Word.unknown("$" + name));
        }
    }

    /** Returns the variables that a statement may change in a way that is not followed. */
    static List<String> changedBy(List<Word> words, Word input) {
        List<String> names = new ArrayList<>();
        List<Word> command = words.stream().dropWhile(Word::isAssignment).toList();
        String program = command.isEmpty() ? "" : command.getFirst().text();
        String second = command.size() > 1 ? command.get(1).text() : "";
        if (Set.of("source", ".", "eval", "call").contains(program) || changesUnknownNames(command)) {
            names.add(ALL);
        } else if (program.equals("for") || program.equals("select")) {
            addNames(second, names);
        } else if (SETTERS.contains(program)
                || (program.equals("printf") && second.equals("-v"))
                || (program.equals("set") && second.startsWith("/"))) {
            command.stream().skip(1).forEach(word -> addNames(word.name(), names));
        }
        for (Word word : words) {
            addSideEffects(word, names);
        }
        addSideEffects(input, names);
        return names;
    }

    /** Whether only the shell knows which variables a command changes, as in {@code export $(cat .env)}. */
    static boolean changesUnknownNames(List<Word> command) {
        return !command.isEmpty()
                && TAKE_NAMES.contains(command.getFirst().text())
                && command.stream().anyMatch(word -> !word.isAssignment() && !word.isKnown());
    }

    private static void addSideEffects(Word word, List<String> names) {
        for (Matcher found = SIDE_EFFECT.matcher(word.text()); found.find(); ) {
            names.add(found.group(1) != null ? found.group(1) : found.group(2));
        }
        for (String part : word.unknownParts()) {
            if (ARITHMETIC.matcher(part).find()) {
                addNames(part, names);
            }
        }
    }

    static void addNames(String text, List<String> names) {
        BARE_NAME.matcher(text).results().forEach(found -> names.add(found.group()));
    }
}
