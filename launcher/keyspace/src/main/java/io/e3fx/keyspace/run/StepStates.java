package io.e3fx.keyspace.run;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/** The state of each step of a log, in 9 bytes per step, or 17 if leases were granted. Not thread-safe. */
final class StepStates {
    private static final List<StepState> STATES = List.of(StepState.values());
    private static final List<Step.Kind> KINDS = List.of(Step.Kind.values());

    /** The kind and the state of each step, as an index of {@link #counts}. */
    private byte[] codes = new byte[1];

    private final int[] counts = new int[KINDS.size() * STATES.size()];
    private long[] revisions = new long[0];
    private long[] leases = new long[0];
    private int size;

    void add(Step.Kind kind) {
        if (size == codes.length) {
            codes = Arrays.copyOf(codes, 2 * size);
        }
        codes[size] = (byte) (KINDS.indexOf(kind) * STATES.size() + STATES.indexOf(StepState.PENDING));
        counts[codes[size++]]++;
    }

    int size() {
        return size;
    }

    StepState state(int step) {
        return STATES.get(codes[step] % STATES.size());
    }

    void set(int step, StepState state, long revision) {
        counts[codes[step]]--;
        codes[step] = (byte) (codes[step] / STATES.size() * STATES.size() + STATES.indexOf(state));
        counts[codes[step]]++;
        if (state == StepState.DONE || state == StepState.UNDONE) {
            revisions = revisions.length == 0 ? new long[size] : revisions;
            revisions[step] = revision;
        }
    }

    long revision(int step) {
        return revisions.length == 0 ? 0 : revisions[step];
    }

    void grant(int step, long lease) {
        leases = leases.length == 0 ? new long[size] : leases;
        leases[step] = lease;
    }

    long lease(int step) {
        return leases.length == 0 ? 0 : leases[step];
    }

    List<RunSummary.Count> counts() {
        return IntStream.range(0, counts.length)
                .filter(code -> counts[code] > 0)
                .mapToObj(code -> new RunSummary.Count(
                        KINDS.get(code / STATES.size()), STATES.get(code % STATES.size()), counts[code]))
                .toList();
    }
}
