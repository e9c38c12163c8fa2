package io.e3fx.app.paste;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An etcdctl or curl command without its wrappers. Immutable.
 *
 * @param variables the variables that the text assigns for it
 * @param input its standard input; may be empty
 * @param isRedirected whether its output goes to a file or a pipe
 * @param hops the wrappers that run it somewhere else, outermost first
 * @param promptHost the machine that its prompt names; may be empty
 */
public record PastedCommand(
        Program program,
        List<Word> arguments,
        Map<String, Word> variables,
        Word input,
        boolean isRedirected,
        List<Hop> hops,
        String promptHost) {

    public enum Program {
        ETCDCTL,
        CURL
    }

    /** The global flags of etcdctl that take no separate value. */
    private static final Pattern SWITCH =
            Pattern.compile("--(hex|debug|help|no-sync|insecure-[a-z-]+)|-h|-w.+|.*=.*", Pattern.DOTALL);

    /** Returns the name of etcdctl's command, such as {@code get} or {@code lease}; empty if there is none. */
    public String name() throws UnsupportedSyntaxException {
        int index = nameIndex();
        return index < arguments.size() ? arguments.get(index).value() : "";
    }

    /** Whether it is v3's {@code put} or v2's {@code set}. */
    public boolean isPut() {
        return isNamed("put") || isNamed("set");
    }

    /** Whether it is {@code member list}, with no other options than those of the connection. */
    public boolean isMemberList() {
        List<String> words = withoutConnection().stream().map(Word::text).toList();
        return program == Program.ETCDCTL && words.equals(List.of("member", "list"));
    }

    /** Returns the arguments without etcdctl's connection flags. */
    List<Word> withoutConnection() {
        return flags().others();
    }

    boolean isNamed(String name) {
        int index = nameIndex();
        return program == Program.ETCDCTL
                && index < arguments.size()
                && arguments.get(index).text().equals(name);
    }

    private int nameIndex() {
        int index = 0;
        while (index < arguments.size() && arguments.get(index).text().strip().startsWith("-")) {
            index += SWITCH.matcher(arguments.get(index).text().strip()).matches() ? 1 : 2;
        }
        return index;
    }

    /**
     * Returns etcdctl's connection options. Flags override variables.
     *
     * @throws UnsupportedSyntaxException if an unknown word before the command's name may hold more of them
     */
    public Map<ConnectionOption, Word> connectionOptions() throws UnsupportedSyntaxException {
        int name = nameIndex();
        if (name < arguments.size() - 1 && arguments.get(name).mayBeAnything()) {
            var _ = arguments.get(name).value();
        }
        Map<ConnectionOption, Word> options = new EnumMap<>(ConnectionOption.class);
        variables.forEach((variable, value) ->
                ConnectionOption.ofVariable(variable).ifPresent(option -> options.put(option, value)));
        options.putAll(flags().options());
        return options;
    }

    /** Whether a flag, and not only a variable, sets a connection option. */
    public boolean hasConnectionFlags() {
        return !flags().options().isEmpty();
    }

    /** Returns the first unknown word that is not the value of a connection flag, and so could be such a flag. */
    public Optional<Word> possibleFlags() {
        return flags().others().stream().filter(Word::mayBeAnything).findFirst();
    }

    /**
     * Returns the arguments for a run on a connection that is already open. The values of etcdctl's connection flags
     * are not needed for that, and are left as they were written.
     */
    public List<String> values() throws UnsupportedSyntaxException {
        for (Word needed : program == Program.CURL ? arguments : flags().others()) {
            var _ = needed.value();
        }
        return arguments.stream().map(Word::text).toList();
    }

    private record Flags(Map<ConnectionOption, Word> options, List<Word> others) {}

    private Flags flags() {
        Flags flags = new Flags(new EnumMap<>(ConnectionOption.class), new ArrayList<>());
        Iterator<Word> words = arguments.iterator();
        while (words.hasNext()) {
            Word word = words.next();
            ConnectionOption option = ConnectionOption.ofFlag(word.name()).orElse(null);
            if (option == null) {
                flags.others().add(word);
                if (word.text().equals("--")) {
                    words.forEachRemaining(flags.others()::add);
                }
                continue;
            }
            Word value = word.assigned()
                    .orElseGet(() -> option == ConnectionOption.SKIP_VERIFY
                            ? new Word("true")
                            : words.hasNext() ? words.next() : Word.unknown(word.text()));
            flags.options()
                    .merge(
                            option,
                            value,
                            (first, next) ->
                                    option == ConnectionOption.ENDPOINTS ? Word.join(List.of(first, next), ",") : next);
        }
        return flags;
    }
}
