package io.e3fx.launcher.cluster;

import java.io.StringWriter;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SequencedMap;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * The last process of each member, for programs that look at a cluster from outside or find it again. Immutable.
 *
 * @param runs by member's name; a member that was never started has none
 */
record ProcessTable(SequencedMap<String, Run> runs) {

    static final ProcessTable EMPTY = new ProcessTable(new LinkedHashMap<>());

    /**
     * One process of a member.
     *
     * @param process its identity
     * @param end how it ended, as far as an owner has seen it
     */
    record Run(ProcessIdentity process, Optional<End> end) {}

    /**
     * How a process ended.
     *
     * @param isAsked whether an owner had asked for it
     * @param exitCode its status; absent when no owner saw it
     * @param lastWords the line that says why it ended by itself
     */
    record End(boolean isAsked, OptionalInt exitCode, Optional<String> lastWords) {

        /** An end without last words. */
        End(boolean isAsked, OptionalInt exitCode) {
            this(isAsked, exitCode, Optional.empty());
        }
    }

    ProcessTable {
        runs = java.util.Collections.unmodifiableSequencedMap(new LinkedHashMap<>(runs));
    }

    Optional<Run> run(String member) {
        return Optional.ofNullable(runs.get(member));
    }

    ProcessTable with(String member, Run run) {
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
        StringWriter text = new StringWriter();
        try (JsonGenerator json = SmallJson.generator(text)) {
            json.writeStartObject();
            runs.forEach((member, run) -> {
                json.writeObjectPropertyStart(member);
                json.writeNumberProperty("pid", run.process().pid());
                json.writeNumberProperty(
                        "startedAtMillis", run.process().startedAt().toEpochMilli());
                run.process().birth().ifPresent(birth -> json.writeStringProperty("birth", birth));
                run.end().ifPresent(end -> {
                    json.writeBooleanProperty("asked", end.isAsked());
                    end.exitCode().ifPresent(code -> json.writeNumberProperty("exitCode", code));
                    end.lastWords().ifPresent(line -> json.writeStringProperty("lastWords", line));
                });
                json.writeEndObject();
            });
            json.writeEndObject();
        }
        return text + "\n";
    }

    /** Reads what {@link #render} wrote; throws Jackson's exception or {@link IllegalArgumentException} for other texts. */
    static ProcessTable parse(String text) {
        ProcessTable table = EMPTY;
        try (JsonParser json = SmallJson.parser(text)) {
            SmallJson.expect(json.nextToken(), JsonToken.START_OBJECT);
            while (json.nextToken() != JsonToken.END_OBJECT) {
                String member = json.currentName();
                SmallJson.expect(json.nextToken(), JsonToken.START_OBJECT);
                table = table.with(member, run(json));
            }
        }
        return table;
    }

    private static Run run(JsonParser json) {
        long pid = 0;
        long startedAt = 0;
        Optional<String> birth = Optional.empty();
        Optional<Boolean> asked = Optional.empty();
        OptionalInt exitCode = OptionalInt.empty();
        Optional<String> lastWords = Optional.empty();
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String field = json.currentName();
            json.nextToken();
            switch (field) {
                case "pid" -> pid = json.getLongValue();
                case "startedAtMillis" -> startedAt = json.getLongValue();
                case "birth" -> birth = Optional.of(json.getString());
                case "asked" -> asked = Optional.of(json.getBooleanValue());
                case "exitCode" -> exitCode = OptionalInt.of(json.getIntValue());
                case "lastWords" -> lastWords = Optional.of(json.getString());
                default -> json.skipChildren();
            }
        }
        if (pid < 1) {
            throw new IllegalArgumentException("a process entry has no PID");
        }
        OptionalInt status = exitCode;
        Optional<String> words = lastWords;
        return new Run(
                new ProcessIdentity(pid, Instant.ofEpochMilli(startedAt), birth),
                asked.map(isAsked -> new End(isAsked, status, words)));
    }
}
