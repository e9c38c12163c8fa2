package io.e3fx.keyspace.task;

import java.util.Optional;

/** A cancellable operation on many keys that reports its progress. */
@FunctionalInterface
public interface Job {

    /** Receives progress and signals cancellation. Thread-safe. */
    interface Monitor {
        /** Whether the user has cancelled the job. Checked before each step; steps in flight still complete. */
        boolean isCancelled();

        /** Reports the number of completed steps. The total may grow. */
        void progress(int doneCount, int totalCount);

        /** Reports how many keys have been logged, which precedes the first write. */
        default void logged(int keyCount) {}

        /** Returns a new guard for the job's v3 writes; empty if they may exceed the quota. */
        default Optional<QuotaGuard> newQuotaGuard() {
            return Optional.empty();
        }
    }

    /** Runs the job and blocks until it has finished. */
    TaskReport run(Monitor monitor);

    /** Returns this job without a quota guard, for a user who has accepted the risk of NOSPACE. */
    default Job ignoringQuota() {
        return monitor -> run(new Monitor() {
            @Override
            public boolean isCancelled() {
                return monitor.isCancelled();
            }

            @Override
            public void progress(int doneCount, int totalCount) {
                monitor.progress(doneCount, totalCount);
            }

            @Override
            public void logged(int keyCount) {
                monitor.logged(keyCount);
            }
        });
    }
}
