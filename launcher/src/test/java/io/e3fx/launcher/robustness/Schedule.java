package io.e3fx.launcher.robustness;

import io.e3fx.launcher.cluster.process.FaultyCluster.Fault;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/**
 * What happens to the cluster in one run. A member is <em>absent</em> if it has a fault or has not started yet.
 *
 * <p>Each round begins with the smallest majority, so that the absent members miss its {@link Event}. Then the
 * majority is lost, and the members that left first return to form another one.
 *
 * @param size the number of members
 * @param lateCount how many initial members are absent when the cluster is bootstrapped
 */
record Schedule(int size, int lateCount, List<Step> steps) {

    sealed interface Step {}

    /** Injects a fault into the connected member at this distance from the leader; 0 is the leader. */
    record Inject(Fault fault, int distance) implements Step {}

    /** Heals the members that have been absent the longest. */
    record Heal(int count) implements Step {}

    /** Compacts, so that the revisions that the watchers of absent members still need are gone. */
    record Compact() implements Step {}

    enum Event implements Step {
        /** Writes until the absent members need a snapshot to catch up. */
        OUTGROW_LOG,
        KILL_ALL,
        /** Deletes the data of an absent member, removes it and adds it again. */
        WIPE,
        REPLACE_LEADER,
        REPLACE_FOLLOWER;

        boolean addsMember() {
            return this == WIPE || this == REPLACE_LEADER || this == REPLACE_FOLLOWER;
        }
    }

    /** Generates rounds in which no event repeats before all have occurred. The first round always compacts. */
    static Schedule generate(SplittableRandom random, int rounds) {
        int size = random.nextInt(4) == 0 ? 5 : 3;
        int lateCount = random.nextInt(3) == 0 ? size / 2 : 0;
        Generator generator = new Generator(random, size, lateCount);
        List<Event> events = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            if (events.isEmpty()) {
                Collections.addAll(events, Event.values());
                Collections.shuffle(events, random);
            }
            generator.loseMinority();
            if (round == 0 || random.nextInt(4) == 0) {
                generator.steps.add(new Compact());
            }
            Event event = events.removeLast();
            generator.add(event);
            // docs/members.md lists two members whose vote may not count: one that has never received data, and one
            // that
            // was down when the candidate was added. Let them catch up before a majority depends on them.
            boolean hasLateMembers = round == 0 && lateCount > 0;
            if (hasLateMembers || event.addsMember()) {
                generator.healAll();
            }
            generator.changeMajority();
        }
        generator.healAll();
        return new Schedule(size, lateCount, List.copyOf(generator.steps));
    }

    private static final class Generator {
        private final SplittableRandom random;
        private final int size;
        private final List<Step> steps = new ArrayList<>();
        private int absentCount;

        Generator(SplittableRandom random, int size, int lateCount) {
            this.random = random;
            this.size = size;
            this.absentCount = lateCount;
        }

        void loseMinority() {
            injectUntilAbsent(size / 2);
        }

        void add(Event event) {
            steps.add(event);
            if (event == Event.KILL_ALL) {
                absentCount = size;
            } else if (event == Event.WIPE) {
                absentCount--;
            }
        }

        void changeMajority() {
            injectUntilAbsent(size / 2 + 1);
            healUntilAbsent(size / 2);
            if (random.nextInt(3) == 0) {
                healAll();
            }
        }

        void healAll() {
            healUntilAbsent(0);
        }

        private void injectUntilAbsent(int count) {
            while (absentCount < count) {
                Fault fault = Fault.values()[random.nextInt(Fault.values().length)];
                steps.add(new Inject(fault, random.nextBoolean() ? 0 : random.nextInt(1, size - absentCount)));
                absentCount++;
            }
        }

        private void healUntilAbsent(int count) {
            if (absentCount > count) {
                steps.add(new Heal(absentCount - count));
                absentCount = count;
            }
        }
    }
}
