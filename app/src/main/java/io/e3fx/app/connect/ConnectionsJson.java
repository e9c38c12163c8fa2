package io.e3fx.app.connect;

import io.e3fx.app.connect.Connection.Colour;
import io.e3fx.app.connect.Connection.Kind;
import io.e3fx.app.connect.Connection.Secrets;
import io.e3fx.app.session.WriteCaution;
import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.http.JsonObject;
import io.e3fx.launcher.client.tls.TlsFiles;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Connections as JSON, in the settings and in files to give away; never a password. Pure. */
public final class ConnectionsJson {

    private static final String LIST = "connections";
    private static final String READ_ONLY = "readOnly";

    private ConnectionsJson() {}

    /** A file to give away. */
    public static String render(List<Connection> connections) {
        String lines =
                connections.stream().map(connection -> "  " + json(connection)).collect(Collectors.joining(",\n"));
        return "{\"" + LIST + "\":[\n" + lines + "\n]}\n";
    }

    /**
     * What such a file holds.
     *
     * @throws IOException when it is something else
     */
    public static List<Connection> parse(String text) throws IOException {
        JsonObject file = JsonObject.parse(text);
        if (!file.fields().containsKey(LIST)) {
            throw new IOException("no connections");
        }
        return file.objects(LIST).stream().map(ConnectionsJson::connection).toList();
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

    /** What is missing or not known has its default. */
    public static Connection connection(JsonObject json) {
        String separator = json.text("separator");
        Kind kind = value(Kind.values(), json.text("kind"));
        Set<WriteCaution> cautions = EnumSet.noneOf(WriteCaution.class);
        if (json.is(READ_ONLY)) {
            cautions.add(WriteCaution.READ_ONLY);
        }
        if (kind == Kind.PRODUCTION) {
            cautions.add(WriteCaution.PRODUCTION);
        }
        return new Connection(
                json.text("name"),
                json.text("group"),
                kind,
                value(Colour.values(), json.text("colour")),
                Stream.of(ApiVersion.values())
                        .filter(api -> api.toString().equals(json.text("api")))
                        .findFirst(),
                value(Secrets.values(), json.text("passwords")),
                new ConnectForm(
                        json.text("addresses"),
                        json.text("user"),
                        "",
                        new ConnectForm.Files(
                                json.text("ca"),
                                json.text("certificate"),
                                json.text("key"),
                                "",
                                value(TlsFiles.Check.values(), json.text("check"))),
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

    /** The first one where the word is missing or not known. */
    private static <E extends Enum<E>> E value(E[] values, String word) {
        return Stream.of(values)
                .filter(value -> value.name().equalsIgnoreCase(word))
                .findFirst()
                .orElse(values[0]);
    }
}
