package io.e3fx.launcher.cli.etcdctl.v3;

import io.e3fx.client.EtcdException;
import io.e3fx.client.maintenance.Maintenance;
import io.e3fx.client.maintenance.SnapshotCopy;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.FailureText;
import io.e3fx.files.SaveTarget;
import io.e3fx.files.TemporaryPath;
import io.e3fx.json.JsonObject;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotStatus;
import io.e3fx.text.Sizes;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** {@code snapshot save} and {@code snapshot status}. */
final class V3SnapshotCommands {

    private V3SnapshotCommands() {}

    /** Saves the snapshot of one member. The file is replaced only after the download has been verified. */
    static void save(V3Session session) throws V3CommandException, InterruptedException {
        session.requireTerminal("snapshot save");
        String name = session.arguments().positional("snapshot save expects one argument");
        if (session.endpoints().size() != 1) {
            throw notSaved("snapshot must be requested to one selected node, not multiple ["
                    + String.join(" ", session.endpoints()) + "]");
        }
        Path target = Path.of(name).toAbsolutePath();
        if (Files.exists(target) && !Files.isRegularFile(target)) {
            throw notSaved("cannot replace " + name + ": it is not a regular file");
        }
        try {
            session.connectAndCatchSignals();
            Path saved = download(session, SaveTarget.replacing(target));
            session.output().line("Snapshot saved at " + (saved.equals(target) ? name : saved));
            session.omittedKeys().ifPresent(text -> session.console().err().println("Warning: " + text));
        } catch (V3CommandException e) {
            throw notSaved(String.valueOf(e.getMessage()));
        } catch (EtcdException e) {
            throw notSaved(V3Session.problem(e));
        } catch (IOException e) {
            throw notSaved("could not write " + name + " (" + reason(e) + ")");
        }
    }

    private static Path download(V3Session session, SaveTarget target)
            throws EtcdException, V3CommandException, IOException, InterruptedException {
        // As in etcdctl, the default timeout does not apply, because a database may take minutes to arrive.
        Duration timeout =
                session.arguments().explicitValue(V3Flag.COMMAND_TIMEOUT).isPresent()
                        ? session.timeout(V3Flag.COMMAND_TIMEOUT)
                        : V3Session.NO_TIMEOUT;
        Maintenance maintenance = session.client().maintenance();
        Endpoint member = session.parse(session.endpoints().getFirst());
        TemporaryPath temporary = target.temporary();
        Path unverified = temporary.path();
        ExecutorService worker = Executors.newSingleThreadExecutor();
        try {
            Future<SnapshotCopy> copy =
                    worker.submit(() -> SnapshotCopy.download(maintenance, member, unverified, _ -> true));
            return switch (V3Session.result(copy, timeout).orElseThrow(() -> notSaved("context deadline exceeded"))) {
                case SnapshotCopy.Verified _ -> target.moveFrom(unverified);
                case SnapshotCopy.Corrupt(String details) -> throw notSaved("invalid snapshot received: " + details);
                case SnapshotCopy.Cancelled _ -> throw new InterruptedException();
            };
        } finally {
            worker.shutdownNow();
            worker.close();
            temporary.close();
        }
    }

    private static V3CommandException notSaved(String problem) {
        return new V3CommandException(V3CommandException.CANCELLED_BY_SERVER, problem);
    }

    static void status(V3Session session) throws V3CommandException, InterruptedException {
        session.requireTerminal("snapshot status");
        Path path = Path.of(session.arguments().positional("snapshot status requires exactly one argument"));
        SnapshotStatus status;
        try (SnapshotFile file = SnapshotFile.open(path, _ -> {})) {
            status = SnapshotStatus.of(file);
            file.laterWrites()
                    .warning(path)
                    .ifPresent(text -> session.console().err().println("Warning: " + text));
        } catch (IOException e) {
            String call = e instanceof NoSuchFileException ? "stat " : "";
            throw new V3CommandException(call + path + ": " + reason(e));
        }
        V3Output output = session.output();
        switch (output.format()) {
            case SIMPLE, TABLE ->
                output.rows(
                        List.of("hash", "revision", "total keys", "total size"),
                        List.of(List.of(
                                Long.toHexString(status.hash()),
                                Long.toString(status.revision()),
                                Long.toString(status.rowCount()),
                                Sizes.decimalText(status.databaseBytes()))));
            case FIELDS -> {
                output.field("Hash", status.hash());
                output.field("Revision", status.revision());
                output.field("Keys", status.rowCount());
                output.field("Size", status.databaseBytes());
            }
            case JSON ->
                output.json(JsonObject.EMPTY
                        .with("hash", status.hash())
                        .with("revision", status.revision())
                        .with("totalKey", status.rowCount())
                        .with("totalSize", status.databaseBytes()));
        }
    }

    /** Describes a failure without the file's name, which may be that of a temporary file. */
    private static String reason(IOException failure) {
        return switch (failure) {
            case NoSuchFileException _ -> "no such file or directory";
            case AccessDeniedException _ -> "permission denied";
            case FileSystemException other when other.getReason() != null -> other.getReason();
            default -> FailureText.of(failure);
        };
    }
}
