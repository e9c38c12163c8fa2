package io.e3fx.node.raft.log;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Rewrites append requests to work around two bugs in Ratis 3.3.1. Raft requires a member to use the last cluster
 * configuration in its log (dissertation, section 4.1), but Ratis can forget that configuration.
 *
 * <p>First, Ratis discards all configurations from a request's first index onward, even if the request only repeats
 * entries that the log already has. Second, when a request replaces conflicting entries, Ratis also discards the
 * configurations in that request.
 */
final class ConfigurationEntries {

    private ConfigurationEntries() {}

    /**
     * Whether a request must be rewritten.
     *
     * @param request must contain at least one entry
     * @param configurationIndex the Raft index of the follower's configuration
     */
    static boolean needsRewrite(AppendEntriesRequestProto request, long configurationIndex) {
        return configurationIndex >= request.getEntries(0).getIndex()
                || request.getEntriesList().stream().anyMatch(LogEntryProto::hasConfigurationEntry);
    }

    /**
     * Returns the request without the entries that are already in the log. The first remaining entry, if any, is new or
     * replaces a conflicting entry.
     */
    static AppendEntriesRequestProto withoutExistingEntries(AppendEntriesRequestProto request, RaftLog log) {
        int known = 0;
        while (known < request.getEntriesCount() && has(log, request.getEntries(known))) {
            known++;
        }
        if (known == 0) {
            return request;
        }
        LogEntryProto last = request.getEntries(known - 1);
        return request.toBuilder()
                .clearEntries()
                .addAllEntries(request.getEntriesList().subList(known, request.getEntriesCount()))
                .setPreviousLog(
                        TermIndexProto.newBuilder().setTerm(last.getTerm()).setIndex(last.getIndex()))
                .build();
    }

    /** Whether an entry in the request conflicts with an entry in the log, so that the log must be truncated. */
    static boolean truncates(AppendEntriesRequestProto request, RaftLog log) {
        AppendEntriesRequestProto rest = withoutExistingEntries(request, log);
        return rest.getEntriesCount() > 0 && replaces(rest, log);
    }

    /** Whether the request's first entry replaces an entry in the log. */
    static boolean replaces(AppendEntriesRequestProto request, RaftLog log) {
        LogEntryProto first = request.getEntries(0);
        return log.getTermIndex(first.getIndex()) != null && !has(log, first);
    }

    /**
     * Returns a copy of the request that has only the first entry, with a commit index below that entry. The entry must
     * stay uncommitted because the caller resends it with the rest of the request, and Ratis rejects entries that are
     * already committed.
     */
    static AppendEntriesRequestProto withOnlyFirstEntry(AppendEntriesRequestProto request) {
        LogEntryProto first = request.getEntries(0);
        return request.toBuilder()
                .clearEntries()
                .addEntries(first)
                .setLeaderCommit(Math.min(request.getLeaderCommit(), first.getIndex() - 1))
                .build();
    }

    private static boolean has(RaftLog log, LogEntryProto entry) {
        return TermIndex.valueOf(entry).equals(log.getTermIndex(entry.getIndex()));
    }
}
