package io.e3fx.node;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.e3fx.files.AtomicFile;
import io.e3fx.node.stats.MemberCounters;
import io.e3fx.node.stats.ReadCounts;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Persists the read counters, which are local to this member and not replicated. They are saved with each snapshot and
 * on a clean shutdown, so a crash loses the counts since the last snapshot, as in etcd. I/O errors are only logged.
 * Thread-safe.
 */
final class SavedReadCounts implements AutoCloseable {
    private static final String FOUND = "reads.found";
    private static final String MISSED = "reads.missed";
    private static final Logger log = LoggerFactory.getLogger(SavedReadCounts.class);

    private final Path file;
    private final MemberCounters stats;
    private ReadCounts.Reading saved;

    private SavedReadCounts(Path file, MemberCounters stats, ReadCounts.Reading saved) {
        this.file = file;
        this.saved = saved;
        this.stats = stats;
    }

    /** Loads the counters from {@code file}, or starts at zero if it is missing or corrupt. */
    static SavedReadCounts open(Path file, InstantSource clock) {
        ReadCounts.Reading saved = load(file);
        return new SavedReadCounts(file, MemberCounters.startingAt(saved, clock), saved);
    }

    MemberCounters stats() {
        return stats;
    }

    /** Writes the file if the counters have changed since the last save. */
    synchronized void save() {
        ReadCounts.Reading now = stats.reads().read();
        if (now.equals(saved)) {
            return;
        }
        String text = FOUND + "=" + now.found() + "\n" + MISSED + "=" + now.missed() + "\n";
        try {
            AtomicFile.write(file, text);
            saved = now;
        } catch (IOException e) {
            log.warn("cannot save read counters file={}: {}", file, e.toString());
        }
    }

    @Override
    public void close() {
        save();
    }

    private static ReadCounts.Reading load(Path file) {
        if (!Files.exists(file)) {
            return ReadCounts.Reading.NONE;
        }
        Properties lines = new Properties();
        try (Reader in = Files.newBufferedReader(file, US_ASCII)) {
            lines.load(in);
            return new ReadCounts.Reading(
                    Long.parseLong(lines.getProperty(FOUND, "")), Long.parseLong(lines.getProperty(MISSED, "")));
        } catch (IOException | IllegalArgumentException e) {
            log.warn("cannot load read counters, starting at 0 file={}: {}", file, e.toString());
            return ReadCounts.Reading.NONE;
        }
    }
}
