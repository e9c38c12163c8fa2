package io.e3fx.app.paste;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** What a call of a script's own function may do. Confined to one thread. */
final class ScriptFunction {

    final Set<Write.Keys> keys = new HashSet<>();

    /** The variables that it may change. */
    final Set<String> variables = new HashSet<>();

    /** The names that it calls, and whether it may pass each a command that writes. */
    final Map<String, Boolean> calls = new HashMap<>();

    boolean puts;

    /** Whether it passes its arguments to etcdctl as a command. */
    boolean forwards;

    boolean mayExit;
    boolean mayFail;

    /** Whether its body, as far as it has been read, may end with the status of a test before {@code &&}. */
    boolean endsWithTest;

    /** Adds up the effects of the given calls, and of the functions that those call. */
    static ScriptFunction ofCalls(Map<String, Boolean> calls, Map<String, ScriptFunction> functions) {
        ScriptFunction all = new ScriptFunction();
        Deque<Map.Entry<String, Boolean>> open = new ArrayDeque<>(calls.entrySet());
        Set<Map.Entry<String, Boolean>> seen = new HashSet<>();
        while (!open.isEmpty()) {
            Map.Entry<String, Boolean> call = open.removeFirst();
            ScriptFunction function = functions.get(call.getKey());
            if (function == null || !seen.add(call)) {
                continue;
            }
            if (function.forwards && call.getValue()) {
                all.puts = true;
                all.keys.add(Write.Keys.ALL);
            }
            all.keys.addAll(function.keys);
            all.variables.addAll(function.variables);
            all.puts |= function.puts;
            all.mayExit |= function.mayExit;
            all.mayFail |= function.mayFail;
            all.calls.putAll(function.calls);
            open.addAll(function.calls.entrySet());
        }
        return all;
    }

    int size() {
        return keys.size() + variables.size() + calls.size();
    }
}
