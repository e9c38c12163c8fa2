package io.e3fx.launcher.cluster.owner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A command as text: the words of the command line or the segments of a path, and the options. Immutable.
 *
 * @param options by name, without dashes
 */
public record CommandWords(List<String> words, Map<String, String> options) {

    public CommandWords {
        words = List.copyOf(words);
        options = Map.copyOf(options);
    }

    /** Parses an HTTP request target. Throws {@link IllegalArgumentException} if it is malformed. */
    static CommandWords ofTarget(String target) {
        String[] pathAndQuery = target.split("\\?", 2);
        List<String> words = new ArrayList<>(List.of(pathAndQuery[0].split("/", -1)));
        if (words.size() < 2 || !words.removeFirst().isEmpty()) {
            throw new IllegalArgumentException("the path must start with a slash");
        }
        // An empty word may come from an unset variable. Skipping it would apply the command to all members.
        if (words.size() > 1 && words.contains("")) {
            throw new IllegalArgumentException("the path " + pathAndQuery[0] + " has an empty segment");
        }
        words.replaceAll(CommandWords::decode);
        Map<String, String> options = new LinkedHashMap<>();
        if (pathAndQuery.length == 2 && !pathAndQuery[1].isEmpty()) {
            for (String option : pathAndQuery[1].split("&", -1)) {
                String[] nameAndValue = option.split("=", 2);
                String name = decode(nameAndValue[0]);
                if (options.put(name, nameAndValue.length == 2 ? decode(nameAndValue[1]) : "") != null) {
                    throw new IllegalArgumentException("the option '" + name + "' is given twice");
                }
            }
        }
        return new CommandWords(words, options);
    }

    /** Returns the HTTP request target. */
    String target() {
        String query = new TreeMap<>(options)
                .entrySet().stream()
                        .map(option -> option.getKey() + "=" + URLEncoder.encode(option.getValue(), UTF_8))
                        .collect(Collectors.joining("&"));
        return words.stream().map(word -> "/" + URLEncoder.encode(word, UTF_8)).collect(Collectors.joining())
                + (query.isEmpty() ? "" : "?" + query);
    }

    /** Returns the words that name members. */
    List<String> members() {
        return words.subList(firstMemberIndex(), words.size());
    }

    CommandWords withMembers(List<String> members) {
        List<String> all = new ArrayList<>(words.subList(0, firstMemberIndex()));
        all.addAll(members);
        return new CommandWords(all, options);
    }

    private int firstMemberIndex() {
        return Math.min(words.size(), words.getFirst().equals("fault") ? 2 : 1);
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text, UTF_8);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("invalid percent-encoding in '" + text + "'", e);
        }
    }
}
