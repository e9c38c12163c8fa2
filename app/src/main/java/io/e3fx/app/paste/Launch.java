package io.e3fx.app.paste;

import io.e3fx.app.paste.PastedCommand.Program;
import io.e3fx.os.OperatingSystem;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** What one statement starts, behind its aliases and wrappers. Immutable. */
sealed interface Launch {

    /** etcdctl or curl. */
    record Command(Program program, List<Word> arguments) implements Launch {}

    /** A shell that runs a script. */
    record Script(String text) implements Launch {}

    /** A shell without a script in the text. Unless it runs a file, the following lines are typed in it. */
    record Shell(boolean runsFile) implements Launch {}

    /** An unknown program with an argument that mentions a command, and so may be a script. */
    record Mention(String text) implements Launch {}

    /** Any other program. It may open a shell elsewhere, as {@code vagrant ssh} does. */
    record Unknown(boolean mayLogIn) implements Launch {}

    Set<String> SHELLS = Set.of("sh", "bash", "zsh", "ash", "dash", "su");

    /** The commands that may be typed without {@code etcdctl} in front. */
    Pattern BARE = Pattern.compile(
            "get|put|del|txn|watch|compact(ion)?|lease|member|endpoint|alarm"
                    + "|defrag|move-leader|auth|user|role|version|help|snapshot|lock|elect|check|make-mirror|-[hw].*|--\\w.*",
            Pattern.DOTALL);

    Pattern LOGIN = Pattern.compile(
            "ssh|mosh|rsh|sh|bash|shell|debug|exec|attach|nsenter|chroot|wsl|start-session|enter-pssession|node-shell");

    Pattern MENTION = Pattern.compile("(etcdctl|curl)(\\.exe)?\\s|\\setcdctl$");

    static boolean namesEtcdctl(String text) {
        return text.contains("etcdctl") || text.contains("e3fx ctl");
    }

    /** Whether the words are etcdctl's arguments alone, as in {@code get /a}. */
    static boolean isBare(List<Word> words) {
        List<Word> command = Word.afterAssignments(words);
        if (command.isEmpty()) {
            return false;
        }
        String first = command.getFirst().text();
        if (first.equals("watch")) {
            // The shell has a program of that name too.
            return !MENTION.matcher(Word.join(command, " ").text()).find();
        }
        return BARE.matcher(first).matches();
    }

    /** Reads words that {@linkplain #isBare are bare}, and applies their assignments to the context. */
    static Launch ofBare(List<Word> words, Context context) {
        words.stream().takeWhile(Word::isAssignment).forEach(context::assign);
        return new Command(Program.ETCDCTL, Word.afterAssignments(words));
    }

    /** Reads the words of a statement, and applies their wrappers to the context. */
    static Launch of(List<Word> statement, Context context, Map<String, Word> aliases)
            throws UnsupportedSyntaxException {
        Deque<Word> words = new ArrayDeque<>(statement);
        Set<String> expanded = new HashSet<>();
        while (!words.isEmpty()) {
            String first = words.getFirst().text();
            Word alias = aliases.get(first);
            if (alias != null && expanded.add(first)) {
                expand(alias, words, context);
            }
            if (words.isEmpty() || !Wrappers.unwrap(words, context)) {
                break;
            }
        }
        if (words.isEmpty()) {
            // A wrapper without a command, such as "ssh n1".
            return shell(List.of(), context);
        }
        Word first = words.removeFirst();
        if (SHELLS.contains(first.program())) {
            return shell(List.copyOf(words), context);
        }
        return switch (first.program()) {
            case "curl" -> new Command(Program.CURL, List.copyOf(words));
            case "etcdctl", "ctl" -> new Command(Program.ETCDCTL, List.copyOf(words));
            case "e3fx", "e3fx.cmd" -> e3fx(words);
            default -> unknown(first, List.copyOf(words), context);
        };
    }

    private static void expand(Word alias, Deque<Word> words, Context context) throws UnsupportedSyntaxException {
        ShellWords.Statement body =
                new ShellWords(alias.marked(), OperatingSystem.current(), false).next(context.variables::get);
        if (!body.end().isEmpty() || body.isRedirected()) {
            throw new UnsupportedSyntaxException("alias");
        }
        words.removeFirst();
        body.words().reversed().forEach(words::addFirst);
    }

    private static Launch e3fx(Deque<Word> arguments) {
        if (!arguments.isEmpty() && arguments.getFirst().text().matches("(etcd)?ctl")) {
            arguments.removeFirst();
        }
        return new Command(Program.ETCDCTL, List.copyOf(arguments));
    }

    private static Launch shell(List<Word> arguments, Context context) {
        Optional<Word> script = arguments.stream()
                .dropWhile(word -> !word.text().matches("-[a-z]*c|--command"))
                .skip(1)
                .findFirst();
        if (script.isEmpty()) {
            script = context.input;
            context.input = Optional.empty();
        }
        if (script.isPresent()) {
            return new Script(script.get().marked());
        }
        return new Shell(arguments.stream().anyMatch(word -> !word.text().startsWith("-")));
    }

    /** Looks for a command among the arguments of a program that e3fx does not know. */
    private static Launch unknown(Word program, List<Word> arguments, Context context)
            throws UnsupportedSyntaxException {
        context.hops.add(new Hop.Unknown(program.text()));
        boolean mayLogIn = LOGIN.matcher(program.program()).matches();
        for (int i = 0; i < arguments.size(); i++) {
            Word word = arguments.get(i);
            if (MENTION.matcher(word.text()).find()) {
                Word script = word.text().startsWith("-") ? word.assigned().orElse(word) : word;
                return new Mention(script.marked());
            }
            if (word.isAssignment()) {
                context.assign(word);
            } else if (word.program().matches("etcdctl|curl")) {
                // A program that runs another knows no aliases.
                return of(arguments.subList(i, arguments.size()), context, Map.of());
            }
            mayLogIn |= LOGIN.matcher(word.program()).matches();
        }
        return new Unknown(mayLogIn);
    }
}
