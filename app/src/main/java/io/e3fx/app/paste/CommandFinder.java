package io.e3fx.app.paste;

import io.e3fx.os.OperatingSystem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds commands behind their aliases and wrappers. It does not decide whether they run.
 * Confined to one thread.
 */
final class CommandFinder {

    /** Bounds the work for aliases and nested shells, which can refer to each other. */
    static final int MAX_DEPTH = 8;

    private static final int MAX_STATEMENTS = 1000;

    private static final Set<String> SHELLS = Set.of("sh", "bash", "zsh", "ash", "dash", "su");

    /** The commands that may be typed without {@code etcdctl} in front. */
    private static final Pattern BARE = Pattern.compile(
            "get|put|del|txn|watch|compact(ion)?|lease|member|endpoint|alarm"
                    + "|defrag|move-leader|auth|user|role|version|help|snapshot|lock|elect|check|make-mirror|-[hw].*|--\\w.*",
            Pattern.DOTALL);

    /** Words with which an unknown program may open a shell elsewhere, as in {@code vagrant ssh}. */
    private static final Pattern LOGIN = Pattern.compile(
            "ssh|mosh|rsh|sh|bash|shell|debug|exec|attach|nsenter|chroot|wsl|start-session|enter-pssession|node-shell");

    private static final Pattern MENTION = Pattern.compile("(etcdctl|curl)(\\.exe)?\\s|\\setcdctl$");

    private final boolean isHashPrompt;
    private final boolean readsNested;
    private final List<Nested> unread = new ArrayList<>();
    private final List<PastedCommand> commands = new ArrayList<>();
    private final List<String> others = new ArrayList<>();
    private final Map<String, Word> aliases = new LinkedHashMap<>();
    private String promptHost = "";
    private int statementCount;
    private int depth;

    private CommandFinder(boolean isHashPrompt, boolean readsNested) {
        this.readsNested = readsNested;
        this.isHashPrompt = isHashPrompt;
    }

    static PastedScript read(String text, boolean isHashPrompt) throws UnsupportedSyntaxException {
        CommandFinder reader = new CommandFinder(isHashPrompt, true);
        Context last = reader.script(text, new Context());
        if (reader.commands.isEmpty()) {
            for (Map.Entry<String, Word> alias : List.copyOf(reader.aliases.entrySet())) {
                reader.others.add(alias.getKey());
                reader.script(alias.getValue().marked(), last.copy());
            }
        }
        PastedCommand atEnd = reader.command(PastedCommand.Program.ETCDCTL, List.of(), last);
        return new PastedScript(List.copyOf(reader.commands), atEnd, List.copyOf(reader.others));
    }

    /** A script that a statement passes to another shell, or to an unknown program. */
    record Nested(String text, Context context) {}

    /**
     * What one statement runs.
     *
     * @param opensShell whether the following lines are typed in a shell that it has opened on another machine
     */
    record Found(List<PastedCommand> commands, List<Nested> scripts, boolean opensShell) {}

    /** Removes the wrappers of one statement, and applies them to the context. Reads no nested script. */
    static Found inStatement(List<Word> words, Context context, boolean mayBeBare) throws UnsupportedSyntaxException {
        CommandFinder finder = new CommandFinder(false, false);
        finder.depth = mayBeBare ? 1 : 2;
        Deque<Word> rest = new ArrayDeque<>(words);
        boolean mayOpenShell = finder.run(rest, context);
        boolean runsFile = rest.stream().skip(1).anyMatch(word -> !word.text().startsWith("-"));
        return new Found(finder.commands, finder.unread, mayOpenShell && !runsFile);
    }

    /** Reads a script, and returns the context in which a further line would run. */
    private Context script(String text, Context start) throws UnsupportedSyntaxException {
        if (!readsNested) {
            unread.add(new Nested(text, start));
            return start;
        }
        if (++depth > MAX_DEPTH) {
            throw new UnsupportedSyntaxException("sh -c");
        }
        ShellWords shell = new ShellWords(text, OperatingSystem.current(), isHashPrompt);
        Deque<Context> logins = new ArrayDeque<>(List.of(start));
        try {
            while (shell.hasNext()) {
                pipeline(shell, logins);
            }
        } catch (UnsupportedSyntaxException e) {
            // What follows a command may be its output, which need not be valid syntax.
            if (commands.isEmpty()) {
                throw e;
            }
            others.add(String.valueOf(e.getMessage()));
        }
        depth--;
        return logins.getFirst();
    }

    /** Reads statements up to the end of a pipeline. Those after the first command only receive its output. */
    private void pipeline(ShellWords shell, Deque<Context> logins) throws UnsupportedSyntaxException {
        int found = commands.size();
        Optional<Word> piped = Optional.empty();
        boolean isPiped = false;
        do {
            if (++statementCount > MAX_STATEMENTS) {
                throw new UnsupportedSyntaxException("\u2026");
            }
            ShellWords.Statement statement = shell.next(logins.getFirst().variables::get);
            promptHost = depth == 1 ? shell.promptHost() : promptHost;
            if (Set.of("||", "&", "(", ")").contains(statement.end())) {
                others.add(statement.end());
            }
            if (statement.words().isEmpty()) {
                continue;
            } else if (statement.end().equals(ShellWords.KEYWORD)) {
                others.add(statement.words().getFirst().text());
                continue;
            }
            isPiped = statement.end().equals("|") || statement.end().equals("|&");
            if (commands.size() == found) {
                Context context = logins.getFirst().copy();
                context.input = Stream.of(statement.input(), piped, context.input)
                        .flatMap(Optional::stream)
                        .findFirst();
                context.isRedirected |= isPiped || statement.isRedirected();
                int otherCount = others.size();
                statement(statement.words(), context, logins);
                if (commands.size() == found && (isPiped || statement.mayBeComment())) {
                    others.subList(otherCount, others.size()).clear();
                    piped = Optional.of(printed(statement));
                } else if (commands.size() == found + 1
                        && context.input.isEmpty()
                        && statement.end().equals("\n")) {
                    takeTypedInput(shell);
                }
            }
        } while (isPiped && shell.hasNext());
    }

    /** Gives the remaining lines to a command that would prompt for them. For others, they are further commands. */
    private void takeTypedInput(ShellWords shell) {
        PastedCommand last = commands.getLast();
        String rest = last.isNamed("txn") || last.isNamed("user") ? shell.peek(ShellWords.REST) : "";
        boolean prompts = last.isNamed("txn") || !rest.contains("etcdctl");
        if (prompts && last.input().marked().isEmpty() && !rest.isBlank()) {
            commands.set(
                    commands.size() - 1,
                    new PastedCommand(
                            last.program(),
                            last.arguments(),
                            last.variables(),
                            new Word(rest),
                            last.isRedirected(),
                            last.hops(),
                            last.promptHost()));
            shell.skip(ShellWords.REST);
        }
    }

    /** Returns the output of a plain {@code echo} or {@code cat}, or of the {@code printf} that "Copy as" generates. */
    private static Word printed(ShellWords.Statement statement) {
        String program = statement.words().getFirst().text();
        List<Word> arguments = statement.words().subList(1, statement.words().size());
        String line = Word.join(arguments, " ").marked();
        Word unknown = Word.unknown(program + " |");
        if (statement.isRedirected()) {
            return unknown;
        } else if (program.equals("printf")
                && arguments.size() > 1
                && arguments.getFirst().text().equals("%s\\n")) {
            return new Word(
                    Word.join(arguments.subList(1, arguments.size()), "\n").marked() + "\n");
        } else if (program.equals("echo") && !line.startsWith("-") && !line.contains("\\")) {
            return new Word(line + "\n");
        }
        return program.equals("cat") && arguments.isEmpty() ? statement.input().orElse(unknown) : unknown;
    }

    /** Handles what changes the shell itself, or else runs the statement. */
    private void statement(List<Word> words, Context context, Deque<Context> logins) throws UnsupportedSyntaxException {
        String first = words.getFirst().text();
        List<Word> rest = words.subList(1, words.size());
        Context shell = logins.getFirst();
        if (words.stream().allMatch(Word::isAssignment) || first.matches("export|declare|readonly|local|set")) {
            words.stream().filter(Word::isAssignment).forEach(shell::assign);
        } else if (first.matches("unset|read|for")) {
            rest.forEach(name -> shell.variables.remove(name.text()));
            others.add(first);
        } else if (first.equals("alias")) {
            rest.forEach(alias -> alias.assigned().ifPresent(value -> aliases.put(alias.name(), value)));
        } else if (first.equals("exit") && logins.size() > 1) {
            logins.removeFirst();
        } else if (run(new ArrayDeque<>(words), context)) {
            // The following lines were typed in the shell that this statement has opened.
            context.input = Optional.empty();
            context.isRedirected = false;
            context.isLogin = true;
            logins.addFirst(context);
        }
    }

    /** Removes the wrappers and records the command. Returns whether the statement opens an interactive shell. */
    private boolean run(Deque<Word> words, Context context) throws UnsupportedSyntaxException {
        int hops = context.hops.size();
        String start = words.getFirst().text();
        if (isBare(words)) {
            while (words.getFirst().isAssignment()) {
                context.assign(words.removeFirst());
            }
            commands.add(command(PastedCommand.Program.ETCDCTL, words, context));
            return false;
        }
        Set<String> expanded = new HashSet<>();
        do {
            expandAlias(words, context, expanded);
        } while (!words.isEmpty() && Wrappers.unwrap(words, context) && !words.isEmpty());
        String program = words.isEmpty() ? "sh" : words.getFirst().program();
        boolean isE3fx = program.equals("e3fx") || program.equals("e3fx.cmd");
        if (SHELLS.contains(program)) {
            return shell(words, context, start, context.hops.size() > hops);
        } else if (program.equals("etcdctl") || program.equals("curl") || isE3fx || program.equals("ctl")) {
            words.removeFirst();
            if (isE3fx && !words.isEmpty() && words.getFirst().text().matches("(etcd)?ctl")) {
                words.removeFirst();
            }
            commands.add(command(
                    program.equals("curl") ? PastedCommand.Program.CURL : PastedCommand.Program.ETCDCTL,
                    words,
                    context));
            return false;
        }
        return unknown(words, context, start);
    }

    /** Whether the words are etcdctl's arguments alone. Flags after another command have lost their line continuation. */
    private boolean isBare(Deque<Word> words) {
        List<Word> rest = words.stream().dropWhile(Word::isAssignment).toList();
        String first = rest.isEmpty() ? "" : rest.getFirst().text();
        boolean isShellWatch = first.equals("watch")
                && MENTION.matcher(Word.join(rest, " ").text()).find();
        return depth == 1
                && BARE.matcher(first).matches()
                && !isShellWatch
                && !aliases.containsKey(first)
                && (!first.startsWith("-") || (commands.isEmpty() && others.isEmpty()));
    }

    private void expandAlias(Deque<Word> words, Context context, Set<String> expanded)
            throws UnsupportedSyntaxException {
        Word alias = aliases.get(words.getFirst().text());
        if (alias != null && expanded.add(words.getFirst().text())) {
            words.removeFirst();
            ShellWords.Statement body =
                    new ShellWords(alias.marked(), OperatingSystem.current(), false).next(context.variables::get);
            if (!body.end().isEmpty() || body.isRedirected()) {
                throw new UnsupportedSyntaxException("alias");
            }
            body.words().reversed().forEach(words::addFirst);
        }
    }

    private boolean shell(Deque<Word> words, Context context, String start, boolean isElsewhere)
            throws UnsupportedSyntaxException {
        Optional<Word> script = words.stream()
                .dropWhile(word -> !word.text().matches("-[a-z]*c|--command"))
                .skip(1)
                .findFirst();
        if (script.isEmpty() && context.input.isPresent()) {
            script = context.input;
            context.input = Optional.empty();
        }
        if (script.isEmpty()) {
            others.addAll(isElsewhere ? List.of() : List.of(start));
            return true;
        }
        int found = commands.size();
        Context last = script(script.get().marked(), context.copy());
        // A script such as "sudo -i" or "docker exec -it etcd sh" leaves its shell open.
        boolean isOpen = commands.size() == found && last.isLogin;
        if (isOpen) {
            context.hops.clear();
            context.hops.addAll(last.hops);
        }
        return isOpen;
    }

    /** Looks for a command among the arguments of a program that e3fx does not know. */
    private boolean unknown(Deque<Word> words, Context context, String start) throws UnsupportedSyntaxException {
        boolean mayLogIn =
                words.stream().anyMatch(word -> LOGIN.matcher(word.program()).matches());

        context.hops.add(new Hop.Unknown(words.removeFirst().text()));
        for (; !words.isEmpty(); words.removeFirst()) {
            Word word = words.getFirst();
            if (MENTION.matcher(word.text()).find()) {
                script((word.text().startsWith("-") ? word.assigned().orElse(word) : word).marked(), context.copy());
                return false;
            } else if (word.isAssignment()) {
                context.assign(word);
            } else if (word.program().equals("etcdctl") || word.program().equals("curl")) {
                return run(words, context);
            }
        }
        others.add(start);
        return mayLogIn;
    }

    private PastedCommand command(PastedCommand.Program program, Collection<Word> arguments, Context context) {
        return new PastedCommand(
                program,
                List.copyOf(arguments),
                Map.copyOf(context.variables),
                context.input.orElse(new Word("")),
                context.isRedirected,
                List.copyOf(context.hops),
                promptHost);
    }
}
