package io.e3fx.app.ui.diff;

import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.Retries;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The summaries of the changes in a list. They are computed in the background, one at a time and only for rows that
 * stay visible. Confined to the FX thread.
 *
 * @param <R> a row
 */
public final class ChangeSummaries<R> implements AutoCloseable {

    /** The delay for rows that need a request. Those that scroll by in less time cost nothing. */
    public static final Duration READ_DELAY = Duration.ofMillis(300);

    /** More than any screen has rows. */
    private static final int MAX_CACHED = 500;

    /** The values before and after a change. The key's extension may tell their format. */
    public record Values(Key key, Bytes before, Bytes after) {
        /** Empty unless both values are present. */
        public static Optional<Values> of(Key key, Optional<Bytes> before, Optional<Bytes> after) {
            return before.flatMap(old -> after.map(now -> new Values(key, old, now)));
        }

        /** Opens what Kubernetes has encrypted. Values that differ only in their ciphertext stay as they are stored. */
        public Values decrypted(EncryptionKeys encryption) {
            Values opened = new Values(key, encryption.reveal(key, before), encryption.reveal(key, after));
            return opened.before.equals(opened.after) ? this : opened;
        }
    }

    /**
     * The list whose rows are summarized.
     *
     * @param visibleRows returns the rows on screen that can have a summary
     * @param id identifies a row's change, without holding its values
     * @param values returns a call that gets a row's values in the background; its result is empty if one is unknown
     */
    public record Source<R>(
            Supplier<List<R>> visibleRows,
            Function<R, Object> id,
            Function<R, Retries.Call<Optional<Values>>> values,
            Runnable redraw) {}

    private final Source<R> source;
    private final Duration delay;
    private final Texts texts;
    private final Latest work;
    private final SequencedMap<Object, String> known = new LinkedHashMap<>(16, 0.75f, true);
    private boolean isBusy;

    public ChangeSummaries(Source<R> source, Duration delay, Background background, Texts texts) {
        this.source = source;
        this.delay = delay;
        this.texts = texts;
        work = new Latest(background);
    }

    /** Returns the row's summary if it has one. If that is not known yet, the list is redrawn once it is. */
    public Optional<String> of(R row) {
        String summary = known.get(source.id.apply(row));
        if (summary == null && !isBusy) {
            isBusy = true;
            // The list is being laid out, so its visible rows are known only afterwards.
            work.run(() -> true, _ -> await());
        }
        return Optional.ofNullable(summary).filter(text -> !text.isEmpty());
    }

    private void await() {
        List<R> seen = missing();
        isBusy = !seen.isEmpty();
        if (isBusy) {
            work.run(delay, () -> seen.stream().map(source.id).collect(Collectors.toSet()), this::computeNext);
        }
    }

    private void computeNext(Set<Object> awaited) {
        Optional<R> next = missing().stream()
                .filter(row -> awaited.contains(source.id.apply(row)))
                .findFirst();
        if (next.isEmpty()) {
            await();
            return;
        }
        Retries.Call<Optional<Values>> values = source.values.apply(next.get());
        Consumer<String> done = summary -> {
            known.put(source.id.apply(next.get()), summary);
            if (known.size() > MAX_CACHED) {
                known.pollFirstEntry();
            }
            source.redraw.run();
            computeNext(awaited);
        };
        // After a failure the row shows its value, and selecting it reports the cause.
        work.request(
                () -> values.call().map(both -> ChangeText.between(both, texts)).orElse(""),
                done,
                _ -> done.accept(""));
    }

    private List<R> missing() {
        return source.visibleRows.get().stream()
                .filter(row -> !known.containsKey(source.id.apply(row)))
                .toList();
    }

    @Override
    public void close() {
        work.cancel();
    }
}
