package io.e3fx.app.paste;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where, and with which variables and streams, a command runs. The wrappers of a command change a copy.
 * Confined to one thread.
 */
final class Context {

    final Map<String, Word> variables = new HashMap<>();
    final List<Hop> hops = new ArrayList<>();

    /** The words that a tunnel command must repeat to use the same configuration, such as {@code sudo}. */
    final List<Word> launcher = new ArrayList<>();

    Optional<Word> input = Optional.empty();
    boolean isRedirected;

    /** Whether this is an interactive shell that an earlier statement has opened. Not copied. */
    boolean isLogin;

    Context copy() {
        Context copy = new Context();
        copy.variables.putAll(variables);
        copy.hops.addAll(hops);
        copy.launcher.addAll(launcher);
        copy.input = input;
        copy.isRedirected = isRedirected;
        return copy;
    }

    void assign(Word assignment) {
        String name = assignment.name().replace("+", "");
        Word before =
                assignment.name().endsWith("+") ? variables.getOrDefault(name, Word.unknown("$" + name)) : new Word("");
        variables.put(name, Word.join(List.of(before, assignment.assigned().orElseThrow()), ""));
    }

    /** Moves to another machine or container, which does not inherit the variables. */
    void enter(Hop hop) {
        hops.add(hop);
        variables.clear();
        launcher.clear();
    }
}
