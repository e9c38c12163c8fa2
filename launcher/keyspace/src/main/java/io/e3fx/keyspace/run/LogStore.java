package io.e3fx.keyspace.run;

import java.util.List;

/** Where one tab keeps the logs of its runs. */
@FunctionalInterface
public interface LogStore {
    LogFile create();

    /** Takes the cluster's unfinished runs that no other tab has, oldest first. Blocks. */
    default List<LogFile> claimUnfinished() {
        return List.of();
    }

    /** How the tab reaches its cluster. */
    default String addresses() {
        return "";
    }
}
