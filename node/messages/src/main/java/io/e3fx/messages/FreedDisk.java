package io.e3fx.messages;

import com.google.protobuf.UnknownFieldSet;
import java.util.Optional;

/**
 * Says in a defragmentation's response whether it has freed disk space, because the database size in the status of an
 * e3fx member does not follow its files. The field is not in etcd's schema, so other clients and JSON omit it.
 */
public final class FreedDisk {
    /** Far above etcd's own field numbers. */
    private static final int FIELD = 3_000;

    private FreedDisk() {}

    public static DefragmentResponse response(boolean hasFreed) {
        UnknownFieldSet.Field field =
                UnknownFieldSet.Field.newBuilder().addVarint(hasFreed ? 1 : 0).build();
        return DefragmentResponse.newBuilder()
                .setUnknownFields(
                        UnknownFieldSet.newBuilder().addField(FIELD, field).build())
                .build();
    }

    /** Returns whether space was freed; empty if the response does not say, as with etcd. */
    public static Optional<Boolean> of(DefragmentResponse response) {
        return response.getUnknownFields().getField(FIELD).getVarintList().stream()
                .findFirst()
                .map(value -> value != 0);
    }
}
