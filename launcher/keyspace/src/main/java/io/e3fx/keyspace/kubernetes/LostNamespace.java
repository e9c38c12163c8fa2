package io.e3fx.keyspace.kubernetes;

import io.e3fx.client.Key;
import io.e3fx.keyspace.task.Messages;

/** A namespace that is terminating or missing at the revision of an export. */
public record LostNamespace(String name, Key key, boolean isTerminating, Before before) {

    /** What the source's history shows of the time before the delete. */
    public sealed interface Before {
        /** The last revision at which the namespace was active. The source still has it. */
        record Retained(long revision) implements Before {}

        /** The revision before the oldest retained version. The namespace may have been terminating even then. */
        record Compacted(long revision) implements Before {}

        /** No version was found, so the namespace may never have existed. */
        record Unknown() implements Before {}
    }

    public String describe(Messages texts) {
        if (isTerminating) {
            return texts.get("objects.lost.terminating", name);
        }
        return before instanceof Before.Unknown
                ? texts.get("objects.lost.missing", name, key.bytes().toString())
                : texts.get("objects.lost.deleted", name);
    }
}
