package io.e3fx.app.paste;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Follows a script's blocks, {@code &&}, {@code ||} and exits, to tell whether its next statement runs. It evaluates only
 * conditions whose status is assumed. Confined to one thread.
 */
final class Flow {

    /** Whether a statement runs exactly once, in the script's own shell. */
    enum Reach {
        ALWAYS,
        MAYBE,
        NEVER;

        Reach atMost(Reach other) {
            return compareTo(other) > 0 ? this : other;
        }
    }

    /**
     * An open block.
     *
     * @param isRepeated whether it is, or is inside, a loop or a function
     * @param isSkipped whether it follows {@code ||} after a success
     * @param otherwise the reach of the next {@code elif} or {@code else}
     */
    private record Block(
            String end,
            Reach reach,
            Reach otherwise,
            boolean isRepeated,
            boolean isSkipped,
            Optional<ScriptFunction> function) {

        Block branch(Reach own, Reach next) {
            return new Block(end, own, next, isRepeated, isSkipped, function);
        }
    }

    private static final Map<String, String> BLOCK_ENDS = Map.of(
            "if", "fi", "case", "esac", "for", "done", "select", "done", "while", "done", "until", "done", "{", "}",
            "(", ")");
    private static final Set<String> OPERATORS = Set.of("&&", "||", "|", "|&");

    private final Deque<Block> blocks = new ArrayDeque<>();
    private Optional<ScriptFunction> declared = Optional.empty();
    private Reach rest = Reach.ALWAYS;
    private String operator = "";
    private boolean hasSucceeded;
    private boolean hasFailed;
    private boolean isNegated;
    private boolean isCondition;
    private boolean followsSuccess;
    private boolean stopsOnError;
    private boolean hasTested;

    Reach reach() {
        Reach reach = blocks.isEmpty() ? rest : blocks.getFirst().reach();
        if (isSkipped()) {
            return Reach.NEVER;
        }
        boolean isCertain = operator.isEmpty() || (operator.equals("&&") && hasSucceeded);
        return isCertain ? reach : reach.atMost(Reach.MAYBE);
    }

    private boolean isSkipped() {
        return operator.equals("||") && hasSucceeded;
    }

    boolean isAfterExit() {
        return rest != Reach.ALWAYS;
    }

    boolean isAfterPipe() {
        return operator.equals("|") || operator.equals("|&");
    }

    /** Whether the next statement starts a new list, outside all blocks. */
    boolean isAtTop() {
        return blocks.isEmpty() && operator.isEmpty();
    }

    /** Whether the next statement may run at another time, when variables have other values. */
    boolean isRepeated() {
        return !blocks.isEmpty() && blocks.getFirst().isRepeated();
    }

    /** Whether a closing parenthesis ends a pattern of {@code case}. */
    boolean isInCase() {
        return !blocks.isEmpty() && blocks.getFirst().end().equals("esac");
    }

    /** Whether the next statement is in a loop, a function or brackets, whose output may be piped as a whole. */
    boolean isInGroup() {
        return blocks.stream().anyMatch(block -> !block.end().matches("fi|esac"));
    }

    /** Returns the function whose body is being read. */
    Optional<ScriptFunction> function() {
        return blocks.isEmpty() ? Optional.empty() : blocks.getFirst().function();
    }

    /** Whether the innermost block is a function's body. */
    private boolean isInBody() {
        return function().isPresent()
                && !function().equals(blocks.stream().skip(1).findFirst().flatMap(Block::function));
    }

    boolean hasSucceeded() {
        return hasSucceeded && !isAfterExit();
    }

    /** Whether the script has had a test or an exit, so that its own status may be a failure. */
    boolean mayFail() {
        return hasTested || isAfterExit();
    }

    /** Makes the next block the body of a function. */
    void declare(ScriptFunction function) {
        declared = Optional.of(function);
    }

    /** Follows a word at the start of a statement. Returns whether it has closed a block. */
    boolean follow(String word) {
        isNegated ^= word.equals("!");
        if (Set.of("if", "elif", "while", "until", "then", "do").contains(word)) {
            isCondition = !word.equals("then") && !word.equals("do");
        }
        String end = BLOCK_ENDS.get(word);
        if (end != null) {
            boolean repeats = isRepeated() || declared.isPresent() || end.equals("done");
            Reach reach = reach().atMost(Reach.MAYBE);
            followsSuccess = word.equals("if") && isAtTop() && hasSucceeded;
            blocks.push(new Block(end, reach, reach, repeats, isSkipped(), declared.or(this::function)));
            declared = Optional.empty();
            operator = "";
        } else if (!blocks.isEmpty() && word.equals(blocks.getFirst().end())) {
            if (isInBody()) {
                function().ifPresent(function -> function.mayFail |= function.endsWithTest);
            }
            hasSucceeded = blocks.pop().isSkipped();
            hasFailed = false;
            operator = "";
            return true;
        } else if (!blocks.isEmpty() && blocks.getFirst().end().equals("fi")) {
            blocks.push(branch(blocks.pop(), word));
        }
        return false;
    }

    private Block branch(Block block, String word) {
        return switch (word) {
            case "then" ->
                block.branch(hasFailed ? Reach.NEVER : block.reach(), hasSucceeded ? Reach.NEVER : block.reach());
            case "elif", "else" -> block.branch(block.otherwise(), block.otherwise());
            default -> block;
        };
    }

    /** Whether the next statement starts the condition of an {@code if}, and {@code $?} is 0. */
    boolean followsSuccess() {
        return followsSuccess;
    }

    /** Inverts the status of the next statement, as {@code !} does. */
    void negate() {
        isNegated = !isNegated;
    }

    /** Follows the start of a simple command. If it runs after a failed test, its status replaces the test's. */
    void start() {
        if (isInBody() && !isNegated && (operator.isEmpty() || operator.equals("||"))) {
            function().orElseThrow().endsWithTest = false;
        }
    }

    /** Records the status of a statement that has words. */
    void ran(boolean succeeds) {
        boolean isCertain = succeeds && !isNegated && !isAfterPipe();
        hasSucceeded = isSkipped() || (isCertain && (hasSucceeded || !operator.equals("&&")));
        hasFailed = succeeds && isNegated && operator.isEmpty();
        followsSuccess = false;
        isNegated = false;
        operator = "";
    }

    /** Follows what has ended a statement. An operator stays in force across empty lines. */
    void end(String end) {
        if (OPERATORS.contains(end)) {
            operator = end;
        } else if (end.equals("(") || end.equals(")")) {
            follow(end);
        }
    }

    /** Follows {@code set -e}. */
    void stopOnError() {
        stopsOnError = true;
    }

    /** Follows a statement that is there to fail at times. After {@code set -e}, that may end the script. */
    void test(String end) {
        if (reach() == Reach.NEVER) {
            return;
        }
        hasTested = true;
        boolean isChecked = isCondition || end.equals("&&") || end.equals("||");
        if (isChecked && isInBody()) {
            function().orElseThrow().endsWithTest = true;
        } else if (!isCondition) {
            function().ifPresent(function -> function.mayFail = true);
        }
        if (stopsOnError
                && (!isChecked || blocks.stream().anyMatch(block -> block.end().equals(")")))) {
            exit(Reach.MAYBE);
        }
    }

    void exit(Reach certainty) {
        Reach reach = reach().atMost(certainty);
        if (reach == Reach.NEVER) {
            return;
        } else if (function().isPresent()) {
            function().get().mayExit = true;
        } else {
            rest = rest.atMost(reach == Reach.ALWAYS ? Reach.NEVER : Reach.MAYBE);
        }
    }
}
