package io.e3fx.app.session.changes;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.EventType;
import io.e3fx.json.JsonObject;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.KeyWrite;
import io.e3fx.keyspace.task.LeftKeys;
import io.e3fx.keyspace.task.WrittenKeys;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** The JSON lines of format 2. A key that is not plain text is quoted, as the app shows it. */
final class ChangeJson {

    private ChangeJson() {}

    static String line(ChangeRecord change) {
        JsonObject json = JsonObject.EMPTY
                .with("id", change.id().toString())
                .with("at", change.at().toString())
                .with("user", Optional.of(change.user()).filter(user -> !user.isEmpty()))
                .with("api", change.api().name())
                .with("kind", change.kind().name())
                .with("subject", change.subject())
                .with("keyInSubject", Optional.of(true).filter(_ -> change.isKeyInSubject()))
                .with("outcome", change.outcome().name())
                .with("changed", unlessZero(change.keyCount()))
                .with("kept", unlessZero(change.left().keptCount()))
                .with("skipped", unlessZero(change.left().skippedCount()))
                .with("failed", unlessZero(change.left().failedCount()))
                .with("cluster", change.clusterId())
                .with("firstRevision", change.keys().firstRevision())
                .with("lastRevision", change.keys().lastRevision());
        if (change.keys().count() > 0) {
            json = json.with("keys", json(change.keys()));
        }
        if (!change.commands().isEmpty()) {
            json = json.with(
                    "commands", change.commands().stream().map(ChangeJson::json).toList());
        }
        return json.withoutNulls().toString();
    }

    private static JsonObject json(LoggedCommand command) {
        return JsonObject.EMPTY.with("action", command.action().name()).with("members", command.members());
    }

    private static LoggedCommand command(JsonObject json) {
        return new LoggedCommand(LoggedCommand.Action.valueOf(json.text("action")), json.text("members"));
    }

    private static Optional<Integer> unlessZero(int count) {
        return count == 0 ? Optional.empty() : Optional.of(count);
    }

    private static JsonObject json(WrittenKeys keys) {
        JsonObject json = JsonObject.EMPTY
                .with("count", keys.count())
                .with("directory", keys.prefix().toString())
                .with("types", keys.types().stream().sorted().map(Enum::name).toList());
        if (keys.writes().isEmpty()) {
            return json.with(
                    "named",
                    keys.named().stream().map(key -> key.bytes().toString()).toList());
        }
        return json.with("writes", keys.writes().stream().map(ChangeJson::json).toList());
    }

    static JsonObject json(KeyWrite write) {
        return JsonObject.EMPTY
                .with("key", write.key().bytes().toString())
                .with("type", write.type().name())
                .with("revision", write.revision())
                .with("version", write.version())
                .withoutNulls();
    }

    /** Returns empty if the line is corrupt. */
    static Optional<ChangeRecord> parse(String line) {
        try {
            JsonObject json = JsonObject.parse(line);
            return Optional.of(new ChangeRecord(
                    ChangeId.parse(json.text("id")),
                    Instant.parse(json.text("at")),
                    json.text("user"),
                    ApiVersion.valueOf(json.text("api")),
                    ChangeKind.named(json.text("kind")),
                    json.text("subject"),
                    json.isTrue("keyInSubject"),
                    ChangeResult.Outcome.valueOf(json.text("outcome")),
                    count(json, "changed"),
                    new LeftKeys(count(json, "kept"), count(json, "skipped"), count(json, "failed")),
                    keys(json),
                    json.get("cluster", String.class),
                    json.objects("commands").stream().map(ChangeJson::command).toList()));
        } catch (IOException | IllegalArgumentException | DateTimeException _) {
            return Optional.empty();
        }
    }

    private static WrittenKeys keys(JsonObject change) {
        JsonObject json = change.object("keys");
        List<KeyWrite> writes =
                json.objects("writes").stream().map(ChangeJson::write).toList();
        List<Key> named = writes.isEmpty()
                ? json.texts("named").stream().map(ChangeJson::key).toList()
                : WrittenKeys.of(writes).named();
        return new WrittenKeys(
                named,
                count(json, "count"),
                Bytes.parse(json.text("directory")),
                json.texts("types").stream().map(EventType::valueOf).collect(Collectors.toSet()),
                number(change, "firstRevision"),
                number(change, "lastRevision"),
                writes);
    }

    /** Throws {@link IllegalArgumentException} if the object is corrupt. */
    static KeyWrite write(JsonObject json) {
        return new KeyWrite(
                key(json.require("key", String.class)),
                EventType.valueOf(json.text("type")),
                number(json, "revision"),
                number(json, "version"));
    }

    private static Key key(String text) {
        return new Key(Bytes.parse(text));
    }

    private static int count(JsonObject json, String name) {
        return json.get(name, Integer.class).orElse(0);
    }

    private static OptionalLong number(JsonObject json, String name) {
        return json.get(name, Long.class).map(OptionalLong::of).orElse(OptionalLong.empty());
    }
}
