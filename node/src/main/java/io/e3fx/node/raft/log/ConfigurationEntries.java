package io.e3fx.node.raft.log;

import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.TermIndexProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;

/**
 * Brings appends into a form in which Ratis 3.3.0 goes by the last configuration in the log, as Raft demands (dissertation,
 * section 4.1). Before Ratis compares any entry, it forgets the configurations from the first entry of a request on, also
 * when the log has all of these entries. When entries replace others, it forgets the new configurations, too.
 */
final class ConfigurationEntries {

    private ConfigurationEntries() {}

    /**
     * Whether a request needs this form.
     *
     * @param request with an entry at least
     * @param configurationIndex the Raft index of the follower's configuration
     */
    static boolean concerns(AppendEntriesRequestProto request, long configurationIndex) {
        return configurationIndex >= request.getEntries(0).getIndex()
                || request.getEntriesList().stream().anyMatch(LogEntryProto::hasConfigurationEntry);
    }

    /**
     * The request without the entries that the log has. The rest is empty, or begins with an entry that is new or replaces
     * another one.
     */
    static AppendEntriesRequestProto withoutKnown(AppendEntriesRequestProto request, RaftLog log) {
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

    /** Whether any entry replaces another one, so that the log is truncated. */
    static boolean truncates(AppendEntriesRequestProto request, RaftLog log) {
        AppendEntriesRequestProto rest = withoutKnown(request, log);
        return rest.getEntriesCount() > 0 && replaces(rest, log);
    }

    /** Whether the first entry replaces another one. */
    static boolean replaces(AppendEntriesRequestProto request, RaftLog log) {
        LogEntryProto first = request.getEntries(0);
        return log.getTermIndex(first.getIndex()) != null && !has(log, first);
    }

    /**
     * The request with its first entry alone. It does not commit the entry, because Ratis would then refuse it when it comes
     * again with the others.
     */
    static AppendEntriesRequestProto firstOf(AppendEntriesRequestProto request) {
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
