package io.e3fx.app.local;

import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.Latest;
import io.e3fx.launcher.cluster.LogTail;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;

/** The end of one member's log, which grows while it is looked at. Confined to the FX thread. */
public final class LogsViewModel implements AutoCloseable {

    /** Soon enough for eyes. */
    private static final Duration PAUSE = Duration.ofMillis(400);

    private static final int MOST_LINES = 5_000;

    private final LocalViewModel local;
    private final Latest reading;
    private final ReadOnlyObjectWrapper<Optional<String>> member = new ReadOnlyObjectWrapper<>(Optional.empty());
    private final ReadOnlyStringWrapper text = new ReadOnlyStringWrapper("");
    private final BooleanProperty follows = new SimpleBooleanProperty(true);
    private LogEnd end = LogEnd.EMPTY;
    private boolean isSeen;

    /** For the members of this cluster. */
    public LogsViewModel(LocalViewModel local, Background background) {
        this.local = local;
        this.reading = new Latest(background);
        follows.subscribe((_, _) -> read());
    }

    /** Whose log it is; absent until one is chosen. */
    ReadOnlyObjectProperty<Optional<String>> memberProperty() {
        return member.getReadOnlyProperty();
    }

    /** The lines. */
    ReadOnlyStringProperty textProperty() {
        return text.getReadOnlyProperty();
    }

    /** Whether new lines come; without that the text stays as it is. */
    BooleanProperty followsProperty() {
        return follows;
    }

    /** Where the logs are. */
    Path folder() {
        return local.folder();
    }

    /** Shows the log of this member, and follows it. */
    public void choose(String name) {
        member.set(Optional.of(name));
        if (follows.get()) {
            read();
        } else {
            follows.set(true);
        }
    }

    /** Reads only while it is looked at. */
    void setSeen(boolean isSeen) {
        this.isSeen = isSeen;
        read();
    }

    @Override
    public void close() {
        reading.cancel();
    }

    /** Begins anew: what was being read may have been cut off. */
    private void read() {
        reading.cancel();
        if (isSeen && follows.get() && member.get().isPresent()) {
            String name = member.get().get();
            reading.run(() -> first(name), this::begin);
        }
    }

    private record First(Optional<LogTail> tail, List<String> lines) {}

    private First first(String name) {
        Optional<LogTail> tail = local.log(name);
        return new First(
                tail, tail.map(log -> lines(() -> log.last(MOST_LINES))).orElse(List.of()));
    }

    private void begin(First first) {
        end = LogEnd.EMPTY.with(first.lines());
        text.set(end.text());
        first.tail().ifPresent(this::goOn);
    }

    private void goOn(LogTail tail) {
        reading.run(PAUSE, () -> lines(tail::next), lines -> {
            end = end.with(lines);
            text.set(end.text());
            goOn(tail);
        });
    }

    @FunctionalInterface
    private interface Reading {
        List<String> read() throws IOException;
    }

    /** What cannot be read is said in the place of the lines. */
    private static List<String> lines(Reading reading) {
        try {
            return reading.read();
        } catch (IOException failure) {
            return List.of(failure.toString());
        }
    }
}
