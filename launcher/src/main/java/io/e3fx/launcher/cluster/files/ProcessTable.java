package io.e3fx.launcher.cluster.files;

import io.e3fx.json.JsonObject;
import io.e3fx.json.JsonStyle;
import io.e3fx.launcher.cluster.process.ProcessIdentity;
import io.e3fx.launcher.cluster.process.ProcessState;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;

/**
 * The most recent process of each member, recorded so that other programs can inspect or adopt it. Immutable.
 *
 * @param runs by member name; has no entry for a member that was never started
 */
public record ProcessTable(SequencedMap<String, Run> runs) {

    public static final ProcessTable EMPTY = new ProcessTable(new LinkedHashMap<>());

    /**
     * One process of a member.
     *
     * @param exit how the process exited, if an owner observed that; a requested exit is recorded before the signal
     * @param isStarting whether the owner that started the process has not seen it ready yet
     */
    public record Run(ProcessIdentity process, Optional<Exit> exit, boolean isStarting) {
        public Run(ProcessIdentity process, Optional<Exit> exit) {
            this(process, exit, false);
        }
    }

    /**
     * How a process exited.
     *
     * @param isRequested whether an owner requested the exit
     * @param exitCode the exit status, if an owner observed it
     * @param failureMessage the log line that explains an unexpected exit
     * @param blocker why the process could not be started, if known
     */
    public record Exit(
            boolean isRequested,
            OptionalInt exitCode,
            Optional<String> failureMessage,
            Optional<ClusterRejection> blocker) {

        public static final Exit STOPPED = new Exit(true, OptionalInt.empty());
        public static final Exit KILLED = new Exit(false, OptionalInt.of(ProcessState.Failed.KILLED));

        Exit(boolean isRequested, OptionalInt exitCode) {
            this(isRequested, exitCode, Optional.empty(), Optional.empty());
        }

        public ProcessState state() {
            return isRequested
                    ? new ProcessState.Stopped()
                    : new ProcessState.Failed(exitCode, failureMessage.stream().toList(), blocker);
        }
    }

    public ProcessTable {
        runs = java.util.Collections.unmodifiableSequencedMap(new LinkedHashMap<>(runs));
    }

    public Optional<Run> run(String member) {
        return Optional.ofNullable(runs.get(member));
    }

    public ProcessTable with(String member, Run run) {
        SequencedMap<String, Run> next = new LinkedHashMap<>(runs);
        next.put(member, run);
        return new ProcessTable(next);
    }

    ProcessTable without(String member) {
        SequencedMap<String, Run> next = new LinkedHashMap<>(runs);
        next.remove(member);
        return new ProcessTable(next);
    }

    String render() {
        SequencedMap<String, Object> json = new LinkedHashMap<>();
        runs.forEach((member, run) -> json.put(member, json(run)));
        return JsonStyle.PLAIN.write(new JsonObject(json)) + "\n";
    }

    private static JsonObject json(Run run) {
        return JsonObject.EMPTY
                .with("pid", run.process().pid())
                .with("startedAtMillis", run.process().startedAt().toEpochMilli())
                .with("birth", run.process().startTime())
                .with("asked", run.exit().map(Exit::isRequested))
                .with("exitCode", run.exit().map(Exit::exitCode))
                .with("lastWords", run.exit().flatMap(Exit::failureMessage))
                .with("blocker", run.exit().flatMap(Exit::blocker).map(ClusterRejection::toJson))
                .with("starting", run.isStarting() ? true : JsonObject.NULL)
                .withoutNulls();
    }

    /**
     * Parses the output of {@link #render}. Throws {@link IOException} or {@link IllegalArgumentException} if the text
     * is malformed.
     */
    static ProcessTable parse(String text) throws IOException {
        JsonObject json = JsonObject.parse(text);
        SequencedMap<String, Run> runs = new LinkedHashMap<>();
        json.fields().keySet().forEach(member -> runs.put(member, run(json.require(member, JsonObject.class))));
        return new ProcessTable(runs);
    }

    private static Run run(JsonObject json) {
        long pid = json.number("pid");
        if (pid < 1) {
            throw new IllegalArgumentException("a process entry has no PID");
        }
        Instant startedAt = Instant.ofEpochMilli(json.number("startedAtMillis"));
        OptionalInt exitCode =
                json.get("exitCode", Integer.class).map(OptionalInt::of).orElseGet(OptionalInt::empty);
        return new Run(
                new ProcessIdentity(pid, startedAt, json.get("birth", String.class)),
                json.get("asked", Boolean.class)
                        .map(isRequested -> new Exit(
                                isRequested,
                                exitCode,
                                json.get("lastWords", String.class),
                                json.get("blocker", JsonObject.class).flatMap(ClusterRejection::fromJson))),
                json.isTrue("starting"));
    }
}
