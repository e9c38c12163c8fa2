package io.e3fx.app.keys.search;

import io.e3fx.app.format.EncodedText;
import io.e3fx.app.format.Excerpts;
import io.e3fx.app.format.KeyFormat;
import io.e3fx.app.format.ValueWarning;
import io.e3fx.app.keys.operations.Preview;
import io.e3fx.app.ui.Controls;
import io.e3fx.app.ui.text.TimedPattern;
import io.e3fx.app.ui.value.Replacement;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.destination.PlanItemCodec;
import io.e3fx.keyspace.disk.DiskLists;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.plan.Differences;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.task.ReadProgress;
import io.e3fx.keyspace.task.TaskFailure.Blocked;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Plans a replacement in the current values of some keys. Used once, in the background. */
final class ReplacedValues {
    /**
     * A key whose value is searched.
     *
     * @param obstacle why it must stay as it is
     */
    record Value(Key key, Charset charset, Optional<String> obstacle) {}

    private final Replacement replacement;
    private final Controls ui;
    private final Map<Integer, String> notes = new HashMap<>();
    private final BitSet doubtful = new BitSet();
    private int otherCaseCount;

    ReplacedValues(Replacement replacement, Controls ui) {
        this.replacement = replacement;
        this.ui = ui;
    }

    /** Reads the keys, a few at a time, and never writes. Each gets a row. Blocks. */
    Preview read(KeyAccess keys, List<Value> values, Instant now, Consumer<ReadProgress> progress)
            throws EtcdException, InterruptedException {
        return DiskLists.fill(files -> {
            List<PlanItem<KeyEntry>> puts = files.create(new PlanItemCodec());
            for (int from = 0; from < values.size(); from += HitValues.MAX_KEYS_PER_REQUEST) {
                List<Value> batch =
                        values.subList(from, Math.min(values.size(), from + HitValues.MAX_KEYS_PER_REQUEST));
                Map<Key, KeyEntry> entries = new HashMap<>();
                HitValues.entries(keys, batch.stream().map(Value::key).toList())
                        .forEach(entry -> entries.put(entry.key(), entry));
                for (Value value : batch) {
                    puts.add(put(puts.size(), value, Optional.ofNullable(entries.get(value.key()))));
                }
                progress.accept(new ReadProgress(ReadProgress.Stage.LOADING, puts.size(), values.size()));
            }
            Plan plan = Plan.replacing(puts, keys.revisions().isPresent(), now, files);
            return new Preview(new Differences(plan, Losses.NONE), "", notes, doubtful);
        });
    }

    /** The number of matches that differ from the query in their case, once the keys have been read. */
    int otherCaseCount() {
        return otherCaseCount;
    }

    private PlanItem<KeyEntry> put(int row, Value value, Optional<KeyEntry> current) {
        if (value.obstacle().isPresent() || current.isEmpty()) {
            return omit(row, value, value.obstacle().orElse(ui.text("missing")));
        }
        KeyEntry entry = current.get();
        Bytes before = entry.value().orElse(Bytes.EMPTY);
        int inOtherCase = replacement.countInOtherCase(before, value.charset());
        otherCaseCount += inOtherCase;
        boolean keepsOtherCase = inOtherCase > 0 && replacement.caseRule() == TimedPattern.Case.EXACT;
        return switch (replacement.in(before, value.charset())) {
            case Replacement.Result.Invalid(String message) -> omit(row, value, ui.text("invalid", message));
            case Replacement.Result.Unchanged(var reason)
            when reason == Replacement.Reason.NO_MATCH && keepsOtherCase -> omit(row, value, ui.text("onlyOtherCase"));
            case Replacement.Result.Unchanged(var reason) -> omit(row, value, ui.text("reason." + reason));
            case Replacement.Result.Replaced replaced -> {
                List<String> doubts = doubts(value, before, replaced);
                doubtful.set(row, !doubts.isEmpty());
                doubts.add(ui.text("replacements", replaced.count()));
                if (keepsOtherCase) {
                    doubts.add(ui.text("keptOtherCase", inOtherCase));
                }
                notes.put(row, String.join(ui.texts().get("differences.counts.between"), doubts));
                yield PlanItem.inPlace(entry.withValue(replaced.value())).takenBy(entry);
            }
        };
    }

    private PlanItem<KeyEntry> omit(int row, Value value, String reason) {
        notes.put(row, reason);
        KeyEntry name = new KeyEntry(value.key(), Optional.empty(), Optional.empty(), Optional.empty(), 0, 0);
        return PlanItem.inPlace(name).blocked(Blocked.Reason.OMITTED);
    }

    /** Returns why the new value may not be what the user means. */
    List<String> doubts(Value value, Bytes before, Replacement.Result.Replaced replaced) {
        Charset charset = value.charset();
        List<String> doubts = new ArrayList<>();
        int inWords = replaced.count() - replacement.countWholeWords(before, charset);
        if (inWords > 0) {
            doubts.add(ui.text("inWords", inWords));
        }
        if (replaced.skippedCount() > 0) {
            doubts.add(ui.text("partial", replaced.skippedCount()));
        }
        replacement.doubts(before, charset, replaced).forEach(doubt -> doubts.add(describe(doubt)));
        Bytes old = EncodedText.toUtf8(before, charset);
        KeyFormat format = new KeyFormat(
                Optional.empty(), KeyFormat.textOf(old), value.key().toString());
        ValueWarning.of(format, Format.PLAIN, old, EncodedText.toUtf8(replaced.value(), charset))
                .map(this::describe)
                .filter(warning -> !doubts.contains(warning))
                .ifPresent(doubts::add);
        return doubts;
    }

    private String describe(ValueWarning warning) {
        return switch (warning) {
            case ValueWarning.LostBytes _ -> ui.text("lostBytes");
            case ValueWarning.BrokenMessage _ -> ui.text("protobuf");
            case ValueWarning.Broken broken -> ui.text("broken", ui.texts().get(broken.title()));
            case ValueWarning.Repeated(String path) -> ui.text("repeated", path);
            case ValueWarning.UnpairedBrace _ -> ui.text("brace");
        };
    }

    private String describe(Replacement.Doubt doubt) {
        return switch (doubt) {
            case Replacement.Doubt.Characters(List<String> characters) ->
                ui.text("characters", characters.stream().map(this::name).collect(Collectors.joining(" ")));
            case Replacement.Doubt.Broken(var format) ->
                ui.text("broken", ui.texts().get("format." + format));
            case Replacement.Doubt.Misread(var format) ->
                ui.text("misread", ui.texts().get("format." + format));
            case Replacement.Doubt.Unchecked _ -> ui.text("unchecked");
        };
    }

    private String name(String character) {
        int codePoint = character.codePointAt(0);
        return Excerpts.isInvisible(codePoint) ? "U+%04X".formatted(codePoint) : ui.text("character", character);
    }
}
