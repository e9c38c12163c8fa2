package io.e3fx.app.connect;

import io.e3fx.app.connect.Connection.Colour;
import io.e3fx.app.connect.Connection.Kind;
import io.e3fx.app.connect.Connection.Secrets;
import io.e3fx.app.files.UnfitFileException;
import io.e3fx.app.files.UnfitFileException.Fault;
import io.e3fx.app.files.UserFiles;
import io.e3fx.app.formats.Format;
import io.e3fx.app.session.WriteCaution;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.http.JsonObject;
import io.e3fx.launcher.client.tls.TlsFiles;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Connections as JSON, in the settings and in files to give away; never a password. Pure. */
public final class ConnectionsJson {

    private static final String LIST = "connections";
    private static final String READ_ONLY = "readOnly";

    private static final Set<String> TEXT_FIELDS =
            Set.of("name", "group", "addresses", "user", "ca", "certificate", "key", "mapping", "start");

    /** The other fields, with their allowed values. */
    private static final Map<String, List<?>> CHOICES = Map.of(
            "kind",
            words(Kind.values()),
            "colour",
            words(Colour.values()),
            "api",
            words(ApiVersion.values()),
            "passwords",
            words(Secrets.values()),
            "check",
            words(TlsFiles.Check.values()),
            "separator",
            Key.SEPARATORS.chars().mapToObj(Character::toString).toList(),
            READ_ONLY,
            List.of(true, false));

    private ConnectionsJson() {}

    /** A file to give away. */
    public static String render(List<Connection> connections) {
        String lines =
                connections.stream().map(connection -> "  " + json(connection)).collect(Collectors.joining(",\n"));
        return "{\"" + LIST + "\":[\n" + lines + "\n]}\n";
    }

    /** Reads such a file. One unknown field or value rejects all of it, because it may be a misspelled safety setting. */
    public static List<Connection> parse(String text) throws UnfitFileException {
        UserFiles.checkSyntax(Format.JSON, text);
        JsonObject file;
        try {
            file = JsonObject.parse(text);
        } catch (IOException _) {
            throw new UnfitFileException(Fault.NO_CONNECTIONS);
        }
        List<JsonObject> objects = file.objects(LIST);
        if (!objects.equals(file.fields().get(LIST))) {
            throw new UnfitFileException(Fault.NO_CONNECTIONS);
        }
        for (int i = 0; i < objects.size(); i++) {
            String name = objects.get(i).text("name");
            validate(objects.get(i), name.isBlank() ? "#" + (i + 1) : name);
        }
        return objects.stream().map(ConnectionsJson::connection).toList();
    }

    /** The messages omit the values, which may be passwords. */
    private static void validate(JsonObject json, String name) throws UnfitFileException {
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
        if (!unknown.isEmpty()) {
            throw new UnfitFileException(Fault.UNKNOWN_FIELDS, name, String.join(", ", unknown));
        }
        if (!expected.isEmpty()) {
            throw new UnfitFileException(Fault.INVALID_FIELDS, name, String.join("; ", expected));
        }
    }

    /** One of them; what is empty is left out. */
    public static JsonObject json(Connection connection) {
        ConnectForm form = connection.form();
        JsonObject json = JsonObject.EMPTY;
        json = with(json, "name", connection.name());
        json = with(json, "group", connection.group());
        json = with(json, "kind", word(connection.kind()));
        json = with(json, "colour", word(connection.colour()));
        json = with(json, "api", connection.api().map(ApiVersion::toString).orElse(""));
        json = with(json, "passwords", word(connection.secrets()));
        json = with(json, "addresses", form.addresses());
        json = with(json, "user", form.user());
        json = with(json, "ca", form.files().ca());
        json = with(json, "certificate", form.files().certificate());
        json = with(json, "key", form.files().key());
        json = with(json, "check", word(form.files().check()));
        json = with(json, "mapping", form.mapping());
        json = with(json, "start", form.start());
        json = with(json, "separator", form.separator() == Key.SLASH ? "" : "" + form.separator());
        return form.cautions().contains(WriteCaution.READ_ONLY) ? json.with(READ_ONLY, true) : json;
    }

    private static JsonObject with(JsonObject json, String name, String value) {
        return value.isEmpty() ? json : json.with(name, value);
    }

    /** A missing field has its default. An unknown value counts as the safest one: production, read-only, TLS verified. */
    public static Connection connection(JsonObject json) {
        String separator = json.text("separator");
        Kind kind = json.fields().containsKey("kind")
                ? value(Kind.values(), json.text("kind")).orElse(Kind.PRODUCTION)
                : Kind.OTHER;
        Set<WriteCaution> cautions = EnumSet.noneOf(WriteCaution.class);
        if (!json.fields().getOrDefault(READ_ONLY, false).equals(false)) {
            cautions.add(WriteCaution.READ_ONLY);
        }
        if (kind == Kind.PRODUCTION) {
            cautions.add(WriteCaution.PRODUCTION);
        }
        return new Connection(
                json.text("name"),
                json.text("group"),
                kind,
                value(Colour.values(), json.text("colour")).orElse(Colour.NONE),
                value(ApiVersion.values(), json.text("api")),
                value(Secrets.values(), json.text("passwords")).orElse(Secrets.ASKED),
                new ConnectForm(
                        json.text("addresses"),
                        json.text("user"),
                        "",
                        new ConnectForm.Files(
                                json.text("ca"),
                                json.text("certificate"),
                                json.text("key"),
                                "",
                                value(TlsFiles.Check.values(), json.text("check"))
                                        .orElse(TlsFiles.Check.ON)),
                        json.text("mapping"),
                        json.text("start"),
                        cautions,
                        separator.length() == 1 && Key.SEPARATORS.contains(separator)
                                ? separator.charAt(0)
                                : Key.SLASH));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    private static List<String> words(Enum<?>[] values) {
        return Stream.of(values).map(ConnectionsJson::word).toList();
    }

    private static <E extends Enum<E>> Optional<E> value(E[] values, String word) {
        return Stream.of(values)
                .filter(value -> value.name().equalsIgnoreCase(word))
                .findFirst();
    }
}
