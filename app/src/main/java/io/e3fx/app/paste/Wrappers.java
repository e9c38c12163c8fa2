package io.e3fx.app.paste;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Knows the programs that run another command, and removes them from the front of a statement. */
final class Wrappers {

    private static final Set<String> KUBECTL = Set.of("kubectl", "k", "oc", "microk8s.kubectl");
    private static final Set<String> RUNTIMES =
            Set.of("docker", "docker-compose", "podman", "podman-compose", "nerdctl", "crictl");
    private static final Set<String> VERBS = Set.of("exec", "rsh", "run", "debug", "attach");

    /** The options of those tools that take no value. */
    private static final Pattern SWITCH = Pattern.compile(
            "-[itdqTDP]+|--(interactive|tty|stdin|detach|privileged|no-tty"
                    + "|no-TTY|rm|quiet|sync|tls|tlsverify|debug|insecure-skip-tls-verify|remote|init|no-deps|command|attach)");

    /** The options of {@code kubectl exec} and {@code oc rsh} that {@code port-forward} does not have. */
    private static final Pattern EXEC_ONLY =
            Pattern.compile("-[itqT]+|-c.*|--(container|stdin|tty|no-tty|quiet|shell|timeout)");

    private static final String SSH_VALUE_OPTIONS = "BbcDEeFIiJLlmOoPpQRSWw";

    private Wrappers() {}

    /** Removes the first wrapper from {@code words} and applies it to the context. Returns false if there is none. */
    static boolean unwrap(Deque<Word> words, Context context) {
        Word first = words.removeFirst();
        if (first.isAssignment()) {
            context.assign(first);
            return true;
        }
        String program = first.program();
        switch (program) {
            case "sudo", "doas" -> {
                context.launcher.addAll(List.of(first, new Word("-n")));
                context.launcher.addAll(options(words, "-[A-Za-z]*[ugpCDRTUrt]|--(user|group)"));
            }
            case "env" -> options(words, "-[uC]");
            case "time", "nohup", "exec", "command", "winpty", "nice", "watch", "stdbuf" ->
                options(words, "-n|--interval");
            case "sshpass" -> options(words, "-[pfdP]");
            case "timeout" -> {
                options(words, "-[sk]");
                words.pollFirst();
            }
            case "k3s", "k0s", "microk8s" -> context.launcher.add(first);
            case "ssh" -> ssh(words, context);
            default -> {
                if (!((KUBECTL.contains(program) || RUNTIMES.contains(program)) && container(first, words, context))) {
                    words.addFirst(first);
                    return false;
                }
            }
        }
        return true;
    }

    /** Removes and returns the leading options. Those that match {@code withValue} are followed by their value. */
    private static List<Word> options(Deque<Word> words, String withValue) {
        List<Word> options = new ArrayList<>();
        while (!words.isEmpty() && words.getFirst().text().startsWith("-")) {
            options.add(words.removeFirst());
            if (options.getLast().text().matches(withValue) && !words.isEmpty()) {
                options.add(words.removeFirst());
            }
        }
        return options;
    }

    private static void ssh(Deque<Word> words, Context context) {
        List<Word> all = List.copyOf(words);
        String user = "";
        String host = "";
        String port = "";
        String keyFile = "";
        List<String> others = new ArrayList<>();
        while (!words.isEmpty() && (host.isEmpty() || words.getFirst().text().startsWith("-"))) {
            String word = words.removeFirst().marked();
            if (!word.startsWith("-")) {
                host = word.replaceFirst("^ssh://", "");
                continue;
            }
            String option = word.replaceFirst("^--$|^-[46ACTnqtvx]*", "");
            if (option.isEmpty()) {
                continue;
            }
            boolean isValueNext = option.length() == 1 && SSH_VALUE_OPTIONS.contains(option) && !words.isEmpty();
            String value = isValueNext ? words.removeFirst().marked() : option.substring(1);
            switch (option.charAt(0)) {
                case 'l' -> user = value + "@";
                case 'p' -> port = ":" + value;
                case 'i' -> {
                    if (value.isEmpty() || !keyFile.isEmpty()) {
                        others.add("-i");
                    }
                    keyFile = value;
                }
                default -> others.add("-" + option.charAt(0));
            }
        }
        context.enter(
                new Hop.Ssh(
                        new Word(user + host + port),
                        new Word(keyFile),
                        others.stream().findFirst()),
                all.subList(0, all.size() - words.size()));
        if (!words.isEmpty()) {
            // ssh joins the remaining words, and the remote shell splits them again.
            Word script = Word.join(List.copyOf(words), " ");
            words.clear();
            words.addAll(List.of(new Word("sh"), new Word("-c"), script));
        }
    }

    /** Reads {@code TOOL [OPTIONS] VERB [OPTIONS] NAME [OPTIONS] [--]}. Changes nothing unless there is such a verb. */
    private static boolean container(Word tool, Deque<Word> words, Context context) {
        Deque<Word> rest = new ArrayDeque<>(words);
        List<Word> positionals = new ArrayList<>();
        List<Word> forwarded = new ArrayList<>();
        Context inner = context.copy();
        inner.variables.clear();
        while (!rest.isEmpty()
                && (positionals.size() < 2 || rest.getFirst().text().startsWith("-"))) {
            Word word = rest.removeFirst();
            if (word.text().equals("--")) {
                break;
            } else if (positionals.size() == 1
                    && tool.program().equals("podman")
                    && word.text().matches("-[it]*l[it]*|--latest")) {
                positionals.add(word);
            } else if (positionals.equals(List.of(new Word("run")))
                    && word.text().matches("-[it]*d[it]*|--detach")) {
                // This starts a server. The following lines are not typed in it.
                return false;
            } else if (word.text().startsWith("-")) {
                option(word, rest, context, inner, forwarded);
            } else if (positionals.isEmpty() && word.mayBeAnything()) {
                forwarded.add(word);
            } else if (!positionals.isEmpty() || !Set.of("compose", "container").contains(word.text())) {
                positionals.add(word);
            }
        }
        if (positionals.isEmpty() || !VERBS.contains(positionals.getFirst().text())) {
            return false;
        }
        boolean hasPod = KUBECTL.contains(tool.program())
                && positionals.size() == 2
                && Set.of("exec", "rsh").contains(positionals.getFirst().text());
        List<String> tunnel = hasPod ? portForward(tool, forwarded, positionals.getLast(), context) : List.of();
        words.addFirst(tool);
        List<Word> wrapper = List.copyOf(words).subList(0, words.size() - rest.size());
        context.enter(new Hop.Container(tool.program(), positionals.getLast().text(), tunnel), wrapper);
        context.variables.putAll(inner.variables);
        words.clear();
        words.addAll(rest);
        return true;
    }

    private static void option(Word option, Deque<Word> rest, Context outer, Context inner, List<Word> forwarded) {
        String text = option.text();
        boolean isAttached = !text.startsWith("--") && text.length() > 2 && !text.matches("-[itd]+[euw]");
        boolean isValueNext = !SWITCH.matcher(text).matches() && !isAttached && !text.contains("=") && !rest.isEmpty();
        List<Word> parts = isValueNext ? List.of(option, rest.removeFirst()) : List.of(option);
        if (option.name().matches("--env|-[itd]*e.*")) {
            Word variable =
                    isValueNext ? parts.getLast() : new Word(option.marked().replaceFirst("--env=?|-[itd]*e=?", ""));
            if (variable.isAssignment()) {
                inner.assign(variable);
            } else {
                inner.variables.put(
                        variable.text(),
                        outer.variables.getOrDefault(variable.text(), Word.unknown("$" + variable.text())));
            }
        } else if (!EXEC_ONLY.matcher(option.name()).matches()) {
            forwarded.addAll(parts);
        }
    }

    /** Returns no command if a part of it is unknown, or is a secret, which would be saved with the connection. */
    private static List<String> portForward(Word tool, List<Word> options, Word pod, Context context) {
        List<Word> command = new ArrayList<>(context.launcher);
        Word config = context.variables.get("KUBECONFIG");
        command.add(tool.text().equals("k") ? new Word("kubectl") : tool);
        if (config != null && options.stream().noneMatch(option -> option.name().equals("--kubeconfig"))) {
            // The variable may list several files, so pass it on as it is.
            int beforeProgram = (int) command.stream()
                    .takeWhile(word -> !word.program().matches("k3s|k0s|microk8s"))
                    .count();
            command.add(Math.min(beforeProgram, command.size() - 1), new Word("KUBECONFIG=" + config.marked()));
        }
        command.addAll(options);
        command.addAll(List.of(new Word("port-forward"), pod));
        boolean isUsable =
                command.stream().allMatch(word -> word.isKnown() && !word.name().matches("--token|--password"));
        return isUsable ? command.stream().map(Word::text).toList() : List.of();
    }
}
