package io.e3fx.app.cluster.model;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * One step of a run. Its numbers select a member, a name or a time. A step that is impossible does nothing, so any
 * subsequence of a run is a run too.
 */
record Step(Kind kind, int first, int second) {

    enum Kind {
        KILL,
        PAUSE,
        ISOLATE,
        HEAL,
        LEAD,
        ADD_LEARNER,
        PROMOTE,
        REMOVE,
        GRANT_LEASE,
        REVOKE_LEASE,
        ATTACH_KEY,
        DETACH_KEY,
        ADD_USER,
        DELETE_USER,
        ADD_ROLE,
        DELETE_ROLE,
        GRANT_ROLE,
        REVOKE_ROLE,
        GRANT_PERMISSION,
        REVOKE_PERMISSION,
        TOGGLE_AUTH,
        FILTER,
        LEAVE_PAGES,
        HIDE_TAB,
        DELAY_RESPONSES,
        WAIT,
        CHECK
    }

    /** Repeats the kinds that others depend on. */
    private static final List<Kind> WEIGHTED = Stream.concat(
                    Stream.of(Kind.values()).filter(kind -> kind != Kind.CHECK),
                    Stream.of(
                            Kind.HEAL,
                            Kind.HEAL,
                            Kind.GRANT_LEASE,
                            Kind.GRANT_LEASE,
                            Kind.ATTACH_KEY,
                            Kind.ATTACH_KEY,
                            Kind.ATTACH_KEY,
                            Kind.ADD_USER,
                            Kind.ADD_ROLE,
                            Kind.FILTER,
                            Kind.WAIT,
                            Kind.WAIT))
            .toList();

    /** Returns rounds of random steps, each of which ends with a check. */
    static List<Step> random(long seed, int rounds, int stepsPerRound) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Step> steps = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
            for (int i = 0; i <= stepsPerRound; i++) {
                Kind kind = i == stepsPerRound ? Kind.CHECK : WEIGHTED.get(random.nextInt(WEIGHTED.size()));
                steps.add(new Step(kind, random.nextInt(60), random.nextInt(60)));
            }
        }
        return steps;
    }

    long lease() {
        return 0x71 + first % 2;
    }

    long ttlSeconds() {
        return 3600 + second;
    }

    String key() {
        return List.of("/x", "/y", "/xy").get(second % 3);
    }

    String user() {
        return "u" + second % 2;
    }

    String role() {
        return "r" + first % 2;
    }

    String access() {
        return List.of("READ", "WRITE", "READWRITE").get(first % 3);
    }

    @Override
    public String toString() {
        return "new Step(" + kind + ", " + first + ", " + second + ")";
    }
}
