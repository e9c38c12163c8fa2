package io.e3fx.app.session.changes;

import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.files.Digests;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Identifies the log of a connection. Immutable.
 *
 * @param name that of its file, without the extension
 * @param formerNames the files in which release 1.9.0 has stored this log; {@code equals} ignores them
 */
public record ChangeLogId(String name, List<String> formerNames) {

    static final String UNSAVED = "address-";

    private static final int DIGEST_BYTES = 12;

    ChangeLogId(String name) {
        this(name, List.of());
    }

    public String fileName() {
        return name + ChangeLogFile.EXTENSION;
    }

    public static ChangeLogId ofSaved(String name) {
        return of("connection-", name);
    }

    /** Returns the ID for a local cluster, or else for a connection that is not saved. */
    public static ChangeLogId of(ConnectionSettings access) {
        return access.localId().map(ChangeLogId::ofLocal).orElseGet(() -> ofUnsaved(access));
    }

    /**
     * One address may lead to several clusters in turn, and separate clusters may have one ID. {@code localhost} and
     * {@code 127.0.0.1} count as one address.
     */
    private static ChangeLogId ofUnsaved(ConnectionSettings access) {
        return new ChangeLogId(
                name(access, address -> address.spelledAs("127.0.0.1")),
                List.of(name(access, address -> address), name(access, address -> address.spelledAs("localhost"))));
    }

    private static String name(ConnectionSettings access, UnaryOperator<Address> spelling) {
        List<Address> addresses =
                access.storageKeys().stream().map(spelling).sorted().toList();
        return of(UNSAVED, access.expectedId().orElse("") + " " + Address.join(addresses))
                .name();
    }

    public static ChangeLogId ofLocal(String localId) {
        return of("local-", localId);
    }

    /** A name may be no valid file name, or differ from another only in case. */
    private static ChangeLogId of(String prefix, String name) {
        byte[] digest = Digests.sha256().digest(name.getBytes(StandardCharsets.UTF_8));
        return new ChangeLogId(prefix + HexFormat.of().formatHex(digest, 0, DIGEST_BYTES));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ChangeLogId id && name.equals(id.name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }
}
