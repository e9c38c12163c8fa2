package io.e3fx.snapshot;

import com.google.protobuf.ByteString;
import io.e3fx.json.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/**
 * A member of an etcd cluster, as its database and its WAL record it.
 *
 * @param name empty if it is unknown
 */
public record EtcdMember(long id, String name, List<String> peerUrls, boolean isLearner) {
    private static final int REMOVE = 1;
    private static final int UPDATE = 2;
    private static final int ADD_LEARNER = 3;

    public EtcdMember {
        peerUrls = List.copyOf(peerUrls);
    }

    static EtcdMember parse(long id, ByteString json) throws IOException {
        JsonObject member = JsonObject.parse(json.toStringUtf8());
        return new EtcdMember(
                id, member.get("name", String.class).orElse(""), member.texts("peerURLs"), member.isTrue("isLearner"));
    }

    /** Returns the ID of the member that a membership change concerns. */
    public static long idOf(WalRun.Entry change) throws IOException {
        return Fields.parse(change.data()).number(3);
    }

    /**
     * Applies a membership change of the WAL to the members, by ID. A change that etcd rejected counts too.
     *
     * @param isCommitted if not, a removal is ignored, so that there are never fewer members than in truth
     */
    public static void apply(WalRun.Entry change, boolean isCommitted, Map<Long, EtcdMember> members)
            throws IOException {
        Fields fields = Fields.parse(change.data());
        long type = fields.number(2);
        long id = idOf(change);
        if (type == REMOVE) {
            members.computeIfPresent(id, (_, member) -> isCommitted ? null : member);
            return;
        }
        EtcdMember given = parse(id, fields.bytes(4));
        EtcdMember known = members.getOrDefault(id, given);
        if (type != UPDATE || members.containsKey(id)) {
            members.put(
                    id,
                    new EtcdMember(
                            id,
                            known.name(),
                            given.peerUrls().isEmpty() ? known.peerUrls() : given.peerUrls(),
                            type == UPDATE ? known.isLearner() : type == ADD_LEARNER));
        }
    }
}
