package io.e3fx.app.copyas;

import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Translates a v2 request into an etcdctl command. Stateless. */
public final class EtcdctlCommand {

    private static final String KEYS = "/v2/keys";
    private static final String ACCOUNTS = "/v2/auth/";
    private static final List<String> CHANGES = List.of("grant", "revoke");
    private static final String TRUE = "true";
    private static final String RECURSIVE = "recursive";
    private static final String PREV_INDEX = "prevIndex";
    private static final String PREV_VALUE = "prevValue";
    private static final String PREV_EXIST = "prevExist";

    private EtcdctlCommand() {}

    /** Returns the command, options and arguments; empty if etcdctl has no equivalent. */
    static Optional<List<String>> of(Request request) {
        if (request.path().equals("/v2/members") && request.method() == Method.GET) {
            return Optional.of(List.of("member", "list"));
        }
        if (request.path().startsWith(ACCOUNTS)) {
            return accounts(request);
        }
        if (!request.path().equals(KEYS) && !request.path().startsWith(KEYS + "/")) {
            return Optional.empty();
        }
        String rest = request.path().substring(KEYS.length());
        String key = rest.isEmpty() ? "/" : rest;
        Map<String, String> form =
                request.body().isPresent() && request.body().get() instanceof Request.Body.Form fields
                        ? fields.parameters()
                        : Map.of();
        return switch (request.method()) {
            case GET -> Optional.of(read(request.query(), key));
            case PUT -> put(request.query(), form, key);
            case POST -> Optional.of(inOrder(form, key));
            case DELETE -> Optional.of(remove(request.query(), key));
            case HEAD -> Optional.empty();
        };
    }

    /** Translates user, role and auth requests. etcdctl prompts for new passwords itself. */
    private static Optional<List<String>> accounts(Request request) {
        String[] parts = request.path().substring(ACCOUNTS.length()).split("/", 2);
        boolean isRead = request.method() == Method.GET;
        boolean isRemoval = request.method() == Method.DELETE;
        if (parts[0].equals("enable")) {
            return Optional.of(List.of("auth", isRemoval ? "disable" : "enable"))
                    .filter(_ -> !isRead);
        }
        String kind = parts[0].equals("users") ? "user" : "role";
        if (parts.length == 1) {
            return Optional.of(List.of(kind, "list"));
        }
        if (isRead || isRemoval) {
            return Optional.of(with(words(kind, isRead ? "get" : "remove"), parts[1]));
        }
        try {
            JsonObject change = JsonObject.parse(request.bodyText().orElse("{}"));
            return kind.equals("user") ? user(change, parts[1]) : role(change, parts[1]);
        } catch (IOException _) {
            return Optional.empty();
        }
    }

    private static Optional<List<String>> user(JsonObject change, String name) {
        for (String verb : CHANGES) {
            List<String> roles = change.texts(verb);
            if (!roles.isEmpty()) {
                return Optional.of(with(words("user", verb, "--roles", String.join(",", roles)), name));
            }
        }
        // Use the "roles" field to tell a password change from a new user. AuthCodec sends that field only for an
        // existing user.
        boolean exists = change.fields().containsKey("roles");
        return Optional.of(with(words("user", exists ? "passwd" : "add"), name));
    }

    /** Translates a change to a role. etcdctl accepts only one path per command. */
    private static Optional<List<String>> role(JsonObject change, String name) {
        for (String verb : CHANGES) {
            JsonObject keys = change.object(verb).object("kv");
            List<String> read = keys.texts("read");
            List<String> write = keys.texts("write");
            Set<String> paths = new TreeSet<>(read);
            paths.addAll(write);
            if (paths.size() == 1) {
                String access = read.equals(write) ? "--readwrite" : "--read";
                return Optional.of(with(
                        words("role", verb, "--path", paths.iterator().next(), read.isEmpty() ? "--write" : access),
                        name));
            }
            if (!paths.isEmpty()) {
                return Optional.empty();
            }
        }
        return Optional.of(with(words("role", "add"), name));
    }

    private static List<String> words(String... words) {
        return new ArrayList<>(List.of(words));
    }

    private static List<String> read(Map<String, String> query, String key) {
        List<String> words = new ArrayList<>();
        boolean isRecursive = TRUE.equals(query.get(RECURSIVE));
        boolean isSorted = TRUE.equals(query.get("sorted"));
        if (TRUE.equals(query.get("wait"))) {
            words.add("watch");
            addIf(words, isRecursive, "--recursive");
            String waitIndex = query.getOrDefault("waitIndex", "");
            if (waitIndex.matches("[1-9][0-9]{0,17}")) {
                words.addAll(List.of("--after-index", Long.toString(Long.parseLong(waitIndex) - 1)));
            }
        } else {
            boolean isListing = isRecursive || isSorted || key.equals("/");
            words.add(isListing ? "ls" : "get");
            addIf(words, isRecursive, "--recursive");
            addIf(words, isSorted, "--sort");
            addIf(words, TRUE.equals(query.get("quorum")), "--quorum");
        }
        return with(words, key);
    }

    private static Optional<List<String>> put(Map<String, String> query, Map<String, String> form, String key) {
        List<String> words = new ArrayList<>();
        String prevExist = query.getOrDefault(PREV_EXIST, "");
        if (form.containsKey("refresh")) {
            return Optional.empty();
        }
        if (TRUE.equals(form.get("dir"))) {
            words.add(
                    switch (prevExist) {
                        case "false" -> "mkdir";
                        case TRUE -> "updatedir";
                        default -> "setdir";
                    });
            addOption(words, "--ttl", form.get("ttl"));
            return Optional.of(with(words, key));
        }
        boolean isSwap = query.containsKey(PREV_INDEX) || query.containsKey(PREV_VALUE);
        if (isSwap && !prevExist.isEmpty()) {
            return Optional.empty();
        }
        words.add(
                switch (prevExist) {
                    case "false" -> "mk";
                    case TRUE -> "update";
                    default -> "set";
                });
        addOption(words, "--swap-with-index", query.get(PREV_INDEX));
        addOption(words, "--swap-with-value", query.get(PREV_VALUE));
        addOption(words, "--ttl", form.get("ttl"));
        return Optional.of(with(words, key, form.getOrDefault("value", "")));
    }

    private static List<String> inOrder(Map<String, String> form, String directory) {
        List<String> words = new ArrayList<>(List.of("mk", "--in-order"));
        addOption(words, "--ttl", form.get("ttl"));
        return with(words, directory, form.getOrDefault("value", ""));
    }

    private static List<String> remove(Map<String, String> query, String key) {
        List<String> words = new ArrayList<>();
        boolean isRecursive = TRUE.equals(query.get(RECURSIVE));
        boolean isDirectory = TRUE.equals(query.get("dir"));
        words.add(isDirectory && !isRecursive ? "rmdir" : "rm");
        addIf(words, isRecursive, "--recursive");
        addOption(words, "--with-index", query.get(PREV_INDEX));
        addOption(words, "--with-value", query.get(PREV_VALUE));
        return with(words, key);
    }

    /** Appends the arguments. If any of them looks like an option, inserts {@code --} before them. */
    private static List<String> with(List<String> words, String... arguments) {
        List<String> last = List.of(arguments);
        addIf(words, last.stream().anyMatch(argument -> argument.startsWith("-")), "--");
        words.addAll(last);
        return words;
    }

    static void addIf(List<String> words, boolean isWanted, String word) {
        if (isWanted) {
            words.add(word);
        }
    }

    private static void addOption(List<String> words, String option, @Nullable String value) {
        if (value != null && !value.isEmpty()) {
            words.addAll(List.of(option, value));
        }
    }
}
