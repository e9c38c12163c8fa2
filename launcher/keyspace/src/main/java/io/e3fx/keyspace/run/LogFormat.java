package io.e3fx.keyspace.run;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.keyspace.run.LogRecord.Span;
import io.e3fx.keyspace.run.LogRecord.Transaction;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.zip.CRC32C;

/**
 * The file format of a {@link RunLog}: a line with the format number, and then frames. A frame is the length of a
 * record, its CRC-32C and the record, which starts with a letter. Numbers are big-endian. {@link LogParser} reads it.
 */
final class LogFormat {
    static final String FIRST_LINE = "e3fx journal 2\n";

    /** Format 1 differs only in its header, which ends after the addresses. */
    static final Set<String> READABLE_FIRST_LINES = Set.of("e3fx journal 1\n", FIRST_LINE);

    static final int FRAME_BYTES = 2 * Integer.BYTES;

    private ByteBuffer out = ByteBuffer.allocate(256).position(FRAME_BYTES);

    private LogFormat() {}

    static byte[] frame(LogRecord record) {
        LogFormat format = new LogFormat();
        format.record(record);
        byte[] frame = Arrays.copyOf(format.out.array(), format.out.position());
        ByteBuffer.wrap(frame).putInt(frame.length - FRAME_BYTES).putInt(checksum(frame));
        return frame;
    }

    static int checksum(byte[] frame) {
        CRC32C crc = new CRC32C();
        crc.update(frame, FRAME_BYTES, frame.length - FRAME_BYTES);
        return (int) crc.getValue();
    }

    private void record(LogRecord record) {
        switch (record) {
            case LogRecord.Header(var change, var label, var addresses) ->
                tag('H').text(label.activity().name())
                        .text(label.subject())
                        .text(addresses)
                        .text(change.orElseThrow().toString())
                        .text(label.file())
                        .list(label.destination().stream().map(Key::bytes).toList(), this::bytes);
            case LogRecord.Steps(var steps) -> tag('S').list(steps, this::step);
            case LogRecord.Directory(var delete, var spans) ->
                tag('D').bytes(delete.key().bytes())
                        .bytes(delete.prefix())
                        .number(delete.maxRevision().orElseThrow())
                        .list(spans, this::span);
            case LogRecord.Prepared(int skippedCount) -> tag('P').count(skippedCount);
            case LogRecord.Begun(var pass, var at) -> tag('B').text(pass.name()).number(at.toEpochMilli());
            case LogRecord.Open(var transactions) -> tag('O').list(transactions, this::transaction);
            case LogRecord.Marked(var spans, var state, long revision) ->
                tag('M').list(spans, this::span).text(state.name()).number(revision);
            case LogRecord.Granted(int step, long lease) -> tag('G').count(step).number(lease);
        }
    }

    private void step(Step step) {
        bytes(step.source().bytes()).list(step.edits(), this::edit);
    }

    private void edit(Step.Edit edit) {
        Write write = edit.write();
        bytes(write.key().bytes())
                .list(
                        edit.before().map(List::of).orElse(List.of()),
                        old -> bytes(old.value().orElseThrow())
                                .number(old.modRevision())
                                .number(old.lease()));
        switch (write) {
            case Write.Put _ -> tag('p').bytes(write.value()).ttl(write.ttl());
            case Write.SetTtl refresh -> tag('t').number(refresh.ttl().seconds());
            case Write.Delete _ -> tag('d');
            case Write.DeletePrefix _, Write.Extension _ ->
                throw new IllegalArgumentException("not a write of one key");
        }
    }

    private void ttl(Ttl ttl) {
        switch (ttl) {
            case Ttl.NoExpiry _ -> tag('n');
            case Ttl.Unchanged _ -> tag('u');
            case Ttl.OnLease(long lease) -> tag('l').number(lease);
            case Ttl.Seconds(long seconds) -> tag('s').number(seconds);
            case Ttl.Shared(long lease, Ttl time) -> tag('h').number(lease).ttl(time);
        }
    }

    private void transaction(Transaction sent) {
        text(sent.pass().name()).number(sent.sinceRevision()).list(sent.units(), this::count);
        for (Map<Key, Long> numbers : List.of(sent.guards(), sent.leases())) {
            list(numbers.entrySet(), entry -> bytes(entry.getKey().bytes()).number(entry.getValue()));
        }
        tag(sent.isChecked() ? 'y' : 'n');
    }

    private void span(Span span) {
        count(span.from()).count(span.to());
    }

    private <T> LogFormat list(Collection<T> items, Consumer<T> write) {
        count(items.size());
        items.forEach(write);
        return this;
    }

    private LogFormat text(String text) {
        return bytes(Bytes.of(text));
    }

    private LogFormat bytes(Bytes bytes) {
        count(bytes.size()).room(bytes.size()).put(bytes.toArray());
        return this;
    }

    private LogFormat tag(char letter) {
        room(1).put((byte) letter);
        return this;
    }

    private LogFormat count(int count) {
        room(Integer.BYTES).putInt(count);
        return this;
    }

    private LogFormat number(long number) {
        room(Long.BYTES).putLong(number);
        return this;
    }

    private ByteBuffer room(int bytes) {
        if (out.remaining() < bytes) {
            out = ByteBuffer.allocate(2 * out.position() + bytes).put(out.flip());
        }
        return out;
    }
}
