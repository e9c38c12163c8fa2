package io.e3fx.app.session.changes;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.files.Digests;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Collectors;

/** Identifies the log of a connection. Immutable. */
public record ChangeLogId(String fileName) {

    static final String UNSAVED = "address-";

    private static final int DIGEST_BYTES = 12;

    public static ChangeLogId ofSaved(String name) {
        return of("connection-", name);
    }

    /** Returns the ID for a local cluster, or else for a connection that is not saved. */
    public static ChangeLogId of(ConnectionSettings access) {
        return access.localId().map(ChangeLogId::ofLocal).orElseGet(() -> ofUnsaved(access));
    }

    /** One address may lead to several clusters in turn, and separate clusters may have one ID. */
    private static ChangeLogId ofUnsaved(ConnectionSettings access) {
        String addresses =
                access.storageKeys().stream().map(String::valueOf).sorted().collect(Collectors.joining(","));
        return of(UNSAVED, access.expectedId().orElse("") + " " + addresses);
    }

    public static ChangeLogId ofLocal(String localId) {
        return of("local-", localId);
    }

    /** A name may be no valid file name, or differ from another only in case. */
    private static ChangeLogId of(String prefix, String name) {
        byte[] digest = Digests.sha256().digest(name.getBytes(StandardCharsets.UTF_8));
        return new ChangeLogId(prefix + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES) + ".tsv");
    }
}
