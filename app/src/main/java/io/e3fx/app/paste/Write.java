package io.e3fx.app.paste;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** A command of a script that may change the cluster. Immutable. */
sealed interface Write {

    /**
     * A put whose key and value are known.
     *
     * @param route the words of the wrappers that run it somewhere else
     * @param address the endpoints that it names; may be empty
     */
    record Put(String key, String value, boolean isV2, List<Hop> hops, List<Word> route, String address)
            implements Write {}

    /** A command that is not taken. With {@link Reason#UNKNOWN}, {@code part} is the text that cannot be read. */
    record Skipped(boolean isPut, Reason reason, String part) implements Write {}

    /** Each reason has the text {@code puts.skipped.NAME}. */
    enum Reason {
        OTHER,
        /** It is part of a value, a here-document or a command substitution. */
        DATA,
        COMMENT,
        /** It has no prompt, unlike other lines. */
        OUTPUT,
        SYNTAX,
        ARGUMENTS,
        UNKNOWN
    }

    /** The options that do not change what is written. */
    Pattern HARMLESS = Pattern.compile(
            "--(prev-kv|debug|hex|no-sync|insecure-[a-z]+|write-out|[a-z-]*timeout|keepalive-time)(=.*)?|-w.*");

    Pattern WITH_VALUE =
            Pattern.compile("-[wo]|--(write-out|output|[a-z-]*timeout|keepalive-time|lease|ttl|swap-with-[a-z]+)");

    Pattern READ = Pattern.compile("(?s)(get|ls|version|help|cluster-health|(?!put |set |mk |update |del |rm )"
            + "\\S+ (get|list|status|health|timetolive))( .*)?|");

    Pattern MENTION = Pattern.compile(
            "(?mU)(?:^[ \\t]*(?=put |del )|etcdctl(?:\\.exe)?\\s(?:[^\\n]|(?<=\\\\)\\n){0,500}?(?<!\\S))(put|set|del|rm)\\h");

    /** Finds what looks like a put or a delete in text that is not read as a script. */
    static List<Write> mentioned(String text, Reason reason) {
        return MENTION.matcher(text)
                .results()
                .<Write>map(found -> new Skipped(found.group(1).matches("put|set"), reason, ""))
                .toList();
    }

    /** Returns what a command writes if it runs; empty if it only reads. */
    static Optional<Write> of(PastedCommand command, List<Word> route) {
        if (command.program() == PastedCommand.Program.CURL) {
            return Optional.of(new Skipped(false, Reason.OTHER, ""));
        }
        List<Word> operands = new ArrayList<>();
        List<String> options = new ArrayList<>();
        split(command, operands, options);
        if (READ.matcher(Word.join(operands, " ").text()).matches()) {
            return Optional.empty();
        }
        Word name = operands.getFirst();
        boolean isOther = name.isKnown() && !name.text().matches("put|set");
        boolean getsMoreWords =
                command.hops().stream().anyMatch(hop -> hop.label().matches("xargs|parallel|find"));
        if (isOther || getsMoreWords) {
            boolean isPut = name.text().matches("put|set|mk|update")
                    || command.input().text().contains("put ");
            return Optional.of(new Skipped(isPut, Reason.OTHER, ""));
        } else if (!options.isEmpty()) {
            return Optional.of(new Skipped(true, Reason.UNKNOWN, options.getFirst()));
        }
        try {
            return Optional.of(put(command, operands, route));
        } catch (UnsupportedSyntaxException e) {
            return Optional.of(new Skipped(true, Reason.UNKNOWN, String.valueOf(e.getMessage())));
        }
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

    /** A here-document can supply the value. */
    private static Write put(PastedCommand command, List<Word> operands, List<Word> route)
            throws UnsupportedSyntaxException {
        List<String> values = new ArrayList<>();
        for (Word operand : operands) {
            values.add(operand.value());
        }
        if (values.size() == 2 && !command.input().value().isEmpty()) {
            values.add(command.input().value());
        }
        if (values.size() != 3 || values.get(1).isEmpty()) {
            return new Skipped(true, Reason.ARGUMENTS, "");
        }
        Map<ConnectionOption, Word> options = command.connectionOptions();
        Word address = options.getOrDefault(
                ConnectionOption.ENDPOINTS, options.getOrDefault(ConnectionOption.DISCOVERY, new Word("")));
        boolean isV2 = values.getFirst().equals("set");
        return new Put(values.get(1), values.get(2), isV2, command.hops(), List.copyOf(route), address.text());
    }
}
