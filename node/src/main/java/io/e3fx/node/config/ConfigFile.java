package io.e3fx.node.config;

import io.e3fx.node.config.Flag.Treatment.OtherVersion;
import io.e3fx.text.SimilarWord;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;

/**
 * Reads a YAML configuration file in etcd's format. Its keys are flag names, and the client and peer TLS settings each
 * have their own section.
 *
 * <p>Each value is parsed like the flag's command-line value, regardless of its YAML type. A key without a value leaves
 * the flag unset. A file that would not mean the same here as in etcd is rejected.
 */
final class ConfigFile {
    /**
     * The keys that the client and peer TLS sections have in common. These settings must be inside a section, and are
     * rejected at the top level of the file.
     */
    private static final List<String> SECTION_KEYS = List.of(
            "cert-file",
            "key-file",
            "client-cert-auth",
            "trusted-ca-file",
            "auto-tls",
            "ca-file",
            "client-cert-file",
            "client-key-file");

    private static final Map<String, Map<String, Flag<?>>> SECTIONS = Map.of(
            "client-transport-security",
            section("", Map.of("allowed-hostname", TlsFlags.CLIENT_CERT_ALLOWED_HOSTNAME)),
            "peer-transport-security",
            section(
                    "peer-",
                    Map.of(
                            "allowed-cn",
                            TlsFlags.PEER_CERT_ALLOWED_CN,
                            "allowed-hostname",
                            TlsFlags.PEER_CERT_ALLOWED_HOSTNAME,
                            "skip-client-san-verification",
                            OtherFlags.PEER_SKIP_ADDRESS)));

    private static final Map<String, Flag<?>> TOP = top();

    private final YamlNodes file;
    private final Set<Flag<?>> seen = new HashSet<>();
    private FlagValues settings = FlagValues.none();

    private ConfigFile(YamlNodes file) {
        this.file = file;
    }

    /**
     * Reads the settings.
     *
     * @throws ConfigException with exit status 1 and the line number of the error
     */
    static LoadedSettings read(YamlNodes file) throws ConfigException {
        var reader = new ConfigFile(file);
        if (file.top().isPresent() && !isMissing(file.top().get())) {
            reader.readTop(file.top().get());
        }
        return reader.finish();
    }

    private void readTop(Node top) throws ConfigException {
        for (NodeTuple entry : entries(top, "the file")) {
            String key = text(entry.getKeyNode(), "a key");
            Map<String, Flag<?>> section = SECTIONS.get(key);
            if (section == null) {
                accept(flagAtTop(key, entry.getKeyNode()), key, entry);
            } else if (!isMissing(entry.getValueNode())) {
                readSection(key, section, entry.getValueNode());
            }
        }
    }

    private void readSection(String name, Map<String, Flag<?>> section, Node value) throws ConfigException {
        for (NodeTuple entry : entries(value, name)) {
            String key = text(entry.getKeyNode(), "a key");
            accept(flagIn(section, key, entry.getKeyNode()), key, entry);
        }
    }

    /**
     * Returns the flag for a key in the client or peer TLS section. The key may also be the flag's full name, as in
     * etcd 3.0's sample file.
     */
    private Flag<?> flagIn(Map<String, Flag<?>> section, String key, Node at) throws ConfigException {
        Flag<?> flag = section.get(key);
        if (flag != null) {
            return flag;
        }
        for (Flag<?> named : section.values()) {
            if (named.name().equals(key)) {
                return named;
            }
        }
        throw unknown(at, key, section.keySet());
    }

    private Flag<?> flagAtTop(String key, Node at) throws ConfigException {
        Flag<?> flag = TOP.get(key);
        if (flag != null) {
            return flag;
        }
        for (var section : SECTIONS.entrySet()) {
            for (var inner : section.getValue().entrySet()) {
                if (inner.getValue().name().equals(key)) {
                    throw file.errorAt(
                            at, "%s belongs under %s, as %s".formatted(key, section.getKey(), inner.getKey()));
                }
            }
        }
        var possible = new TreeSet<>(TOP.keySet());
        possible.retainAll(Flags.SETTINGS);
        possible.addAll(SECTIONS.keySet());
        throw unknown(at, key, possible);
    }

    private ConfigException unknown(Node at, String key, Set<String> possible) {
        return file.errorAt(
                at, "unknown key " + FlagTexts.quote(key) + SimilarWord.hint(key, possible, UnaryOperator.identity()));
    }

    private void accept(Flag<?> flag, String key, NodeTuple entry) throws ConfigException {
        if (!seen.add(flag)) {
            throw file.errorAt(entry.getKeyNode(), key + " is specified twice");
        }
        Node value = entry.getValueNode();
        if (isMissing(value)) {
            return;
        }
        String text = flagText(flag, key, value);
        try {
            settings = settings.plus(flag, text);
        } catch (InvalidValueException e) {
            throw file.errorAt(
                    value, "invalid value %s for %s: %s".formatted(FlagTexts.quote(text), key, e.getMessage()));
        }
    }

    private String flagText(Flag<?> flag, String key, Node value) throws ConfigException {
        if (flag.treatment() instanceof OtherVersion) {
            return ""; // This flag's value is ignored, so any YAML type is accepted.
        }
        return switch (flag.type().form()) {
            case ONE -> text(value, key);
            case LIST -> list(value, key);
            case SWITCH -> switchText(text(value, key));
            case DURATION -> durationText(text(value, key));
        };
    }

    private LoadedSettings finish() throws ConfigException {
        if (!settings.isGiven(Flags.LISTEN_CLIENT_URLS) || settings.isGiven(Flags.ADVERTISE_CLIENT_URLS)) {
            return new LoadedSettings(settings, List.of());
        }
        // The file sets listen-client-urls but not advertise-client-urls, so use the default for the latter. etcd
        // allows this in a file, although not on the command line or in the environment.
        String advertised = Flags.ADVERTISE_CLIENT_URLS.defaultText();
        try {
            settings = settings.plus(Flags.ADVERTISE_CLIENT_URLS, advertised);
        } catch (InvalidValueException e) {
            throw new IllegalStateException(e);
        }
        return new LoadedSettings(
                settings,
                List.of("%s has no advertise-client-urls: advertising %s to clients."
                        .formatted(file.path(), advertised)));
    }

    private List<NodeTuple> entries(Node node, String what) throws ConfigException {
        if (node instanceof MappingNode mapping) {
            return mapping.getValue();
        }
        throw file.errorAt(node, what + " must have the form 'key: value'");
    }

    private String text(Node node, String what) throws ConfigException {
        if (node instanceof ScalarNode scalar) {
            return scalar.getValue();
        }
        throw file.errorAt(node, what + " must be a single value");
    }

    /** Converts a YAML sequence to comma-separated flag text. */
    private String list(Node node, String what) throws ConfigException {
        if (!(node instanceof SequenceNode sequence)) {
            return text(node, what);
        }
        var texts = new StringJoiner(",");
        for (Node entry : sequence.getValue()) {
            texts.add(text(entry, "an entry of " + what));
        }
        return texts.toString();
    }

    /**
     * Converts the YAML 1.1 booleans, such as {@code yes} and {@code off}, to {@code true} or {@code false}. etcd
     * accepts these spellings too.
     */
    private static String switchText(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "y", "yes", "on" -> "true";
            case "n", "no", "off" -> "false";
            default -> text;
        };
    }

    /** Treats a bare number as nanoseconds, the only duration format that etcd accepts in a file. */
    private static String durationText(String text) {
        return text.matches("-?[0-9]+") ? text + "ns" : text;
    }

    private static boolean isMissing(Node node) {
        return node.getTag().equals(Tag.NULL);
    }

    private static Map<String, Flag<?>> section(String prefix, Map<String, Flag<?>> others) {
        var section = new HashMap<>(others);
        for (String key : SECTION_KEYS) {
            section.put(key, Flags.named(prefix + key).orElseThrow());
        }
        return Map.copyOf(section);
    }

    private static Map<String, Flag<?>> top() {
        var top = new HashMap<String, Flag<?>>();
        Flags.ALL.forEach(flag -> top.put(flag.name(), flag));
        for (String key : SECTION_KEYS) {
            top.remove(key);
            top.remove("peer-" + key);
        }
        List.of(Flags.CONFIG_FILE, Flags.HELP, Flags.VERSION).forEach(flag -> top.remove(flag.name()));
        return Map.copyOf(top);
    }
}
