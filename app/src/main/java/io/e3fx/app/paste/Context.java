package io.e3fx.app.paste;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Where, and with which variables and streams, a command runs. The wrappers of a command change a copy.
 * Confined to one thread.
 */
final class Context {

    /** The variables that a shell or a login sets, so that their defaults do not apply. */
    private static final Pattern PRESET = Pattern.compile(
            "HOME|USER|LOGNAME|PATH|PWD|OLDPWD|SHELL|SHLVL|TERM|LANG|TMPDIR|HOSTNAME|HOSTTYPE|OSTYPE|E?UID|PPID"
                    + "|RANDOM|SECONDS|LINENO|REPLY|OPTARG|OPTIND|BASH\\w*|_");

    /** The variables that select a wrapper's cluster, host or project. */
    private static final String ROUTING = "(KUBE|DOCKER_|COMPOSE_|CONTAINER).*";

    final Map<String, Word> variables = new TreeMap<>();
    final List<Hop> hops = new ArrayList<>();

    /** The words that a tunnel command must repeat to use the same configuration, such as {@code sudo}. */
    final List<Word> launcher = new ArrayList<>();

    /** The words and variables of the wrappers that have led here. Two places are the same only if these are. */
    final List<Word> route = new ArrayList<>();

    Optional<Word> input = Optional.empty();
    boolean isRedirected;

    /** Whether this is an interactive shell that an earlier statement has opened. Not copied. */
    boolean isLogin;

    private boolean hasUnknownVariables;

    Context copy() {
        Context copy = new Context();
        copy.variables.putAll(variables);
        copy.hops.addAll(hops);
        copy.launcher.addAll(launcher);
        copy.route.addAll(route);
        copy.input = input;
        copy.isRedirected = isRedirected;
        copy.hasUnknownVariables = hasUnknownVariables;
        return copy;
    }

    /** Returns the command as it would run here. */
    PastedCommand command(Launch.Command launch, String promptHost) {
        return new PastedCommand(
                launch.program(),
                launch.arguments(),
                Map.copyOf(variables),
                input.orElse(new Word("")),
                isRedirected,
                List.copyOf(hops),
                promptHost);
    }

    void assign(Word assignment) {
        String name = assignment.name().replace("+", "");
        Word before =
                assignment.name().endsWith("+") ? variables.getOrDefault(name, Word.unknown("$" + name)) : new Word("");
        variables.put(name, Word.join(List.of(before, assignment.assigned().orElseThrow()), ""));
    }

    /** Returns a variable's value, or null if it counts as unset. */
    @Nullable
    Word value(String name) {
        Word value = variables.get(name);
        boolean mayBeSet = !name.equals("IFS")
                && (hasUnknownVariables || PRESET.matcher(name).matches());
        return value == null && mayBeSet ? Word.unknown("$" + name) : value;
    }

    void forget(String name) {
        variables.replace(name, Word.unknown("$" + name));
    }

    /** The connection variables stay, so that their address is still reported. */
    void forgetAll() {
        hasUnknownVariables = true;
        variables.keySet().removeIf(name -> !name.matches("ETCDCTL_.*|" + ROUTING));
    }

    /** Moves to another machine or container, which does not inherit the variables. */
    void enter(Hop hop, List<Word> wrapper) {
        hops.add(hop);
        variables.forEach((name, value) -> {
            if (name.matches(ROUTING)) {
                route.add(new Word(name + "=" + value.marked()));
            }
        });
        route.addAll(launcher);
        route.addAll(wrapper);
        variables.clear();
        launcher.clear();
    }
}
