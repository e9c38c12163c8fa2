package io.e3fx.keyspace.run;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.keyspace.run.LogRecord.Directory;
import io.e3fx.keyspace.run.LogRecord.Span;
import io.e3fx.keyspace.run.LogRecord.Transaction;
import io.e3fx.keyspace.run.RunSummary.Phase;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.TaskLabel;
import io.e3fx.keyspace.task.WrittenKeys;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The write-ahead log of one change to many v3 keys. It has all steps with their old values, then each transaction before
 * it is sent, and its outcome afterwards. Keys and values stay on disk. The states are also in memory, so an undo works
 * on a full disk. Only {@link #summary} and {@link #abandon} never block. Thread-safe, but one pass runs at a time.
 *
 * <p>A log takes the size of the old and new values, plus two copies of each key and about 60 bytes. A move stores
 * each value twice.
 */
public final class RunLog {
    /** The size limit of one log, and of the finished logs of a tab together. It is twice etcd's suggested largest quota. */
    public static final long MAX_BYTES = 16L << 30;

    private static final int NAMED_STEPS = 32;

    private final LogFile file;
    private final StepStates states = new StepStates();
    private final StepSizes sizes = new StepSizes();

    /** The offsets of the records with steps, by the index of their first step. */
    private final NavigableMap<Integer, Long> blocks = new TreeMap<>();

    private final List<List<Key>> firstKeys = new ArrayList<>();
    private final List<Directory> directories = new ArrayList<>();
    private ByteArrayOutputStream unwritten = new ByteArrayOutputStream();
    private long writtenBytes;
    private SoftReference<List<Step>> cached = new SoftReference<>(List.of());
    private int cachedFrom;

    private final LogRecord.Header header;
    private final ChangeId change;
    private List<Transaction> open = List.of();
    private Optional<Instant> begunAt = Optional.empty();
    private Pass pass = Pass.APPLY;
    private Phase phase = Phase.RUNNING;
    private long lastRevision;
    private int skippedCount;
    private boolean isClosed;
    private boolean needsProof;
    private volatile boolean isAbandoned;
    private volatile RunSummary summary;
    private volatile Consumer<RunSummary> listener = _ -> {};

    private RunLog(LogFile file, LogRecord.Header header) {
        this.file = file;
        this.header = header;
        change = header.change()
                .orElseGet(() ->
                        ChangeId.derivedFrom(String.valueOf(file.location().getFileName())));
        summary = summarize();
    }

    /** Starts a log for the cluster that is reached through these addresses. */
    public static RunLog create(LogFile file, ChangeId change, TaskLabel label, String addresses) {
        RunLog log = new RunLog(file, new LogRecord.Header(Optional.of(change), label, addresses));
        log.unwritten.writeBytes(Bytes.of(LogFormat.FIRST_LINE).toArray());
        log.append(log.header);
        return log;
    }

    /** Reads the log of an unfinished run. It must be {@linkplain Settlement settled} before it is believed. */
    public static RunLog recover(LogFile file) throws IOException {
        RunLog log = new RunLog(file, readHeader(file));
        Optional<LogParser.Frame> frame = LogParser.read(file, LogFormat.FIRST_LINE.length());
        while (frame.isPresent()) {
            log.apply(frame.get().record(), log.writtenBytes);
            log.writtenBytes = frame.get().end();
            frame = LogParser.read(file, log.writtenBytes);
        }
        if (log.begunAt.isEmpty()) {
            throw LogParser.corrupt(log.writtenBytes);
        }
        log.phase = Phase.UNSETTLED;
        log.needsProof = true;
        log.publish();
        return log;
    }

    static LogRecord.Header readHeader(LogFile file) throws IOException {
        int start = LogFormat.FIRST_LINE.length();
        if (file.size() < start
                || !LogFormat.READABLE_FIRST_LINES.contains(
                        Bytes.of(file.read(0, start)).text())) {
            throw new IOException("the file is corrupt, or a newer release has written it");
        }
        Optional<LogParser.Frame> frame = LogParser.read(file, start);
        if (!(frame.map(LogParser.Frame::record).orElse(null) instanceof LogRecord.Header header)) {
            throw LogParser.corrupt(start);
        }
        return header;
    }

    /** Sets the listener that receives each new summary, on the thread that changed the log. */
    public void onChange(Consumer<RunSummary> next) {
        listener = next;
    }

    public ChangeId change() {
        return change;
    }

    public RunSummary summary() {
        return summary;
    }

    /** Reads a step. Throws {@link UncheckedIOException} if that fails. */
    public synchronized Step step(int index) {
        List<Step> steps = cached.get();
        if (steps == null || index < cachedFrom || index >= cachedFrom + steps.size()) {
            Map.Entry<Integer, Long> block = Objects.requireNonNull(blocks.floorEntry(index));
            try {
                LogParser.Frame frame =
                        LogParser.read(file, block.getValue()).orElseThrow(() -> LogParser.corrupt(block.getValue()));
                steps = ((LogRecord.Steps) frame.record()).steps();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            cached = new SoftReference<>(steps);
            cachedFrom = block.getKey();
        }
        return steps.get(index - cachedFrom);
    }

    public synchronized StepState state(int step) {
        return states.state(step);
    }

    /** Whether the step is in a transaction whose outcome is not known yet. */
    public synchronized boolean isOpen(int step) {
        return openSpans().anyMatch(span -> span.from() <= step && step < span.to());
    }

    /** The revision at which a pass last wrote the step; 0 if there is none, or it is unknown. */
    public synchronized long revision(int step) {
        return states.revision(step);
    }

    public synchronized long grantedLease(int step) {
        return states.lease(step);
    }

    /** Adds the writes of all steps that are done. Throws {@link UncheckedIOException} if one cannot be read. */
    public void collectDone(WrittenKeys.Collector written) {
        for (int step = 0; step < stepCount(); step++) {
            long revision = revision(step);
            if (state(step) == StepState.DONE) {
                written.add(step(step).edits().stream()
                        .map(edit -> edit.applied(revision))
                        .toList());
            }
        }
    }

    synchronized int stepCount() {
        return states.size();
    }

    synchronized List<Directory> directories() {
        return Collections.unmodifiableList(directories);
    }

    synchronized List<Transaction> open() {
        return open;
    }

    synchronized Key firstKey() {
        return firstKeys.isEmpty() ? Key.EMPTY : firstKeys.getFirst().getFirst();
    }

    /** Whether the log comes from an earlier tab, and has not been settled in this one. */
    synchronized boolean needsProof() {
        return needsProof;
    }

    /** The addresses of the connection in which the run started. */
    public String addresses() {
        return header.addresses();
    }

    public LogFile file() {
        return file;
    }

    /** Returns the steps of a {@linkplain Transaction#units unit}. */
    synchronized List<Span> spans(int unit) {
        return unit < 0 ? directories.get(~unit).spans() : List.of(new Span(unit, unit + 1));
    }

    /** Changes the state in memory. The record reaches the disk with the next {@link #flush} that succeeds. */
    synchronized void append(LogRecord record) {
        apply(record, writtenBytes + unwritten.size());
        unwritten.writeBytes(LogFormat.frame(record));
    }

    synchronized void mark(List<Integer> units, StepState state, long revision) {
        append(new LogRecord.Marked(
                units.stream().flatMap(unit -> spans(unit).stream()).toList(), state, revision));
    }

    private void apply(LogRecord record, long offset) {
        switch (record) {
            case LogRecord.Header _ -> {}
            case LogRecord.Steps(var steps) -> {
                blocks.put(states.size(), offset);
                sizes.add(states.size(), steps);
                steps.forEach(step -> states.add(step.kind()));
                steps.stream()
                        .limit(NAMED_STEPS - firstKeys.size())
                        .forEach(step -> firstKeys.add(step.edits().stream()
                                .map(edit -> edit.write().key())
                                .toList()));
            }
            case Directory directory -> directories.add(directory);
            case LogRecord.Prepared(int count) -> skippedCount = count;
            case LogRecord.Begun(var next, var at) -> {
                pass = next;
                phase = Phase.RUNNING;
                begunAt = Optional.of(begunAt.orElse(at));
            }
            case LogRecord.Open(var transactions) -> open = List.copyOf(transactions);
            case LogRecord.Marked(var spans, var state, long revision) -> {
                spans.forEach(span -> span.indexes().forEach(step -> states.set(step, state, revision)));
                lastRevision = pass == Pass.APPLY ? Math.max(lastRevision, revision) : lastRevision;
                if (state != StepState.SKIPPED && state != StepState.NOT_UNDONE) {
                    open = open.stream().filter(this::canBeApplied).toList();
                }
            }
            case LogRecord.Granted(int step, long lease) -> states.grant(step, lease);
        }
    }

    IntStream steps(Transaction sent) {
        return sent.units().stream().flatMap(unit -> spans(unit).stream()).flatMapToInt(Span::indexes);
    }

    /** Once any step of a transaction has been written, its guards fail. */
    synchronized boolean canBeApplied(Transaction sent) {
        // The transactions of one round share no steps, so the first stands for all.
        return steps(sent)
                .limit(sent.isChecked() ? Long.MAX_VALUE : 1)
                .mapToObj(states::state)
                .allMatch(state ->
                        state == sent.pass().source() || state == sent.pass().rejected());
    }

    synchronized void flush() throws IOException {
        if (unwritten.size() > 0) {
            file.write(writtenBytes, unwritten.toByteArray());
            writtenBytes += unwritten.size();
            unwritten = new ByteArrayOutputStream();
        }
    }

    /** Makes everything so far survive a crash. */
    synchronized void sync() throws IOException {
        flush();
        file.keep();
    }

    /** Ends a pass or a settlement. A pass that its closing tab has cancelled counts as interrupted. */
    void end(Phase next) {
        synchronized (this) {
            needsProof = false;
            phase = isAbandoned && next == Phase.CANCELLED ? Phase.INTERRUPTED : next;
            phase = openSpans().findAny().isPresent() ? Phase.UNSETTLED : phase;
            store();
        }
        publish();
        if (isAbandoned) {
            close();
        }
    }

    /** Accepts an interrupted pass as it is. */
    public void dismiss() {
        synchronized (this) {
            phase = phase == Phase.INTERRUPTED ? Phase.CANCELLED : phase;
            store();
        }
        publish();
    }

    private void store() {
        if (isClosed) {
            return;
        }
        try {
            if (summarize().isUnfinished()) {
                sync();
            } else {
                file.release();
                flush();
            }
        } catch (IOException _) {
            // The file still lists the last transactions as open, so the next start would settle them.
        }
    }

    void publish() {
        summary = summarize();
        listener.accept(summary);
    }

    private Stream<Span> openSpans() {
        return open.stream()
                .filter(sent -> !sent.isChecked())
                .flatMap(sent -> sent.units().stream())
                .flatMap(unit -> spans(unit).stream());
    }

    private synchronized RunSummary summarize() {
        Map<StepState, List<Key>> named = new EnumMap<>(StepState.class);
        for (int step = 0; step < firstKeys.size(); step++) {
            named.computeIfAbsent(states.state(step), _ -> new ArrayList<>()).addAll(firstKeys.get(step));
        }
        int openCount = phase == Phase.RUNNING
                ? 0
                : openSpans().mapToInt(span -> span.to() - span.from()).sum();
        return new RunSummary(
                header.label(),
                pass,
                phase,
                begunAt.orElse(Instant.EPOCH),
                lastRevision,
                states.counts(),
                openCount,
                skippedCount,
                named,
                phase == Phase.RUNNING ? Map.of() : sizes.growths(states),
                writtenBytes);
    }

    /** Announces that the tab is closing. Call it before cancelling a pass. */
    public void abandon() {
        isAbandoned = true;
    }

    /** Deletes the file, unless the run is unfinished. A running pass does that when it ends. */
    public synchronized void close() {
        isAbandoned = true;
        if (phase != Phase.RUNNING && !isClosed) {
            isClosed = true;
            file.close();
        }
    }
}
