package io.e3fx.app.paste;

import io.e3fx.app.paste.ShellWords.Statement;
import io.e3fx.app.paste.Write.Reason;
import io.e3fx.os.OperatingSystem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the writes of a script from top to bottom, and notes the first line that is not plain. It follows no control
 * flow, and assumes that every plain statement succeeds. Confined to one thread.
 */
final class ScriptReader {

    static final int NO_LINE = Integer.MAX_VALUE;

    private static final Set<String> PLAIN_ENDS = Set.of("", "\n", ";", "&&");

    private static final Pattern HARMLESS = Pattern.compile(
            "(?s)(@?echo|printf(?! -v)|cat|true|:|sleep|date|pwd|clear|ls|cd|exit|logout|rem|REM|pause|Write-(Host|Output))( .*)?"
                    + "|set( [-+][euxo]+| pipefail| errexit| nounset){1,9}|(which|type|hash) \\S*etcdctl|export \\w+");

    /** A command substitution, or an expansion that assigns or exits. */
    private static final Pattern ACTIVE = Pattern.compile("[(`]|^\\$\\{\\w+:?[=?]");

    private static final Pattern HARMLESS_SUBSTITUTION = Pattern.compile("\\$\\((date|pwd|dirname)\\b[^(`;&|\\n]*\\)");

    private static final String REACTION = "(?:exit|true|:|echo|printf)(?: (?:[^\\n;&|'\"\\\\<(){}]|(?<=>)&"
            + "|\"[^\"\\n\\\\]*+\"|'[^'\\n]*+')*+)?+(?=[;\\r\\n]|\\z)";

    /** What may follow {@code ||}, as in {@code || exit 1}. It runs only after a failure. */
    private static final Pattern SUFFIX =
            Pattern.compile(" *(?:" + REACTION + "|\\{\\s+(?:" + REACTION + "[;\\s]+)++})");

    /** What may precede assignments. Other options convert the value. */
    private static final Pattern DECLARATION = Pattern.compile("|export|readonly|local|set|declare( -[rxg]+){0,3}");

    private final List<Write> writes = new ArrayList<>();
    private final Set<String> readOnlyNames = new HashSet<>();
    private Context shell = new Context();
    private int depth = 1;
    private int line;
    private int unfollowedLine = NO_LINE;

    /** The first line that is plain only if no put follows it, such as {@code exit}. */
    private int finalLine = NO_LINE;

    private boolean hasPut;
    private boolean mayDefinePut;
    private boolean isAfterPipe;

    /** Returns the number of the first line that is not plain, or {@link #NO_LINE}. */
    int unfollowedLine() {
        return unfollowedLine;
    }

    void unfollow(int number) {
        unfollowedLine = Math.min(unfollowedLine, number);
    }

    /** Reads up to the next line break that ends a statement. */
    List<Write> line(ShellWords text, int number) throws UnsupportedSyntaxException {
        line = number;
        writes.clear();
        String end = "";
        while (text.hasNext() && !end.equals("\n")) {
            end = statement(text);
        }
        return List.copyOf(writes);
    }

    /** Reads a statement, and returns what has ended it. */
    private String statement(ShellWords text) throws UnsupportedSyntaxException {
        int start = text.position();
        int found = writes.size();
        Statement statement = text.next(shell::value);
        String end = statement.end();
        boolean hasPlainEnd = end.equals("||") ? text.skip(SUFFIX) : PLAIN_ENDS.contains(end);
        if (!hasPlainEnd || hasActivePart(statement)) {
            unfollow(line);
        }
        if (!end.equals(ShellWords.KEYWORD) && !assign(statement.words())) {
            run(statement);
        }
        boolean mayRunItsText = unfollowedLine != NO_LINE || statement.writesFile();
        if (mayRunItsText && writes.size() == found) {
            writes.addAll(Write.mentioned(text.since(start), Reason.DATA));
        }
        mayDefinePut |= text.since(start).matches("(?s)\\s*(put *\\(|(function|alias) +put\\b|(source|eval|\\.) ).*");
        isAfterPipe = end.equals("|") || end.equals("|&");
        return end;
    }

    private static boolean hasActivePart(Statement statement) {
        return Stream.concat(statement.words().stream(), statement.input().stream())
                .flatMap(Word::unknownParts)
                .filter(ACTIVE.asPredicate())
                .anyMatch(HARMLESS_SUBSTITUTION.asMatchPredicate().negate());
    }

    /** Follows a statement that at most assigns, and returns whether it is one. */
    private boolean assign(List<Word> words) {
        List<Word> before =
                words.stream().takeWhile(word -> !word.isAssignment()).toList();
        List<Word> assignments = words.subList(before.size(), words.size());
        String declaration = Word.join(before, " ").text();
        if (!DECLARATION.matcher(declaration).matches() || !assignments.stream().allMatch(Word::isAssignment)) {
            return false;
        }
        for (Word assignment : assignments) {
            String name = assignment.name().replace("+", "");
            if (readOnlyNames.contains(name)) {
                unfollow(line);
            } else if (declaration.matches("readonly|declare.* -\\w*r.*")) {
                readOnlyNames.add(name);
            }
            Word earlier = shell.variables.get(name);
            shell.assign(assignment);
            // In a text that is not plain, either value may apply.
            if (unfollowedLine != NO_LINE && earlier != null && !earlier.equals(shell.value(name))) {
                shell.forget(name);
            }
        }
        return true;
    }

    private void run(Statement statement) throws UnsupportedSyntaxException {
        List<Word> command =
                statement.words().stream().dropWhile(Word::isAssignment).toList();
        String program = command.getFirst().text();
        boolean isHarmless = HARMLESS.matcher(Word.join(command, " ").text()).matches();
        if (mayDefinePut && program.equals("put")) {
            add(new Write.Skipped(true, Reason.OTHER, ""), statement);
        } else if (!isHarmless && !execute(statement, statement.words())) {
            unfollow(line);
            // It may change the variables that it names, as "read" does.
            command.forEach(word -> shell.forget(word.name()));
            if (program.matches("source|\\.|eval|call|export")) {
                shell.forgetAll();
            } else if (command.indexOf(new Word("put")) > 0) {
                // It may stand for etcdctl, as in "$CTL put a 1".
                execute(
                        statement,
                        Stream.concat(
                                        Stream.of(new Word("etcdctl")),
                                        command.stream().skip(1))
                                .toList());
            }
        }
        // In another folder, the same wrapper may mean another compose file.
        if (program.matches("exit|logout|exec") || (program.equals("cd") && hasPut)) {
            finalLine = Math.min(finalLine, line);
        }
    }

    /** Reads etcdctl, curl or a shell, also behind wrappers. Returns false for any other program. */
    private boolean execute(Statement statement, List<Word> words) throws UnsupportedSyntaxException {
        Context context = shell.copy();
        context.input = statement.input().or(() -> isAfterPipe ? Optional.of(Word.unknown("|")) : shell.input);
        CommandFinder.Found found = CommandFinder.inStatement(words, context, depth == 1);
        if (context.hops.stream().anyMatch(Hop.Unknown.class::isInstance)) {
            unfollow(line);
        } else if (found.opensShell()) {
            context.input = Optional.empty();
            shell = context;
            return true;
        }
        for (PastedCommand command : found.commands()) {
            Write.of(command, context.route).ifPresent(write -> add(write, statement));
        }
        for (CommandFinder.Nested script : found.scripts()) {
            nested(script);
        }
        return !found.commands().isEmpty() || !found.scripts().isEmpty();
    }

    private void add(Write write, Statement statement) {
        writes.add(write);
        hasPut = true;
        unfollow(finalLine);
        // An output file may be the rest of a value, as in "put k a>b".
        if (write instanceof Write.Skipped || statement.writesFile()) {
            unfollow(line);
        }
    }

    /** Reads the script of another shell, which has only the variables that were exported. */
    private void nested(CommandFinder.Nested script) throws UnsupportedSyntaxException {
        if (depth >= CommandFinder.MAX_DEPTH) {
            throw new UnsupportedSyntaxException("sh -c");
        }
        Context outer = shell;
        shell = script.context();
        shell.forgetAll();
        depth++;
        try {
            for (ShellWords text = ShellWords.exact(script.text(), OperatingSystem.current()); text.hasNext(); ) {
                statement(text);
            }
        } finally {
            depth--;
            // A script such as "docker exec -it etcd sh" leaves its shell open.
            shell = shell.equals(script.context()) ? outer : shell;
        }
    }
}
