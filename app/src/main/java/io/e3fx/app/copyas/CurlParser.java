package io.e3fx.app.copyas;

import io.e3fx.app.paste.PastedCommand;
import io.e3fx.app.paste.UnsupportedSyntaxException;
import io.e3fx.client.http.Request;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses a curl command into an etcd request. Runs nothing and reads no files. Confined to one thread. */
public final class CurlParser {

    public sealed interface Result {

        /**
         * A valid request.
         *
         * @param host the host and port in the command's URL
         * @param notes the parts of the command that are ignored
         */
        record Parsed(Request request, String host, Set<Note> notes) implements Result {}

        /**
         * A command that cannot be sent.
         *
         * @param offendingPart the offending part of the command
         */
        record Invalid(Reason reason, String offendingPart) implements Result {}
    }

    /**
     * The kinds of curl option that are ignored, because the app sends the request with the tab's own connection
     * settings.
     */
    public enum Note {
        /** Options that supply a user or a token. */
        USER,
        /** Certificate and verification options. */
        TLS,
        /** An HTTP header that etcd ignores. */
        HEADER,
        /** Output and timeout options. */
        OUTPUT
    }

    /** Why a command cannot be sent. */
    public enum Reason {
        UNKNOWN_OPTION,
        VALUE_MISSING,
        FILE,
        NO_URL,
        MULTIPLE_URLS,
        NOT_ETCD,
        METHOD,
        /** A percent sign that is not followed by two hex digits. */
        PERCENT,
        NOT_TEXT
    }

    private static final Pattern LONE_PERCENT = Pattern.compile("[^&?/]*%(?![0-9A-Fa-f]{2})[^&?/]*");

    private static final Set<String> API_ROOTS = Set.of("v2", "version", "health");
    private static final String NO_VALUE_SHORT = "LsSvifgkN#Gl0I";
    private static final Set<String> FLAGS = Set.of(
            "--location",
            "--silent",
            "--show-error",
            "--verbose",
            "--include",
            "--fail",
            "--globoff",
            "--no-buffer",
            "--compressed",
            "--http1.1",
            "--progress-bar");
    private static final Set<String> TLS_FILES =
            Set.of("--cacert", "--capath", "--cert", "-E", "--key", "--cert-type", "--key-type");
    private static final Set<String> OUTPUT = Set.of(
            "-o",
            "--output",
            "-w",
            "--write-out",
            "-m",
            "--max-time",
            "--connect-timeout",
            "--retry",
            "-A",
            "--user-agent",
            "-e",
            "--referer");

    private final List<String> words;
    private final Set<Note> notes = EnumSet.noneOf(Note.class);
    private final List<String> data = new ArrayList<>();
    private int position;
    private Optional<String> method = Optional.empty();
    private Optional<String> url = Optional.empty();
    private boolean isGet;
    private boolean isHead;
    private boolean isJson;

    private CurlParser(List<String> words) {
        this.words = words;
    }

    public static Result parse(PastedCommand command) throws UnsupportedSyntaxException {
        CurlParser reader = new CurlParser(new ArrayList<>(command.values()));
        if (command.isRedirected()) {
            reader.notes.add(Note.OUTPUT);
        }
        try {
            return reader.read();
        } catch (InvalidCommandException e) {
            return e.invalid;
        }
    }

    private Result read() throws InvalidCommandException {
        while (position < words.size()) {
            String word = words.get(position++);
            if (word.startsWith("--") && word.length() > 2) {
                option(word);
            } else if (word.startsWith("-") && word.length() > 1) {
                shortOptions(word);
            } else {
                takeUrl(word);
            }
        }
        return request();
    }

    /** Parses combined short options, of which the last may have a value: {@code -sLXPUT}. */
    private void shortOptions(String word) throws InvalidCommandException {
        for (int i = 1; i < word.length(); i++) {
            char letter = word.charAt(i);
            if (NO_VALUE_SHORT.indexOf(letter) >= 0) {
                flag(letter);
            } else {
                if (i + 1 < word.length()) {
                    words.add(position, word.substring(i + 1));
                }
                option("-" + letter);
                return;
            }
        }
    }

    private void flag(char letter) {
        isGet |= letter == 'G';
        isHead |= letter == 'I';
        if (letter == 'k') {
            notes.add(Note.TLS);
        }
    }

    private void option(String name) throws InvalidCommandException {
        switch (name) {
            case "-X", "--request" -> method = Optional.of(value(name));
            case "-d", "--data", "--data-ascii", "--data-binary" -> {
                String text = value(name);
                if (text.startsWith("@")) {
                    throw invalid(Reason.FILE, text);
                }
                data.add(text);
            }
            case "--data-raw" -> data.add(value(name));
            case "--json" -> {
                isJson = true;
                data.add(value(name));
            }
            case "--data-urlencode" -> data.add(urlencoded(value(name)));
            case "-H", "--header" -> header(value(name));
            case "-u", "--user", "--oauth2-bearer" -> ignored(name, Note.USER);
            case "--config" -> {
                // Any file but a local cluster's login may change the request.
                if (!value(name).replace('\\', '/').endsWith(LocalAccess.SECRETS + "/" + LocalAccess.CURL_CONFIG)) {
                    throw invalid(Reason.UNKNOWN_OPTION, name);
                }
                notes.add(Note.USER);
            }
            case "-G", "--get" -> isGet = true;
            case "-I", "--head" -> isHead = true;
            case "-k", "--insecure" -> notes.add(Note.TLS);
            case "--url" -> takeUrl(value(name));
            default -> {
                if (TLS_FILES.contains(name)) {
                    ignored(name, Note.TLS);
                } else if (OUTPUT.contains(name)) {
                    ignored(name, Note.OUTPUT);
                } else if (!FLAGS.contains(name)) {
                    throw invalid(Reason.UNKNOWN_OPTION, name);
                }
            }
        }
    }

    private void ignored(String name, Note note) throws InvalidCommandException {
        value(name);
        notes.add(note);
    }

    private String value(String name) throws InvalidCommandException {
        if (position >= words.size()) {
            throw invalid(Reason.VALUE_MISSING, name);
        }
        return words.get(position++);
    }

    private void header(String header) {
        String lower = header.toLowerCase(Locale.ROOT).replace(" ", "");
        if (lower.startsWith("authorization:")) {
            notes.add(Note.USER);
        } else if (lower.startsWith("content-type:application/json")) {
            isJson = true;
        } else if (!lower.startsWith("content-type:")) {
            notes.add(Note.HEADER);
        }
    }

    /**
     * Encodes the argument of {@code --data-urlencode}. Accepts {@code content}, {@code =content} and
     * {@code name=content}. Rejects the at-sign forms, which read a file.
     */
    private static String urlencoded(String text) throws InvalidCommandException {
        int equals = text.indexOf('=');
        int file = text.indexOf('@');
        if (file >= 0 && equals < 0) {
            throw invalid(Reason.FILE, text);
        }
        String name = equals <= 0 ? "" : text.substring(0, equals + 1);
        String content = equals < 0 ? text : text.substring(equals + 1);
        return name + URLEncoder.encode(content, StandardCharsets.UTF_8);
    }

    private void takeUrl(String word) throws InvalidCommandException {
        if (url.isPresent()) {
            throw invalid(Reason.MULTIPLE_URLS, word);
        }
        url = Optional.of(word);
    }

    private Result request() throws InvalidCommandException {
        String text = url.orElseThrow(() -> invalid(Reason.NO_URL, ""));
        int scheme = text.indexOf("://");
        String rest = scheme < 0 ? text : text.substring(scheme + 3);
        int fragment = rest.indexOf('#');
        rest = fragment < 0 ? rest : rest.substring(0, fragment);
        int slash = rest.indexOf('/');
        String authority = slash < 0 ? rest : rest.substring(0, slash);
        String target = slash < 0 ? "/" : rest.substring(slash);
        if (authority.contains("@")) {
            notes.add(Note.USER);
            authority = authority.substring(authority.lastIndexOf('@') + 1);
        }
        String body = String.join("&", data);
        boolean goesIntoUrl = isGet && !data.isEmpty();
        if (goesIntoUrl) {
            target += (target.contains("?") ? "&" : "?") + body;
        }
        boolean hasBody = !data.isEmpty() && !goesIntoUrl;
        String defaultMethod = isHead ? "HEAD" : hasBody ? "POST" : "GET";
        try {
            Request request = Request.parse(
                    method.orElse(defaultMethod), target, hasBody && !isJson ? Optional.of(body) : Optional.empty());
            if (hasBody && isJson) {
                request = request.json(body);
            }
            List<String> path = request.segments();
            if (path.isEmpty() || !(API_ROOTS.contains(path.getFirst()) || GatewayCall.isGatewayPath(path))) {
                throw invalid(Reason.NOT_ETCD, request.path());
            }
            return new Result.Parsed(request, authority, Set.copyOf(notes));
        } catch (IllegalArgumentException e) {
            String given = method.orElse("");
            if (!given.isEmpty() && !given.matches("(?i)get|head|put|post|delete")) {
                throw invalid(Reason.METHOD, given);
            }
            Matcher percent = LONE_PERCENT.matcher(target + "&" + body);
            throw percent.find() ? invalid(Reason.PERCENT, percent.group()) : invalid(Reason.NOT_TEXT, target);
        }
    }

    private static InvalidCommandException invalid(Reason reason, String offendingPart) {
        return new InvalidCommandException(new Result.Invalid(reason, offendingPart));
    }

    /** Aborts parsing. */
    private static final class InvalidCommandException extends Exception {
        private final transient Result.Invalid invalid;

        InvalidCommandException(Result.Invalid invalid) {
            super(invalid.toString());
            this.invalid = invalid;
        }
    }
}
