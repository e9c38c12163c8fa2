package io.e3fx.launcher.cluster.owner;

import io.e3fx.json.JsonObject;
import io.e3fx.json.JsonStyle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;

/**
 * The last fault command that was issued for a member's process. It has its own file, because partitions and delays are
 * injected without the cluster's lock. The file is only informational, so it is not synced and I/O errors are ignored.
 *
 * @param folder the cluster's directory
 */
public record FaultFile(Path folder, String member) {

    /** Records that the command is about to act on the process. */
    public void write(long pid, ClusterCommand command) {
        JsonObject json = JsonObject.EMPTY
                .with("pid", pid)
                .with("command", CommandCodec.format(command).target())
                .with("atMillis", Instant.now().toEpochMilli());
        try {
            Files.writeString(path(), JsonStyle.PLAIN.write(json) + "\n");
        } catch (IOException _) {
            // The command must also work on a full disk.
        }
    }

    /** Returns the command, unless it was issued for another process of the member. */
    public Optional<IssuedCommand> read(long pid) {
        if (!Files.exists(path())) {
            return Optional.empty();
        }
        try {
            JsonObject json = JsonObject.parse(Files.readString(path()));
            if (json.number("pid") != pid) {
                return Optional.empty();
            }
            return Optional.of(new IssuedCommand(
                    CommandCodec.parse(CommandWords.ofTarget(json.text("command")), ""),
                    Instant.ofEpochMilli(json.number("atMillis"))));
        } catch (IOException | IllegalArgumentException _) {
            return Optional.empty();
        }
    }

    public void clear() {
        try {
            Files.deleteIfExists(path());
        } catch (IOException _) {
            // The file no longer applies once the member has another process.
        }
    }

    private Path path() {
        return folder.resolve(member + ".fault");
    }
}
