package io.e3fx.app.connect;

import io.e3fx.app.connect.Connection.Colour;
import io.e3fx.app.connect.Connection.Kind;
import io.e3fx.app.connect.Connection.Secrets;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.tree.TreePath;
import io.e3fx.json.JsonObject;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import io.e3fx.keyspace.formats.UserFiles;
import io.e3fx.keyspace.syntax.Format;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts connections to and from JSON, for the settings and for export files. Never writes a password. Pure. */
public final class ConnectionsJson {

    private static final String LIST = "connections";
    private static final String READ_ONLY = "readOnly";

    /** Replaces {@code start} for a directory that the {@linkplain #absolute rule of that field} would change. */
    private static final String EXACT_START = "exactStart";

    private static final Set<String> TEXT_FIELDS = Stream.concat(
                    Stream.of("name", "group", EXACT_START),
                    Stream.of(FormText.values()).map(field -> field.jsonName))
            .collect(Collectors.toUnmodifiableSet());

    /**
     * The prefix of a saved connection's addresses if the connection has a tunnel command or remote TLS files. Earlier
     * e3fx releases ignore those settings, and would connect to whatever listens on the local port. The prefix makes
     * those releases reject the address instead.
     */
    private static final String GUARD = "needs-tunnel://";

    /** The fields that accept only certain values, mapped to those values. */
    private static final Map<String, List<?>> CHOICES = Map.of(
            "kind",
            words(Kind.values()),
            "colour",
            words(Colour.values()),
            "api",
            words(ApiVersion.values()),
            "passwords",
            words(Secrets.values()),
            "tlsFiles",
            words(ConnectForm.Location.values()),
            "check",
            words(TlsFiles.Check.values()),
            "separator",
            TreePath.SEPARATORS.chars().mapToObj(Character::toString).toList(),
            READ_ONLY,
            List.of(true, false));

    private ConnectionsJson() {}

    /** Returns the content of an export file. */
    public static String render(List<Connection> connections) {
        String lines =
                connections.stream().map(connection -> "  " + json(connection)).collect(Collectors.joining(",\n"));
        return "{\"" + LIST + "\":[\n" + lines + "\n]}\n";
    }

    /**
     * Parses an export file. One unknown field or value rejects the whole file, because it may be a misspelled safety
     * setting.
     */
    public static List<Connection> parse(String text) throws InvalidFileException {
        UserFiles.checkSyntax(Format.JSON, text);
        JsonObject file;
        try {
            file = JsonObject.parse(text);
        } catch (IOException _) {
            throw new InvalidFileException(Fault.NO_CONNECTIONS);
        }
        List<JsonObject> objects = file.objects(LIST);
        if (!objects.equals(file.fields().get(LIST))) {
            throw new InvalidFileException(Fault.NO_CONNECTIONS);
        }
        for (int i = 0; i < objects.size(); i++) {
            String name = objects.get(i).text("name");
            validate(objects.get(i), name.isBlank() ? "#" + (i + 1) : name);
        }
        return objects.stream().map(ConnectionsJson::connection).toList();
    }

    /** Rejects unknown fields and invalid values. Error messages omit the values, which may be passwords. */
    private static void validate(JsonObject json, String name) throws InvalidFileException {
        List<String> unknown = new ArrayList<>();
        List<String> expected = new ArrayList<>();
        json.fields().forEach((field, value) -> {
            List<?> choices = CHOICES.get(field);
            if (choices == null && !TEXT_FIELDS.contains(field)) {
                unknown.add(field);
            } else if (choices == null && !(value instanceof String)) {
                expected.add(field + ": \"\u2026\"");
            } else if (choices != null
                    && !choices.contains(value instanceof String word ? word.toLowerCase(Locale.ROOT) : value)) {
                expected.add(choices.stream()
                        .map(choice -> choice instanceof String ? "\"" + choice + "\"" : choice.toString())
                        .collect(Collectors.joining(" | ", field + ": ", "")));
            }
        });
        String ssh = json.text("ssh").strip();
        if (!ssh.isEmpty() && !SshHost.isValid(ssh)) {
            expected.add("ssh: \"[user@]host[:port]\"");
        }
        // Reject invisible characters and overlong commands, because the user must be able to review the command.
        if (!json.text("command").matches("[^\\p{C}\\p{Zl}\\p{Zp}]{0,1000}")) {
            expected.add("command: \"program argument\u2026\"");
        }
        if (!unknown.isEmpty()) {
            throw new InvalidFileException(Fault.UNKNOWN_FIELDS, name, String.join(", ", unknown));
        }
        if (!expected.isEmpty()) {
            throw new InvalidFileException(Fault.INVALID_FIELDS, name, String.join("; ", expected));
        }
    }

    /** Converts one connection, omitting empty fields. */
    public static JsonObject json(Connection connection) {
        ConnectForm form = connection.form();
        boolean hasLocalFiles = form.location() == ConnectForm.Location.LOCAL;
        String guard = hasLocalFiles && form.command().isEmpty() ? "" : GUARD;
        return JsonObject.EMPTY
                .with("name", nonEmpty(connection.name()))
                .with("group", nonEmpty(connection.group()))
                .with("kind", connection.kind())
                .with("colour", connection.colour())
                .with("api", connection.api())
                .with("passwords", connection.secrets())
                .withAll(texts(form.with(FormText.ADDRESSES, guard + form.addresses())))
                .with("tlsFiles", hasLocalFiles ? JsonObject.NULL : form.location())
                .with("check", form.check())
                .with("separator", form.separator() == TreePath.SLASH ? JsonObject.NULL : "" + form.separator())
                .with(READ_ONLY, form.cautions().contains(WriteCaution.READ_ONLY) ? true : JsonObject.NULL)
                .withoutNulls();
    }

    private static JsonObject texts(ConnectForm form) {
        boolean hasExactStart = !absolute(form.start(), form.separator()).equals(form.start());
        JsonObject json = JsonObject.EMPTY;
        for (FormText field : FormText.values()) {
            String name = field == FormText.START && hasExactStart ? EXACT_START : field.jsonName;
            json = json.with(name, nonEmpty(form.text(field)));
        }
        return json;
    }

    /** Returns the directory that the field {@code start} means. With slashes, it follows v2's rules also in v3. */
    private static String absolute(String start, char separator) {
        if (separator != TreePath.SLASH) {
            return start;
        }
        TreePath typed = TreePath.parse(start, separator);
        TreePath opened = ConnectionSettings.v2Path(typed);
        return opened.equals(typed) ? start : opened.toString();
    }

    private static Object nonEmpty(String value) {
        return value.isEmpty() ? JsonObject.NULL : value;
    }

    /**
     * Parses one connection. A missing field gets its default, and an unknown value gets the safest choice: production,
     * read-only, TLS verified.
     */
    public static Connection connection(JsonObject json) {
        String stored = json.text("separator");
        char separator =
                stored.length() == 1 && TreePath.SEPARATORS.contains(stored) ? stored.charAt(0) : TreePath.SLASH;
        Kind kind = json.fields().containsKey("kind")
                ? value(Kind.values(), json.text("kind")).orElse(Kind.PRODUCTION)
                : Kind.OTHER;
        boolean isReadOnly = !json.fields().getOrDefault(READ_ONLY, false).equals(false);
        ConnectForm.Location location =
                value(ConnectForm.Location.values(), json.text("tlsFiles")).orElse(ConnectForm.Location.LOCAL);
        return new Connection(
                json.text("name"),
                json.text("group"),
                kind,
                value(Colour.values(), json.text("colour")).orElse(Colour.NONE),
                value(ApiVersion.values(), json.text("api")),
                value(Secrets.values(), json.text("passwords")).orElse(Secrets.ASKED),
                new ConnectForm(
                        texts(json, separator),
                        ConnectForm.Passwords.NONE,
                        value(TlsFiles.Check.values(), json.text("check")).orElse(TlsFiles.Check.ON),
                        location,
                        Connection.cautions(kind, isReadOnly),
                        separator));
    }

    private static Map<FormText, String> texts(JsonObject json, char separator) {
        Map<FormText, String> texts = FormText.collect(field -> json.text(field.jsonName));
        boolean hasExactStart = json.fields().containsKey(EXACT_START);
        texts.put(FormText.START, hasExactStart ? json.text(EXACT_START) : absolute(json.text("start"), separator));
        // An earlier e3fx release may have saved this connection without its tunnel settings. In that case, leave the
        // GUARD prefix on the addresses, so that they cannot be used without the tunnel.
        boolean hasTunnel = !json.text("command").isBlank() || !json.text("ssh").isBlank();
        if (hasTunnel) {
            texts.put(FormText.ADDRESSES, json.text("addresses").replace(GUARD, ""));
        }
        return texts;
    }

    private static List<String> words(Enum<?>[] values) {
        return Stream.of(values)
                .map(value -> value.name().toLowerCase(Locale.ROOT))
                .toList();
    }

    private static <E extends Enum<E>> Optional<E> value(E[] values, String word) {
        return Stream.of(values)
                .filter(value -> value.name().equalsIgnoreCase(word))
                .findFirst();
    }
}
