package io.e3fx.app.paste;

import io.e3fx.app.paste.Flow.Reach;
import io.e3fx.app.paste.ShellWords.Statement;
import io.e3fx.app.paste.Write.Keys;
import io.e3fx.app.paste.Write.Reason;
import io.e3fx.os.OperatingSystem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads what a script writes. A put {@linkplain Write.Stores stores} its value only if it certainly runs as written;
 * any other has a reason, and the keys that it may change. A plain put is assumed to succeed, and so are the
 * {@link Preconditions}. After {@code set -e}, so is any command that is not a test. Confined to one thread.
 */
final class ScriptReader {

    /**
     * What one line does.
     *
     * @param lateKeys the keys that it may change at any later time, as a background job or a trap does
     * @param hasOthers whether it has a statement that neither writes nor assigns
     */
    record Found(List<Write> writes, List<Keys> lateKeys, boolean hasOthers) {}

    /** Bounds the work for functions, whose effects are added up at each call. */
    private static final int MAX_CALL_EFFECTS = 1_000_000;

    private static final Set<String> HARMLESS = Set.of("echo", "printf", "true", ":");
    private static final Set<String> TESTS = Set.of("false", "test", "[", "[[", "grep", "diff", "cmp", "let", "read");
    private static final Pattern STOP_ON_ERROR = Pattern.compile("-[a-zA-Z]*e[a-zA-Z]*|errexit");
    private static final Pattern REQUIRED = Pattern.compile("\\$\\{\\w+:?\\?");

    private final int depth;
    private final Flow flow = new Flow();
    private final ScriptVariables variables;
    private final Map<String, ScriptFunction> functions;
    private final Map<String, Word> aliases = new HashMap<>();
    private final Set<String> readOnlyNames = new HashSet<>();
    private final Deque<Context> logins = new ArrayDeque<>();
    private final List<Write> writes = new ArrayList<>();
    private final List<Keys> lateKeys = new ArrayList<>();

    /** The keys of the current list of statements, which a final ampersand would put in the background. */
    private final List<Keys> listKeys = new ArrayList<>();

    /** Whether the shell has run text that is not read, and that may define functions. */
    private boolean hasUnknownFunctions;

    /** Whether the lines are typed at the prompts of {@code etcdctl txn}, which runs only one of its branches. */
    private boolean isInTxn;

    /** Whether the line runs a program that is not read, and so may write other keys. */
    private boolean runsProgram;

    private boolean hasOthers;
    private int callEffects;

    ScriptReader(String text) {
        this(text, new Context(), new HashMap<>(), 1);
        String first = text.lines().findFirst().orElse("");
        if (first.startsWith("#!") && Stream.of(first.split(" ", -1)).anyMatch(STOP_ON_ERROR.asMatchPredicate())) {
            flow.stopOnError();
        }
    }

    private ScriptReader(String text, Context start, Map<String, ScriptFunction> functions, int depth) {
        this.depth = depth;
        this.functions = functions;
        variables = new ScriptVariables(text);
        logins.add(start);
    }

    /** Reads up to the next line break that ends a statement. After unreadable syntax, it skips the rest of the text. */
    Found line(ShellWords shell) {
        writes.clear();
        lateKeys.clear();
        hasOthers = false;
        runsProgram = false;
        String end = "";
        while (shell.hasNext() && !end.equals("\n")) {
            int start = shell.position();
            try {
                Statement statement = shell.next(name -> variables.value(name, logins.getFirst(), flow.isRepeated()));
                follow(statement);
                end = statement.end();
            } catch (UnsupportedSyntaxException _) {
                shell.skipRest();
                List<Write> unread = Write.mentioned(shell.since(start), Reason.SYNTAX);
                writes.addAll(unread.isEmpty() ? List.of(Write.skipped(false, List.of(), Reason.SYNTAX)) : unread);
            }
        }
        if (runsProgram
                && !writes.isEmpty()
                && writes.stream().allMatch(put -> put.outcome() instanceof Write.Stores)) {
            // The line is not counted among those without a put.
            writes.add(Write.skipped(false, List.of(), Reason.OTHER));
        }
        return new Found(List.copyOf(writes), List.copyOf(lateKeys), hasOthers);
    }

    private void follow(Statement statement) throws UnsupportedSyntaxException {
        String end = statement.end();
        String first =
                statement.words().isEmpty() ? "" : statement.words().getFirst().text();
        if (end.equals(ShellWords.FUNCTION)) {
            flow.declare(functions.computeIfAbsent(first, _ -> new ScriptFunction()));
        } else if (flow.follow(first) || end.equals(ShellWords.KEYWORD)) {
            hasOthers = true;
            add(mentioned(statement, false), statement);
        } else if (!statement.words().isEmpty() && !(end.equals(")") && flow.isInCase())) {
            flow.start();
            flow.ran(run(statement));
        }
        flow.end(end);
        if (end.equals("&")) {
            lateKeys.addAll(listKeys);
            listKeys.clear();
        } else if (flow.isAtTop() && (end.equals("\n") || end.equals(";"))) {
            listKeys.clear();
        }
    }

    /** Follows a simple command. Returns whether it is assumed to succeed. */
    private boolean run(Statement statement) throws UnsupportedSyntaxException {
        List<Word> words = statement.words();
        List<Word> command = words.stream().dropWhile(Word::isAssignment).toList();
        String program = command.isEmpty() ? "" : command.getFirst().text();
        boolean isOwn = functions.containsKey(program) || aliases.containsKey(program);
        List<Write> found = new ArrayList<>();
        boolean succeeds = false;
        boolean isAssignment = !isOwn && assign(statement, program);
        if (isAssignment) {
            succeeds = words.stream().allMatch(Word::isKnown);
        } else if (HARMLESS.contains(program) && !isOwn && !isPiped(statement) && !statement.writesFile()) {
            succeeds = true;
        } else if (!isOwn && Preconditions.holds(command)) {
            succeeds = true;
        } else if (!isOwn && flow.followsSuccess() && Preconditions.comparesStatus(command)) {
            succeeds = true;
            if (!Preconditions.expectsSuccess(command)) {
                flow.negate();
            }
        } else if (isOwn || !changeShell(command, statement)) {
            succeeds = execute(statement, command, isOwn, found);
        }
        boolean takesInput = (!found.isEmpty() && found.getFirst().isPut()) || program.matches("(ba|z|da)?sh|ssh");
        boolean printsInput =
                program.equals("cat") && !isOwn && !isPiped(statement) && !statement.writesFile() && !flow.isInGroup();
        found.addAll(mentioned(statement, takesInput || printsInput));
        call(statement, command, isOwn, found);
        hasOthers |= found.isEmpty() && !isAssignment;
        add(found, statement);
        if (program.equals("trap")
                || (statement.writesFile() && (HARMLESS.contains(program) || program.equals("cat")))) {
            // The text may run later.
            found.forEach(write -> lateKeys.addAll(write.keys()));
        }
        hasUnknownFunctions |= program.matches("source|\\.|eval") && flow.reach() != Reach.NEVER;
        followExit(statement, command, found);
        if (!isAssignment) {
            ScriptVariables.changedBy(words, statement.input().orElse(new Word("")))
                    .forEach(this::forget);
        }
        return succeeds;
    }

    private static boolean isPiped(Statement statement) {
        return Set.of("|", "|&", "&").contains(statement.end());
    }

    /** Follows a statement that only assigns, and returns whether it is one. */
    private boolean assign(Statement statement, String program) {
        List<Word> words = statement.words();
        List<Word> assignments = words.stream().filter(Word::isAssignment).toList();
        boolean isDeclaration = program.matches("export|readonly|declare|local|set")
                && words.getFirst().text().equals(program);
        if (!program.isEmpty() && !(isDeclaration && !assignments.isEmpty())) {
            return false;
        }
        // An option may convert the value, and cmd's "set" takes the whole line as one.
        List<String> options = words.stream()
                .skip(1)
                .filter(word -> !word.isAssignment())
                .map(Word::text)
                .toList();
        boolean isPlain = program.isEmpty()
                || program.matches("export|readonly")
                || (program.equals("declare") && options.stream().allMatch(option -> option.matches("-[rxg]+")))
                || (program.equals("set") && words.size() == 2);
        boolean isReadOnly =
                program.equals("readonly") || options.stream().anyMatch(option -> option.matches("-.*r.*"));
        ScriptVariables.changedBy(assignments, new Word("")).forEach(this::forget);
        for (Word assignment : assignments) {
            String name = assignment.name().replace("+", "");
            if (readOnlyNames.contains(name)) {
                // The assignment fails, which ends some shells.
                flow.exit(Reach.MAYBE);
                forget(name);
            } else if (isPlain && flow.reach() == Reach.ALWAYS && !isPiped(statement)) {
                logins.getFirst().assign(assignment);
            } else {
                forget(name);
            }
            if (isReadOnly && flow.function().isEmpty()) {
                readOnlyNames.add(name);
            }
        }
        if (ScriptVariables.changesUnknownNames(words)) {
            forget(ScriptVariables.ALL);
        }
        return true;
    }

    private void forget(String name) {
        if (flow.reach() != Reach.NEVER) {
            variables.forget(name, logins.getFirst());
            flow.function().ifPresent(function -> function.variables.add(name));
        }
    }

    /** Follows a command that changes the shell itself, and returns whether it is one. */
    private boolean changeShell(List<Word> command, Statement statement) {
        List<Word> rest = command.subList(1, command.size());
        switch (command.getFirst().text()) {
            case "alias" ->
                rest.forEach(alias -> alias.assigned().ifPresent(value -> aliases.put(alias.name(), value)));
            case "set" -> {
                if (rest.stream().map(Word::text).anyMatch(STOP_ON_ERROR.asMatchPredicate())) {
                    flow.stopOnError();
                }
                // Without etcdctl in front, v2's "set" cannot be told from the shell's.
                if (rest.size() == 2 && !rest.getFirst().text().matches("[-+].*")) {
                    add(List.of(Write.skipped(true, List.of(), Reason.OTHER)), statement);
                }
            }
            case "exit", "logout" -> {
                if (logins.size() > 1 && flow.reach() == Reach.ALWAYS) {
                    logins.removeFirst();
                } else {
                    flow.exit(isPiped(statement) ? Reach.MAYBE : Reach.ALWAYS);
                }
            }
            case "return" -> {
                boolean mayFail = !rest.equals(List.of(new Word("0")));
                flow.function().ifPresentOrElse(own -> own.mayFail |= mayFail, () -> flow.exit(Reach.MAYBE));
            }
            case "goto" -> flow.exit(Reach.MAYBE);
            case "for", "select", "case" -> {}
            default -> {
                return false;
            }
        }
        return true;
    }

    /** Adds the writes of a program, also behind its wrappers. Returns whether it is assumed to succeed. */
    private boolean execute(Statement statement, List<Word> command, boolean isOwn, List<Write> found)
            throws UnsupportedSyntaxException {
        List<Word> words = statement.words();
        boolean mayBeBare = depth == 1
                && !isOwn
                && words.stream()
                        .takeWhile(Word::isAssignment)
                        .allMatch(word -> word.name().startsWith("ETCDCTL_"));
        boolean succeeds = execute(statement, words, Map.of(), mayBeBare, found);
        if (aliases.containsKey(command.getFirst().text())) {
            // Only an interactive shell expands aliases, so both readings may apply.
            execute(statement, words, aliases, false, found);
        } else if (found.isEmpty() && !command.getFirst().isKnown() && words.contains(new Word("put"))) {
            // The program may be etcdctl, as in "$CTL put a 1".
            List<Word> guess = new ArrayList<>(command);
            guess.addFirst(new Word("etcdctl"));
            execute(statement, guess, Map.of(), false, found);
        }
        return succeeds && !isOwn;
    }

    private boolean execute(
            Statement statement, List<Word> words, Map<String, Word> used, boolean mayBeBare, List<Write> found)
            throws UnsupportedSyntaxException {
        Context context = logins.getFirst().copy();
        Optional<Word> piped = flow.isAfterPipe() ? Optional.of(Word.unknown("|")) : Optional.empty();
        context.input = statement.input().or(() -> piped).or(() -> logins.getFirst().input);
        CommandFinder.Found inner = CommandFinder.inStatement(words, context, used, mayBeBare);
        boolean succeeds = false;
        boolean isBare = words.stream()
                .dropWhile(Word::isAssignment)
                .limit(1)
                .anyMatch(word -> word.text().matches("get|put|del"));
        for (PastedCommand command : inner.commands()) {
            if (!isBare) {
                isInTxn = command.isNamed("txn") && command.input().marked().isEmpty();
            }
            Optional<Write> write =
                    Write.of(command).map(own -> isBare ? withoutProgram(own) : behindWrappers(own, command));
            if (write.isPresent() && isForwarded(command)) {
                flow.function().orElseThrow().forwards = true;
            } else if (write.isPresent()) {
                found.add(write.get());
                succeeds = write.get().outcome() instanceof Write.Stores;
            } else {
                succeeds = Preconditions.holds(command);
            }
        }
        for (CommandFinder.Nested script : inner.scripts()) {
            succeeds = nested(script, statement, found);
        }
        runsProgram |= inner.commands().isEmpty() && inner.scripts().isEmpty() && flow.reach() != Reach.NEVER;
        if (inner.opensShell() && flow.reach() == Reach.ALWAYS) {
            context.input = Optional.empty();
            logins.addFirst(context);
        }
        return succeeds;
    }

    /** Whether a function takes the command's name from its own arguments. */
    private boolean isForwarded(PastedCommand command) {
        return flow.function().isPresent()
                && command.withoutConnection().stream()
                        .filter(word -> !word.text().startsWith("-"))
                        .limit(1)
                        .anyMatch(word -> word.text().matches("\\$\\{?[@*1]}?"));
    }

    /** Returns what a put or a delete does that has no {@code etcdctl} in front. */
    private Write withoutProgram(Write write) {
        if (hasUnknownFunctions) {
            return Write.skipped(write.isPut(), List.of(Keys.ALL), Reason.OWN);
        }
        return isInTxn ? write.because(Reason.OTHER) : write;
    }

    private static Write behindWrappers(Write write, PastedCommand command) {
        Write result = write;
        for (Hop hop : command.hops()) {
            if (hop instanceof Hop.Unknown(String program)) {
                boolean addsWords = program.matches("xargs|parallel|find") && (write.isPut() || command.isNamed("del"));
                result = Write.skipped(write.isPut(), addsWords ? List.of(Keys.ALL) : result.keys(), Reason.WRAPPED);
            }
        }
        return result;
    }

    /** Reads the script of another shell. Returns whether that is assumed to succeed. */
    private boolean nested(CommandFinder.Nested script, Statement statement, List<Write> found)
            throws UnsupportedSyntaxException {
        if (depth >= CommandFinder.MAX_DEPTH) {
            throw new UnsupportedSyntaxException("sh -c");
        }
        ScriptReader reader = new ScriptReader(script.text(), script.context(), functions, depth + 1);
        // That shell may have -e, and has only the variables that were exported.
        reader.flow.stopOnError();
        reader.variables.forget(ScriptVariables.ALL, script.context());
        for (ShellWords shell = ShellWords.exact(script.text(), OperatingSystem.current()); shell.hasNext(); ) {
            Found line = reader.line(shell);
            found.addAll(line.writes());
            lateKeys.addAll(line.lateKeys());
            runsProgram |= reader.runsProgram;
        }
        callEffects += reader.callEffects;
        isInTxn |= reader.isInTxn;
        if (reader.flow.mayFail()) {
            flow.test(statement.end());
        }
        if (reader.logins.size() > 1 && found.isEmpty() && flow.reach() == Reach.ALWAYS) {
            logins.addFirst(reader.logins.getFirst());
        }
        return reader.flow.hasSucceeded();
    }

    /** Finds puts in command substitutions, and in input that is not a value, a script or only printed. */
    private static List<Write> mentioned(Statement statement, boolean takesInput) {
        List<Write> found = new ArrayList<>();
        substitutions(statement).forEach(part -> found.addAll(Write.mentioned(part, Reason.DATA)));
        if (!takesInput && statement.input().isPresent()) {
            found.addAll(Write.mentioned(statement.input().get().marked(), Reason.DATA));
        }
        return found;
    }

    private static List<String> substitutions(Statement statement) {
        return Stream.concat(statement.words().stream(), statement.input().stream())
                .flatMap(word -> word.unknownParts().stream())
                .filter(part -> part.contains("(") || part.contains("`"))
                .toList();
    }

    /** Applies the script's own functions. One may also be called by a substitution, a trap or another function. */
    private void call(Statement statement, List<Word> command, boolean isOwn, List<Write> found)
            throws UnsupportedSyntaxException {
        String program = command.isEmpty() ? "" : command.getFirst().text();
        List<String> names = new ArrayList<>(List.of(program));
        substitutions(statement).forEach(part -> ScriptVariables.addNames(part, names));
        if (program.matches("trap|eval|xargs") || (functions.containsKey(program) && !program.equals("etcdctl"))) {
            command.forEach(word -> names.add(word.text().split("[ ;]", 2)[0]));
        }
        if (aliases.containsKey(program)) {
            ScriptVariables.addNames(aliases.get(program).text(), names);
        }
        Map<String, Boolean> calls = new HashMap<>();
        boolean mayWrite = Write.mayWrite(command.stream().skip(1).toList());
        names.forEach(name -> calls.put(name, mayWrite || !name.equals(program)));
        flow.function().ifPresent(own -> calls.forEach((name, may) -> own.calls.merge(name, may, Boolean::logicalOr)));
        ScriptFunction effects = ScriptFunction.ofCalls(calls, functions);
        callEffects += effects.size();
        if (callEffects > MAX_CALL_EFFECTS) {
            throw new UnsupportedSyntaxException(program);
        }
        if (isOwn || effects.puts || !effects.keys.isEmpty()) {
            boolean isPut =
                    effects.puts || program.equals("put") || found.stream().anyMatch(Write::isPut);
            found.forEach(write -> effects.keys.addAll(write.keys()));
            found.clear();
            if (isPut || !effects.keys.isEmpty()) {
                found.add(Write.skipped(isPut, List.copyOf(effects.keys), Reason.OWN));
            }
        }
        effects.variables.forEach(this::forget);
        if (effects.mayFail) {
            flow.test(statement.end());
        }
        if (effects.mayExit && !program.equals("trap")) {
            flow.exit(Reach.MAYBE);
        }
    }

    /** Follows the statements besides {@code exit} that may end the script. */
    private void followExit(Statement statement, List<Word> command, List<Write> found) {
        String program = command.isEmpty() ? "" : command.getFirst().text();
        boolean isTest = TESTS.contains(program)
                || program.startsWith("((")
                || statement.words().getLast().text().equals("]]");
        if (isTest || found.stream().anyMatch(write -> write.isSkippedFor(Reason.ARGUMENTS))) {
            flow.test(statement.end());
        }
        boolean needsVariable = statement.words().stream()
                .flatMap(word -> word.unknownParts().stream())
                .anyMatch(REQUIRED.asPredicate());
        if (needsVariable
                || (program.equals("exec") && command.size() > 1)
                || (program.equals("kill") && command.getLast().text().equals("$$"))) {
            flow.exit(Reach.MAYBE);
        }
    }

    /** Records writes, with the reason why they may not run as written. */
    private void add(List<Write> found, Statement statement) {
        Reach reach = flow.reach();
        Optional<ScriptFunction> function = flow.function();
        for (Write write : found) {
            Write added = write;
            if (write.outcome() instanceof Write.Stores || write.isSkippedFor(Reason.UNKNOWN)) {
                if (isPiped(statement) || flow.isAfterPipe() || statement.writesFile()) {
                    added = write.because(Reason.PIPE);
                } else if (reach != Reach.ALWAYS) {
                    added = write.because(flow.isAtTop() ? Reason.EXIT : Reason.BLOCK);
                }
            }
            if (function.isPresent()) {
                function.get().keys.addAll(write.keys());
                function.get().puts |= write.isPut();
            }
            added = reach == Reach.NEVER || function.isPresent() ? added.withKeys(List.of()) : added;
            listKeys.addAll(added.keys());
            writes.add(added);
        }
    }
}
