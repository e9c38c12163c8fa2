package io.e3fx.keyspace.run;

import java.util.List;
import java.util.function.Predicate;

/** Where one tab keeps the logs of its runs. */
@FunctionalInterface
public interface LogStore {
    LogFile create();

    /**
     * Takes the cluster's unfinished runs that no other tab has, oldest first. Blocks.
     *
     * @param isForOtherTab tests the {@link #addresses} at which a run started
     */
    default List<LogFile> claimUnfinished(Predicate<String> isForOtherTab) {
        return List.of();
    }

    /** How the tab reaches its cluster. */
    default String addresses() {
        return "";
    }
}
