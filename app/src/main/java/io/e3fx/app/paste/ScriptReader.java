package io.e3fx.app.paste;

import io.e3fx.app.paste.ShellWords.Statement;
import io.e3fx.app.paste.Write.Reason;
import io.e3fx.os.OperatingSystem;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the writes of a script from top to bottom, and notes the first line that is not plain. It follows no control
 * flow. It assumes that a put succeeds, but no other command whose status depends on the machine or the cluster.
 * Confined to one thread.
 */
final class ScriptReader {

    static final int NO_LINE = Integer.MAX_VALUE;

    /** A default, as in {@code ${NAME:-a}}, that applies only if the shell around the text lacks the variable. */
    record Default(int line, String variable) {}

    private enum Status {
        SUCCEEDS,
        MAY_FAIL
    }

    /** A command substitution, or an expansion that assigns or exits. */
    private static final Pattern ACTIVE = Pattern.compile("[(`]|^\\$\\{\\w+:?[=?]");

    private static final Pattern HARMLESS_SUBSTITUTION = Pattern.compile("\\$\\((date|pwd|dirname)\\b[^(`;&|\\n]*\\)");

    /** A command that only reports a failure, ignores it or exits. */
    private static final String REACTION = "(?:exit|true|:|echo|printf)(?: (?:[^\\n;&|'\"\\\\<(){}]|(?<=>)&"
            + "|\"[^\"\\n\\\\]*+\"|'[^'\\n]*+')*+)?+(?=[;\\r\\n]|\\z)";

    /** What may follow {@code ||}, as in {@code || exit 1}. It runs only after a failure. */
    private static final Pattern REACTIONS =
            Pattern.compile(" *(?:" + REACTION + "|\\{\\s+(?:" + REACTION + "[;\\s]+)++})");

    /** What may precede assignments. Other options convert the value. */
    private static final Pattern DECLARATION = Pattern.compile("|export|readonly|local|set|declare( -[rxg]+){0,3}");

    private static final Pattern READ_ONLY_DECLARATION = Pattern.compile("readonly|declare.* -\\w*r.*");

    /** The start of a statement after which {@code put} may be the script's own function. */
    private static final Pattern DEFINES_PUT =
            Pattern.compile("\\s*(put *\\(|(function|alias) +put\\b|(source|eval|\\.) )");

    private static final Set<String> SETTING_ANY_VARIABLE = Set.of("source", ".", "eval", "call", "export");
    private static final Set<String> ENDING_THE_SCRIPT = Set.of("exit", "logout", "exec");

    private static final Pattern ENABLES_ERREXIT = Pattern.compile(" -[a-z]*e| -[a-z]*o errexit");
    private static final Pattern DISABLES_ERREXIT = Pattern.compile(" \\+[a-z]*e| \\+[a-z]*o errexit");

    private final List<Write> writes = new ArrayList<>();
    private final Set<String> readOnlyNames = new HashSet<>();
    private Context shell = new Context();

    /** The number of shells around the current statement, apart from the text's own. */
    private int depth;

    private int line;
    private int lastEtcdctlLine = NO_LINE;
    private int unfollowedLine = NO_LINE;
    private Optional<Default> firstDefault = Optional.empty();

    /** The first line that is plain only if no put follows it, such as {@code exit} or a condition. */
    private int finalLine = NO_LINE;

    /** Whether a command that fails ends the script, as after {@code set -e}. */
    private boolean exitsOnFailure;

    private boolean runsEtcdctl;
    private boolean hasPut;
    private boolean mayDefinePut;
    private boolean isAfterPipe;

    /** Returns the number of the first line that is not plain, or {@link #NO_LINE}. */
    int unfollowedLine() {
        return unfollowedLine;
    }

    /** Returns the number of the last line so far that may run etcdctl by its name, or {@link #NO_LINE}. */
    int lastEtcdctlLine() {
        return lastEtcdctlLine;
    }

    /** Whether such a line has no unknown wrapper, which may also be the start of a sentence. */
    boolean runsEtcdctl() {
        return runsEtcdctl;
    }

    void noteSyntaxError(int number, String source) {
        unfollow(number);
        if (source.contains("etcdctl ")) {
            lastEtcdctlLine = number;
        }
    }

    Optional<Default> firstDefault() {
        return firstDefault;
    }

    void unfollow(int number) {
        unfollowedLine = Math.min(unfollowedLine, number);
    }

    /** Applies the options of a line such as {@code set -e} or {@code #!/bin/sh -e}. */
    void setOptions(String command) {
        if (ENABLES_ERREXIT.matcher(command).find()) {
            exitsOnFailure = true;
        } else if (DISABLES_ERREXIT.matcher(command).find()) {
            exitsOnFailure = false;
        }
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
        int earlierWrites = writes.size();
        Statement statement = text.next(shell::value);
        if (firstDefault.isEmpty()) {
            firstDefault = text.assumedUnset().map(variable -> new Default(line, variable));
        }
        boolean isCondition = readEnd(statement.end(), text);
        if (hasActivePart(statement)) {
            unfollow(line);
        }
        if (follow(statement) == Status.MAY_FAIL && isCondition) {
            allowNoLaterPut();
        }
        String source = text.since(start);
        boolean mayRunItsText = !isPlainSoFar() || statement.writesFile();
        if (mayRunItsText && writes.size() == earlierWrites) {
            writes.addAll(Write.mentioned(source, Reason.DATA));
        }
        mayDefinePut |= DEFINES_PUT.matcher(source).lookingAt();
        isAfterPipe = statement.end().startsWith("|") && !statement.end().equals("||");
        return statement.end();
    }

    /** Follows the operator after a statement, and returns whether the statement's status decides what runs next. */
    private boolean readEnd(String operator, ShellWords text) {
        return switch (operator) {
            case "", "\n", ";" -> exitsOnFailure;
            case "&&" -> true;
            case "||" -> {
                String reactions = text.peek(REACTIONS);
                if (!text.skip(REACTIONS)) {
                    unfollow(line);
                }
                yield reactions.contains("exit");
            }
            default -> {
                // A keyword, a pipe, a subshell or a background job.
                unfollow(line);
                yield true;
            }
        };
    }

    private static boolean hasActivePart(Statement statement) {
        return Stream.concat(statement.words().stream(), statement.input().stream())
                .flatMap(Word::unknownParts)
                .filter(ACTIVE.asPredicate())
                .anyMatch(HARMLESS_SUBSTITUTION.asMatchPredicate().negate());
    }

    private Status follow(Statement statement) throws UnsupportedSyntaxException {
        if (statement.end().equals(ShellWords.KEYWORD)) {
            return Status.SUCCEEDS;
        }
        List<Word> words = statement.words();
        List<Word> before =
                words.stream().takeWhile(word -> !word.isAssignment()).toList();
        List<Word> rest = words.subList(before.size(), words.size());
        String declaration = Word.join(before, " ").text();
        if (DECLARATION.matcher(declaration).matches() && rest.stream().allMatch(Word::isAssignment)) {
            boolean isReadOnly = READ_ONLY_DECLARATION.matcher(declaration).matches();
            rest.forEach(assignment -> assign(assignment, isReadOnly));
            return Status.SUCCEEDS;
        }
        List<Word> command = Word.afterAssignments(words);
        Status status = run(command, statement);
        noteEffectOnShell(command);
        return status;
    }

    private void assign(Word assignment, boolean isReadOnly) {
        String name = assignment.name().replace("+", "");
        if (readOnlyNames.contains(name)) {
            // The shell rejects the assignment.
            unfollow(line);
        }
        if (isReadOnly) {
            readOnlyNames.add(name);
        }
        Word earlier = shell.variables.get(name);
        shell.assign(assignment);
        boolean hasChanged = earlier != null && !earlier.equals(shell.value(name));
        if (hasChanged && !isPlainSoFar()) {
            // The assignment may not run, so either value may apply.
            shell.forget(name);
        }
    }

    private Status run(List<Word> command, Statement statement) throws UnsupportedSyntaxException {
        if (mayDefinePut && command.getFirst().text().equals("put")) {
            add(new Write.Skipped(true, Reason.OTHER, ""), statement);
            return Status.MAY_FAIL;
        }
        if (HarmlessCommands.includes(command)) {
            return HarmlessCommands.mayFail(statement) ? Status.MAY_FAIL : Status.SUCCEEDS;
        }
        Context context = contextOf(statement);
        Launch launch = launch(statement.words(), context);
        if (context.hops.stream().anyMatch(Hop.Unknown.class::isInstance)) {
            unfollow(line);
        }
        return switch (launch) {
            case Launch.Command known -> runCommand(known, context, statement);
            case Launch.Script(String text) -> runScript(text, context);
            case Launch.Mention(String text) -> runScript(text, context);
            case Launch.Shell(boolean runsFile) when !runsFile -> enter(context);
            case Launch.Shell _, Launch.Unknown _ -> runUnknown(command, statement);
        };
    }

    private Context contextOf(Statement statement) {
        Context context = shell.copy();
        if (statement.input().isPresent()) {
            context.input = statement.input();
        } else if (isAfterPipe) {
            context.input = Optional.of(Word.unknown("|"));
        }
        return context;
    }

    private Launch launch(List<Word> words, Context context) throws UnsupportedSyntaxException {
        if (depth == 0 && Launch.isBare(words)) {
            return Launch.ofBare(words, context);
        }
        return Launch.of(words, context, Map.of());
    }

    private Status runCommand(Launch.Command command, Context context, Statement statement) {
        String words = Word.join(Word.afterAssignments(statement.words()), " ").text();
        if (Launch.namesEtcdctl(words) && !command.arguments().isEmpty()) {
            lastEtcdctlLine = line;
            runsEtcdctl |= context.hops.stream().noneMatch(Hop.Unknown.class::isInstance);
        }
        Optional<Write> write = Write.of(context.command(command, ""), context.route);
        if (write.isEmpty()) {
            // A read fails if the cluster is unhealthy or, in v2, if the key is absent.
            return Status.MAY_FAIL;
        }
        add(write.get(), statement);
        return Status.SUCCEEDS;
    }

    /** Continues in the shell that a statement such as {@code ssh n1} has opened. */
    private Status enter(Context login) {
        login.input = Optional.empty();
        shell = login;
        return Status.SUCCEEDS;
    }

    private Status runUnknown(List<Word> command, Statement statement) throws UnsupportedSyntaxException {
        unfollow(line);
        // It may change the variables that it names, as "read" does.
        command.forEach(word -> shell.forget(word.name()));
        if (SETTING_ANY_VARIABLE.contains(command.getFirst().text())) {
            shell.forgetAll();
        } else if (command.indexOf(new Word("put")) > 0) {
            // It may stand for etcdctl, as in "$CTL put a 1".
            List<Word> arguments = command.subList(1, command.size());
            runCommand(new Launch.Command(PastedCommand.Program.ETCDCTL, arguments), contextOf(statement), statement);
        }
        return Status.MAY_FAIL;
    }

    /** Reads the script of another shell. What ends that shell does not end this one, but may be a failure. */
    private Status runScript(String script, Context context) throws UnsupportedSyntaxException {
        if (depth + 1 >= CommandFinder.MAX_DEPTH) {
            throw new UnsupportedSyntaxException("sh -c");
        }
        Context outerShell = shell;
        int outerFinalLine = finalLine;
        boolean outerExitsOnFailure = exitsOnFailure;
        shell = context;
        // The other shell has only the variables that were exported, and its options may include -e.
        shell.forgetAll();
        exitsOnFailure = true;
        depth++;
        try {
            ShellWords text = ShellWords.exact(script, OperatingSystem.current());
            while (text.hasNext()) {
                statement(text);
            }
            return finalLine == NO_LINE ? Status.SUCCEEDS : Status.MAY_FAIL;
        } finally {
            depth--;
            exitsOnFailure = outerExitsOnFailure;
            finalLine = outerFinalLine;
            // A script such as "docker exec -it etcd sh" has entered another shell, which stays open.
            if (shell.equals(context)) {
                shell = outerShell;
            }
        }
    }

    private void noteEffectOnShell(List<Word> command) {
        String program = command.getFirst().text();
        if (program.equals("set")) {
            setOptions(Word.join(command, " ").text());
        } else if (ENDING_THE_SCRIPT.contains(program)) {
            allowNoLaterPut();
        } else if (program.equals("cd") && hasPut) {
            // In another folder, the same wrapper may mean another compose file.
            allowNoLaterPut();
        }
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

    private void allowNoLaterPut() {
        finalLine = Math.min(finalLine, line);
    }

    private boolean isPlainSoFar() {
        return unfollowedLine == NO_LINE;
    }
}
