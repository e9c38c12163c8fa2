package io.e3fx.app.paste;

import io.e3fx.os.OperatingSystem;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds commands behind their aliases and wrappers. It does not decide whether they run.
 * Confined to one thread.
 */
final class CommandFinder {

    /** Bounds the work for aliases and nested shells, which can refer to each other. */
    static final int MAX_DEPTH = 8;

    private static final int MAX_STATEMENTS = 1000;

    private final boolean isHashPrompt;
    private final List<PastedCommand> commands = new ArrayList<>();
    private final List<String> others = new ArrayList<>();
    private final Map<String, Word> aliases = new LinkedHashMap<>();
    private String promptHost = "";
    private int statementCount;
    private int depth;

    private CommandFinder(boolean isHashPrompt) {
        this.isHashPrompt = isHashPrompt;
    }

    static PastedScript read(String text, boolean isHashPrompt) throws UnsupportedSyntaxException {
        CommandFinder reader = new CommandFinder(isHashPrompt);
        Context last = reader.script(text, new Context());
        if (reader.commands.isEmpty()) {
            for (Map.Entry<String, Word> alias : List.copyOf(reader.aliases.entrySet())) {
                reader.others.add(alias.getKey());
                reader.script(alias.getValue().marked(), last.copy());
            }
        }
        PastedCommand atEnd =
                last.command(new Launch.Command(PastedCommand.Program.ETCDCTL, List.of()), reader.promptHost);
        return new PastedScript(List.copyOf(reader.commands), atEnd, List.copyOf(reader.others));
    }

    /** Reads a script, and returns the context in which a further line would run. */
    private Context script(String text, Context start) throws UnsupportedSyntaxException {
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
        } else if (run(words, context)) {
            // The following lines were typed in the shell that this statement has opened.
            context.input = Optional.empty();
            context.isRedirected = false;
            context.isLogin = true;
            logins.addFirst(context);
        }
    }

    /** Records what the statement starts. Returns whether that is an interactive shell. */
    private boolean run(List<Word> words, Context context) throws UnsupportedSyntaxException {
        int hopCount = context.hops.size();
        String start = words.getFirst().text();
        Launch launch = isBare(words) ? Launch.ofBare(words, context) : Launch.of(words, context, aliases);
        return switch (launch) {
            case Launch.Command command -> {
                commands.add(context.command(command, promptHost));
                yield false;
            }
            case Launch.Script(String text) -> runScript(text, context);
            case Launch.Shell _ -> {
                if (context.hops.size() == hopCount) {
                    others.add(start);
                }
                yield true;
            }
            case Launch.Mention(String text) -> {
                script(text, context.copy());
                yield false;
            }
            case Launch.Unknown(boolean mayLogIn) -> {
                others.add(start);
                yield mayLogIn;
            }
        };
    }

    private boolean isBare(List<Word> words) {
        if (depth > 1 || !Launch.isBare(words)) {
            return false;
        }
        String first = Word.afterAssignments(words).getFirst().text();
        if (first.startsWith("-")) {
            // Flags after another command have lost their line continuation.
            return commands.isEmpty() && others.isEmpty();
        }
        return !aliases.containsKey(first);
    }

    /** Returns whether the script leaves a shell open, as {@code sudo -i} and {@code docker exec -it etcd sh} do. */
    private boolean runScript(String text, Context context) throws UnsupportedSyntaxException {
        int found = commands.size();
        Context last = script(text, context.copy());
        if (commands.size() > found || !last.isLogin) {
            return false;
        }
        context.hops.clear();
        context.hops.addAll(last.hops);
        return true;
    }
}
