package io.e3fx.app.paste;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A command of a script that may change the cluster. Immutable.
 *
 * @param keys the keys that it may change; none if it cannot run
 */
record Write(boolean isPut, List<Keys> keys, Target target, Outcome outcome) {

    sealed interface Outcome {}

    /** The command runs once, and stores this value. */
    record Stores(String key, String value, boolean isV2) implements Outcome {}

    /** The command is not taken. With {@link Reason#UNKNOWN}, {@code part} is the text that cannot be read. */
    record Skipped(Reason reason, Optional<String> part) implements Outcome {}

    /** Each reason has the text {@code puts.skipped.NAME}. */
    enum Reason {
        OTHER,
        /** An unknown program has it among its arguments. */
        WRAPPED,
        /** It is part of a value, a here-document or a command substitution. */
        DATA,
        COMMENT,
        PIPE,
        BLOCK,
        EXIT,
        OWN,
        SYNTAX,
        ARGUMENTS,
        UNKNOWN
    }

    /** One key, or all keys with a prefix. */
    record Keys(String name, boolean isPrefix) {
        static final Keys ALL = new Keys("", true);

        static Keys of(Word key) {
            return new Keys(key.marked().split(Word.MARK, 2)[0], !key.isKnown());
        }
    }

    /** The wrappers and the address that the command names. */
    record Target(List<String> hops, Optional<Word> address) {
        static final Target NONE = new Target(List.of(), Optional.empty());

        static Target of(PastedCommand command) {
            List<String> hops = command.hops().stream().map(Hop::label).toList();
            try {
                Map<ConnectionOption, Word> options = command.connectionOptions();
                return new Target(
                        hops,
                        Optional.ofNullable(options.get(ConnectionOption.ENDPOINTS))
                                .or(() -> Optional.ofNullable(options.get(ConnectionOption.DISCOVERY)))
                                .filter(address -> !address.marked().isEmpty()));
            } catch (UnsupportedSyntaxException e) {
                return new Target(hops, Optional.of(Word.unknown(String.valueOf(e.getMessage()))));
            }
        }
    }

    /** The options that do not change what is written. */
    private static final Pattern HARMLESS = Pattern.compile(
            "--(prev-kv|debug|hex|no-sync|insecure-[a-z]+|write-out|[a-z-]*timeout|keepalive-time)(=.*)?|-w.*");

    private static final Pattern WITH_VALUE =
            Pattern.compile("-[wo]|--(write-out|output|[a-z-]*timeout|keepalive-time|lease|ttl|swap-with-[a-z]+)");

    private static final Set<String> PUTS = Set.of("put", "set", "mk", "update");
    private static final Set<String> DELETES = Set.of("del", "rm");
    private static final Set<String> READS =
            Set.of("get", "ls", "watch", "version", "help", "list", "status", "health", "cluster-health", "timetolive");

    private static final Pattern MENTION = Pattern.compile(
            "(?m)(?:^[ \\t]*(?=put |del )|etcdctl(?:\\.exe)?\\s(?:[^\\n]|(?<=\\\\)\\n){0,500}?(?<!\\S))(put|set|del|rm) +"
                    + "(?:([\"']?)([\\w/.:][\\w/.:-]*+)(\\2(?!\\S))?)?");

    static Write skipped(boolean isPut, List<Keys> keys, Reason reason) {
        return new Write(isPut, keys, Target.NONE, new Skipped(reason, Optional.empty()));
    }

    /** Returns the same command as one that is skipped, for a reason that takes precedence over its own. */
    Write because(Reason reason) {
        return new Write(isPut, keys, target, new Skipped(reason, Optional.empty()));
    }

    Write withKeys(List<Keys> others) {
        return new Write(isPut, others, target, outcome);
    }

    boolean isSkippedFor(Reason reason) {
        return outcome instanceof Skipped skipped && skipped.reason() == reason;
    }

    /** Finds what looks like a put or a delete in text that is not read as a script. */
    static List<Write> mentioned(String text, Reason reason) {
        List<Write> writes = new ArrayList<>();
        for (Matcher found = MENTION.matcher(text); found.find(); ) {
            boolean isPut = PUTS.contains(found.group(1));
            Keys keys = found.group(3) == null ? Keys.ALL : new Keys(found.group(3), found.group(4) == null || !isPut);
            writes.add(skipped(isPut, List.of(keys), reason));
        }
        return writes;
    }

    /** Whether the words may be, or be followed by, the name of a command that changes a key. */
    static boolean mayWrite(List<Word> words) {
        for (Word word : words) {
            if (PUTS.contains(word.text())
                    || DELETES.contains(word.text())
                    || word.text().equals("txn")) {
                return true;
            } else if (READS.contains(word.text())) {
                return false;
            }
        }
        return words.stream().anyMatch(Word::mayBeAnything);
    }

    /** Returns what a command writes if it runs; empty if it only reads. */
    static Optional<Write> of(PastedCommand command) {
        if (command.program() == PastedCommand.Program.CURL) {
            return Optional.of(skipped(false, List.of(), Reason.OTHER));
        }
        List<Word> operands = new ArrayList<>();
        List<String> options = new ArrayList<>();
        split(command, operands, options);
        if (operands.isEmpty() || operands.stream().limit(2).anyMatch(word -> isRead(word, operands.getFirst()))) {
            return Optional.empty();
        }
        Write write = ofOperands(operands, options, command.input());
        return Optional.of(new Write(write.isPut(), write.keys(), Target.of(command), write.outcome()));
    }

    /** Whether the word makes the command a read, as in {@code get} or {@code member list}. */
    private static boolean isRead(Word word, Word name) {
        return READS.contains(word.text()) && !PUTS.contains(name.text()) && !DELETES.contains(name.text());
    }

    /** Sorts the words into operands, and options that matter. */
    private static void split(PastedCommand command, List<Word> operands, List<String> options) {
        boolean isAfterOptions = false;
        for (Iterator<Word> words = command.withoutConnection().iterator(); words.hasNext(); ) {
            Word word = words.next();
            if (isAfterOptions || !word.marked().startsWith("-") || word.text().length() == 1) {
                operands.add(word);
            } else if (word.text().equals("--")) {
                isAfterOptions = true;
            } else {
                if (!HARMLESS.matcher(word.text()).matches()) {
                    options.add(word.text());
                }
                if (WITH_VALUE.matcher(word.text()).matches() && words.hasNext()) {
                    words.next();
                }
            }
        }
    }

    private static Write ofOperands(List<Word> operands, List<String> options, Word input) {
        // Unknown words before the command's name are probably options.
        List<Word> named = operands.stream().dropWhile(word -> !word.isKnown()).toList();
        String name = named.isEmpty() ? "" : named.getFirst().text();
        List<Keys> keys = named.stream().skip(1).limit(1).map(Keys::of).toList();
        if (DELETES.contains(name)) {
            boolean isRange = named.size() > 2 || options.contains("--from-key");
            List<Keys> deleted = keys.stream()
                    .map(key -> isRange ? Keys.ALL : new Keys(key.name(), key.isPrefix() || !options.isEmpty()))
                    .toList();
            return skipped(false, deleted, Reason.OTHER);
        } else if (!PUTS.contains(name)) {
            boolean isOpen = named.size() < operands.size() || (name.equals("txn") && !input.isKnown());
            return skipped(isOpen, isOpen ? List.of(Keys.ALL) : List.of(), Reason.OTHER);
        }
        return new Write(true, keys, Target.NONE, outcome(operands, options, input));
    }

    /** A here-document can supply the value. */
    private static Outcome outcome(List<Word> operands, List<String> options, Word input) {
        if (!options.isEmpty()) {
            return new Skipped(Reason.UNKNOWN, Optional.of(options.getFirst()));
        }
        try {
            List<String> values = new ArrayList<>();
            for (Word operand : operands) {
                values.add(operand.value());
            }
            if (values.size() == 2 && !input.value().isEmpty()) {
                values.add(input.value());
            }
            if (values.size() != 3 || values.get(1).isEmpty()) {
                return new Skipped(Reason.ARGUMENTS, Optional.empty());
            }
            return values.getFirst().matches("put|set")
                    ? new Stores(values.get(1), values.get(2), values.getFirst().equals("set"))
                    : new Skipped(Reason.OTHER, Optional.empty());
        } catch (UnsupportedSyntaxException e) {
            return new Skipped(Reason.UNKNOWN, Optional.of(String.valueOf(e.getMessage())));
        }
    }
}
