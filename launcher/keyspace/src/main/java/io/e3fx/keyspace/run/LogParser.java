package io.e3fx.keyspace.run;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.run.LogRecord.Span;
import io.e3fx.keyspace.run.LogRecord.Transaction;
import io.e3fx.keyspace.task.ChangeId;
import io.e3fx.keyspace.task.TaskLabel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the frames that {@link LogFormat} writes. */
final class LogParser {
    /** Far more than a record with the largest values needs. It keeps a corrupt length from exhausting the heap. */
    private static final int MAX_RECORD_BYTES = 256 << 20;

    /** A record, and the offset of the next frame. */
    record Frame(LogRecord record, long end) {}

    private final ByteBuffer in;

    private LogParser(ByteBuffer in) {
        this.in = in;
    }

    /**
     * Reads the frame at an offset. Returns empty at the end of the file, and for a last frame that a crash has cut short.
     *
     * @throws IOException also if an earlier frame is corrupt
     */
    static Optional<Frame> read(LogFile file, long offset) throws IOException {
        long available = file.size() - offset - LogFormat.FRAME_BYTES;
        if (available <= 0) {
            return Optional.empty();
        }
        ByteBuffer head = ByteBuffer.wrap(file.read(offset, LogFormat.FRAME_BYTES));
        int length = head.getInt();
        if (length < 0 || length > MAX_RECORD_BYTES) {
            throw corrupt(offset);
        }
        if (length == 0 || length > available) {
            return Optional.empty();
        }
        byte[] frame = file.read(offset, LogFormat.FRAME_BYTES + length);
        if (LogFormat.checksum(frame) == head.getInt()) {
            LogParser parser = new LogParser(ByteBuffer.wrap(frame).position(LogFormat.FRAME_BYTES));
            return Optional.of(new Frame(parser.record(), offset + frame.length));
        }
        if (length < available) {
            throw corrupt(offset);
        }
        return Optional.empty();
    }

    static IOException corrupt(long offset) {
        return new IOException("the file is corrupt at byte " + offset);
    }

    private LogRecord record() throws IOException {
        return switch (in.get()) {
            case 'H' -> header();
            case 'S' -> new LogRecord.Steps(list(() -> new Step(key(), list(this::edit))));
            case 'D' ->
                new LogRecord.Directory(new Write.DeletePrefix(key(), bytes(), OptionalLong.of(in.getLong())), spans());
            case 'P' -> new LogRecord.Prepared(in.getInt());
            case 'B' -> new LogRecord.Begun(Pass.valueOf(text()), Instant.ofEpochMilli(in.getLong()));
            case 'O' -> new LogRecord.Open(list(this::transaction));
            case 'M' -> new LogRecord.Marked(spans(), StepState.valueOf(text()), in.getLong());
            case 'G' -> new LogRecord.Granted(in.getInt(), in.getLong());
            default -> throw new IOException("the file has an unknown kind of record");
        };
    }

    private LogRecord.Header header() {
        TaskLabel.Activity activity = TaskLabel.Activity.valueOf(text());
        String subject = text();
        String addresses = text();
        if (!in.hasRemaining()) {
            return new LogRecord.Header(Optional.empty(), new TaskLabel(activity, subject), addresses);
        }
        ChangeId change = ChangeId.parse(text());
        TaskLabel label = new TaskLabel(
                activity, subject, text(), list(this::key).stream().findFirst());
        return new LogRecord.Header(Optional.of(change), label, addresses);
    }

    private Step.Edit edit() {
        Key key = key();
        Optional<KeyEntry> before =
                in.getInt() == 0 ? Optional.empty() : Optional.of(Step.entry(key, bytes(), in.getLong(), in.getLong()));
        Guard guard = Step.guard(before);
        Write write = switch (in.get()) {
            case 'p' -> new Write.Put(key, bytes(), ttl(), guard);
            case 't' -> new Write.SetTtl(key, new Ttl.Seconds(in.getLong()), guard);
            default -> new Write.Delete(key, guard);
        };
        return new Step.Edit(write, before);
    }

    private Ttl ttl() {
        return switch (in.get()) {
            case 'u' -> new Ttl.Unchanged(Optional.empty());
            case 'l' -> new Ttl.OnLease(in.getLong());
            case 's' -> new Ttl.Seconds(in.getLong());
            case 'h' -> new Ttl.Shared(in.getLong(), ttl());
            default -> Ttl.NONE;
        };
    }

    private Transaction transaction() {
        return new Transaction(
                Pass.valueOf(text()), in.getLong(), list(in::getInt), numbers(), numbers(), in.get() == 'y');
    }

    private Map<Key, Long> numbers() {
        return list(() -> Map.entry(key(), in.getLong())).stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private List<Span> spans() {
        return list(() -> new Span(in.getInt(), in.getInt()));
    }

    private <T> List<T> list(Supplier<T> read) {
        int count = in.getInt();
        List<T> items = new ArrayList<>(count);
        while (items.size() < count) {
            items.add(read.get());
        }
        return items;
    }

    private Key key() {
        return new Key(bytes());
    }

    private String text() {
        return bytes().text();
    }

    private Bytes bytes() {
        byte[] bytes = new byte[in.getInt()];
        in.get(bytes);
        return Bytes.of(bytes);
    }
}
