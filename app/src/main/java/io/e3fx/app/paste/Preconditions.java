package io.e3fx.app.paste;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The checks with which a script makes sure that its puts can work. They are assumed to succeed, as the puts are, so
 * an exit after their failure does not hide the rest of the script.
 */
final class Preconditions {

    private static final Pattern INSTALLED = Pattern.compile("(command -v|which|type|hash) (\\S*/)?etcdctl");
    private static final Pattern OWN_FOLDER = Pattern.compile("cd \\$\\(.*dirname .*(\\$0|BASH_SOURCE).*\\)(/\\.\\.)*");
    private static final Pattern REACHABLE =
            Pattern.compile("(endpoint (health|status)|member list|cluster-health|version)( -.*)?");
    private static final Pattern STATUS = Pattern.compile("\\[\\[? \\$\\? (-eq|==?|-ne|!=|-gt) 0 ]]?");
    private static final int MAX_CHARS = 200;

    private Preconditions() {}

    /** Whether a shell's command looks for etcdctl, or enters the script's own folder. */
    static boolean holds(List<Word> command) {
        return matches(INSTALLED, command) || matches(OWN_FOLDER, command);
    }

    /** Whether the command only shows that etcdctl runs, or that the cluster answers. */
    static boolean holds(PastedCommand command) {
        return command.hops().stream().noneMatch(Hop.Unknown.class::isInstance)
                && matches(REACHABLE, command.withoutConnection());
    }

    /** Whether the command compares {@code $?} with 0. */
    static boolean comparesStatus(List<Word> command) {
        return matches(STATUS, command);
    }

    /** Whether such a comparison is true after a success. */
    static boolean expectsSuccess(List<Word> comparison) {
        return comparison.stream().anyMatch(word -> word.text().matches("-eq|==?"));
    }

    private static boolean matches(Pattern pattern, List<Word> words) {
        String text = Word.join(words, " ").text();
        return text.length() <= MAX_CHARS && pattern.matcher(text).matches();
    }
}
