package io.e3fx.app.connect;

import io.e3fx.app.connect.ConnectForm.Field;
import io.e3fx.app.connect.ConnectForm.InvalidFieldException;
import io.e3fx.app.copyas.ShellWords;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Extracts the connection options from an etcdctl command line or from {@code ETCDCTL_} variable assignments. The text
 * is only parsed: no command is run and no variable is expanded.
 */
public final class EtcdctlOptions {

    /** An option, with its names in etcdctl v3 and v2. */
    enum Option {
        ENDPOINTS("endpoints?|peers|C"),
        CACERT("cacert|ca-file"),
        CERT("cert|cert-file"),
        KEY("key|key-file"),
        USER("user|username|u"),
        PASSWORD("password"),
        SKIP_VERIFY("insecure-skip-tls-verify"),
        API("api"),
        /**
         * The host to which ssh connects, if etcdctl is run through ssh. The pattern matches nothing, because no
         * etcdctl flag or variable sets this option.
         */
        SSH("(?!)"),
        DISCOVERY("discovery-srv|d|D");

        private final String names;

        Option(String names) {
            this.names = names;
        }

        static Optional<Option> named(String name) {
            return Stream.of(values())
                    .filter(option -> name.matches(option.names))
                    .findFirst();
        }
    }

    private static final Pattern COMMAND_MARKER =
            Pattern.compile("etcdctl(\\.exe)?\\s+[^\\s,]|ETCDCTL_\\w+=|^\\s*--\\w");
    private static final Pattern PROMPT = Pattern.compile(
            "(?m)^ *(?:\\$|(?:\\[[^]\\n]*]|[\\w.-]+@\\S+)[$#]) |\\A# (?=(?:sudo )?(?:etcdctl -|ETCDCTL_))");

    private final Map<Option, String> variables = new EnumMap<>(Option.class);
    private final Map<Option, String> flags = new EnumMap<>(Option.class);

    private EtcdctlOptions() {}

    /** Whether the text is meant for a shell, rather than being a list of addresses. */
    public static boolean isCommand(String text) {
        return COMMAND_MARKER.matcher(text).find();
    }

    /**
     * Returns the connection options in the text. Flags override {@code ETCDCTL_} variables. If several commands have
     * connection flags, only the first is used.
     */
    static Map<Option, String> parse(String text) throws InvalidFieldException {
        EtcdctlOptions parser = new EtcdctlOptions();
        parser.readScript(PROMPT.matcher(text.replace('\u00a0', ' ')).replaceAll(""));
        Map<Option, String> options = parser.variables;
        options.putAll(parser.flags);
        if (!options.getOrDefault(Option.DISCOVERY, "").isEmpty()) {
            throw new InvalidFieldException(Field.PASTED_OPTION, "--discovery-srv");
        }
        String[] login = options.getOrDefault(Option.USER, "").split(":", 2);
        if (login.length == 2 && !options.containsKey(Option.PASSWORD)) {
            options.put(Option.USER, login[0]);
            options.put(Option.PASSWORD, login[1]);
        }
        // Remove brackets around an IPv4 address. etcdctl accepts them, and many Kubernetes guides use them.
        options.computeIfPresent(Option.ENDPOINTS, (_, urls) -> urls.replaceAll("\\[([0-9.]+)]", "$1"));
        return options;
    }

    private void readScript(String script) throws InvalidFieldException {
        try {
            for (String rest = script; !rest.isEmpty() && flags.isEmpty(); ) {
                ShellWords.Command command = ShellWords.splitList(rest);
                readCommand(command.words());
                rest = command.rest().replaceFirst("^([;&\n]+|.*)", "");
            }
        } catch (ShellWords.UnsupportedSyntaxException e) {
            throw new InvalidFieldException(Field.PASTED_SYNTAX, String.valueOf(e.getMessage()));
        }
    }

    /** Reads the options of one command, skipping wrappers such as {@code sudo -u etcd} or {@code kubectl exec}. */
    private void readCommand(List<String> words) throws InvalidFieldException {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i);
            String[] pair = word.split("=", 2);
            if (word.matches("([^=]*/)?etcdctl(\\.exe)?") || (i == 0 && word.startsWith("--"))) {
                readFlags(words.listIterator(i));
                return;
            } else if (word.matches("([^=]*/)?ssh(\\.exe)?")
                    && isCommand(String.join(" ", words.subList(i, words.size())))) {
                readSsh(new ArrayDeque<>(words.subList(i + 1, words.size())));
                return;
            } else if (i > 0 && words.get(i - 1).matches("-\\w*c|alias") && isCommand(word)) {
                readScript(words.get(i - 1).equals("alias") ? pair[pair.length - 1] : word);
            } else if (pair.length == 2 && word.startsWith("ETCDCTL_")) {
                Option.named(pair[0].replace("ETCDCTL_", "").replace('_', '-').toLowerCase(Locale.ROOT))
                        .ifPresent(option -> variables.put(option, pair[1]));
            }
        }
    }

    /** Reads the arguments of ssh. Rejects what the SSH host field cannot express, such as a jump host. */
    private void readSsh(Deque<String> words) throws InvalidFieldException {
        String user = "";
        String host = "";
        String port = "";
        while (!words.isEmpty() && (host.isEmpty() || words.getFirst().startsWith("-"))) {
            String word = words.removeFirst();
            if (!word.startsWith("-")) {
                host = word.replaceFirst("^ssh://", "");
            } else if (word.startsWith("-l") && !words.isEmpty()) {
                user = (word.length() > 2 ? word.substring(2) : words.removeFirst()) + "@";
            } else if (word.startsWith("-p") && !words.isEmpty()) {
                port = ":" + (word.length() > 2 ? word.substring(2) : words.removeFirst());
            } else if (!word.matches("--|-[46ACTnqtvx]+")) {
                throw new InvalidFieldException(Field.PASTED_OPTION, "ssh " + word);
            }
        }
        String destination = user + host + port;
        if (!variables.computeIfAbsent(Option.SSH, _ -> destination).equals(destination)) {
            throw new InvalidFieldException(Field.PASTED_OPTION, "ssh " + destination);
        }
        variables.putIfAbsent(Option.ENDPOINTS, "127.0.0.1:2379");
        // Parse the remaining words as one script, because ssh joins them and the remote shell splits them again.
        readScript(String.join(" ", words));
    }

    private void readFlags(Iterator<String> words) throws InvalidFieldException {
        while (words.hasNext()) {
            String[] pair = words.next().split("=", 2);
            if (pair[0].equals("--")) {
                return;
            }
            Option option = Option.named(pair[0].replaceFirst("^--?", "")).orElse(null);
            if (option == null || !pair[0].startsWith("-")) {
                continue;
            }
            if (pair.length == 1 && option != Option.SKIP_VERIFY && !words.hasNext()) {
                throw new InvalidFieldException(Field.PASTED_OPTION, pair[0]);
            }
            String value = pair.length == 2 ? pair[1] : option == Option.SKIP_VERIFY ? "true" : words.next();
            flags.merge(option, value, (first, next) -> option == Option.ENDPOINTS ? first + "," + next : next);
        }
    }
}
