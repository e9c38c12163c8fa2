package io.e3fx.node.api.v2;

import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2Permissions;
import io.e3fx.node.v2.V2Role;
import io.e3fx.node.v2.V2User;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Renders users, roles and the auth status as JSON, with etcd's field order and trailing newline. */
final class AuthJson {
    private static final int INITIAL_CAPACITY = 256;

    private AuthJson() {}

    static JsonBytes enabled(Auth auth, boolean keysRequireV3Root) {
        // etcd has neither this state nor the field.
        String extra = keysRequireV3Root ? ",\"v3RootRequired\":true" : "";
        return new JsonBytes(32).raw(KeyJson.ascii("{\"enabled\":" + auth.isEnabled() + extra + "}\n"));
    }

    /** Renders a created or updated user with its role names. */
    static JsonBytes user(V2User user) {
        JsonBytes json =
                new JsonBytes(INITIAL_CAPACITY).raw(KeyJson.ascii("{\"user\":")).text(user.name());
        texts(json.raw(KeyJson.ascii(",\"roles\":")), user.roles());
        return json.raw(KeyJson.ascii("}\n"));
    }

    static JsonBytes role(V2Role role) {
        JsonBytes json = new JsonBytes(INITIAL_CAPACITY);
        role(json, role);
        return json.raw('\n');
    }

    static Document roles(Auth auth) {
        Stream<Piece> roles = array(auth.listedRoles().toList(), AuthJson::pieces);
        return document(concat(ascii("{\"roles\":"), roles, ascii("}\n")));
    }

    /** Renders all users with their role definitions, omitting roles that do not exist. */
    static Document users(Auth auth) {
        List<V2User> users = auth.listedUsers().toList();
        Stream<Piece> list = users.isEmpty() ? Stream.of(ascii("null")) : array(users, user -> pieces(auth, user));
        return document(concat(ascii("{\"users\":"), list, ascii("}\n")));
    }

    /** Renders one user with its role definitions. */
    static Document userWithRoles(Auth auth, V2User user) {
        return document(Stream.concat(pieces(auth, user), Stream.of(ascii("\n"))));
    }

    /** Writes a part of a document, no larger than one role. */
    @FunctionalInterface
    private interface Piece extends Consumer<JsonBytes> {}

    private static Document document(Stream<Piece> parts) {
        Iterator<Piece> pieces = parts.iterator();
        return (out, enough) -> {
            while (pieces.hasNext()) {
                if (out.length() >= enough) {
                    return false;
                }
                pieces.next().accept(out);
            }
            return true;
        };
    }

    /** Concatenates the pieces lazily. Avoids {@code flatMap}, which would buffer each inner stream. */
    private static Stream<Piece> concat(Piece first, Stream<Piece> middle, Piece last) {
        return Stream.concat(Stream.of(first), Stream.concat(middle, Stream.of(last)));
    }

    private static Piece ascii(String text) {
        return out -> out.raw(KeyJson.ascii(text));
    }

    private static Stream<Piece> pieces(Auth auth, V2User user) {
        List<V2Role> roles = user.roles().texts().stream()
                .flatMap(name -> auth.role(name).stream())
                .toList();
        Stream<Piece> list = roles.isEmpty()
                ? Stream.empty()
                : Stream.concat(Stream.of(ascii(",\"roles\":")), array(roles, AuthJson::pieces));
        Piece start = out -> out.raw(KeyJson.ascii("{\"user\":")).text(user.name());
        return concat(start, list, ascii("}"));
    }

    private static Stream<Piece> pieces(V2Role role) {
        return Stream.of(out -> role(out, role));
    }

    /** Renders a non-empty array, with brackets and commas. */
    private static <T> Stream<Piece> array(List<T> elements, Function<T, Stream<Piece>> pieces) {
        Stream<Piece> all = IntStream.range(0, elements.size())
                .boxed()
                .flatMap(i -> Stream.concat(Stream.of(ascii(i == 0 ? "[" : ",")), pieces.apply(elements.get(i))));
        return Stream.concat(all, Stream.of(ascii("]")));
    }

    private static void role(JsonBytes json, V2Role role) {
        V2Permissions permissions = role.permissions();
        json.raw(KeyJson.ascii("{\"role\":")).text(role.name());
        texts(json.raw(KeyJson.ascii(",\"permissions\":{\"kv\":{\"read\":")), permissions.read());
        texts(json.raw(KeyJson.ascii(",\"write\":")), permissions.write());
        json.raw(KeyJson.ascii("}}}"));
    }

    private static void texts(JsonBytes json, TextList list) {
        switch (list.origin()) {
            case ABSENT -> json.raw(KeyJson.ascii("null"));
            case GIVEN -> {
                json.raw('[');
                String separator = "";
                for (String text : list.texts()) {
                    json.raw(KeyJson.ascii(separator)).text(text);
                    separator = ",";
                }
                json.raw(']');
            }
        }
    }
}
