package io.e3fx.app.shell.workspace;

import io.e3fx.app.session.connection.AddressMap;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The kinds of cluster and connection on which {@link KeysModel} runs. */
enum KeysSetup {
    V3,
    V3_THREE_MEMBERS,
    V3_START_DIRECTORY,
    V3_COLONS,
    V3_MARKERS,
    V3_TWO_RANGES,
    /** Other clients also create more keys than a search lists. */
    V3_CROWDED,
    V2,
    V2_THREE_MEMBERS,
    V2_START_DIRECTORY;

    static final String MARKER = "etcdv3_dir_$2H#%gRe3*t";

    boolean isV2() {
        return name().startsWith("V2");
    }

    int members() {
        return name().endsWith("THREE_MEMBERS") ? 3 : 1;
    }

    String separator() {
        return this == V3_COLONS ? ":" : "/";
    }

    /** The start directory; empty for the root. */
    String top() {
        return name().endsWith("START_DIRECTORY") ? "/a" : "";
    }

    /** The prefixes that the user may read; none for a cluster without authentication. */
    List<String> readablePrefixes() {
        return this == V3_TWO_RANGES ? List.of("/a/", "/b/a") : List.of();
    }

    boolean mayRead(String key) {
        return readablePrefixes().isEmpty() || readablePrefixes().stream().anyMatch(key::startsWith);
    }

    ConnectionSettings access(List<Endpoint> endpoints, Optional<Credentials> user) {
        return new ConnectionSettings(
                endpoints,
                user,
                Optional.empty(),
                AddressMap.NONE,
                path(top()),
                isV2() ? ApiVersion.V2 : ApiVersion.V3,
                Set.of(),
                separator().charAt(0));
    }

    TreePath path(String key) {
        return TreePath.of(Bytes.of(key), separator().charAt(0));
    }

    /** Moves a key into the start directory, if it is not there. The watch covers nothing else. */
    TreePath inTop(String key) {
        return path((key + separator()).startsWith(top() + separator()) ? key : top() + key);
    }
}
