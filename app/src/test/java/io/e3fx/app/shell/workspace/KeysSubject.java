package io.e3fx.app.shell.workspace;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.ui.Background;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/** The cluster of a {@link KeysModel} run, its link to the tab, and the tab's event loop. Used by one thread. */
interface KeysSubject extends AutoCloseable {
    ConnectionSettings access();

    Background background();

    /** Runs the tab's event loop for this long. */
    void pass(Duration time);

    /** Commits one v3 transaction. */
    void commit(Map<String, String> puts, boolean isLeased, List<String> deletes);

    /** Deletes the v3 keys from {@code first} up to, but not including, {@code end}. */
    void deleteRange(String first, String end);

    /** Ends the lease that the leased v3 keys share. */
    void expireLease();

    /** The v3 keys and their versions. */
    SortedMap<String, StoredKeys.Version> keys();

    long revision();

    void compact();

    /** Sends a v2 request past the link, and returns the body of its response. */
    String http(String method, String target, String form);

    /** Advances the v2 index by a write that no listing shows. */
    void putHiddenV2Key();

    /** Makes a response late, until {@link #release}. The number says how many may pass before it. */
    void holdResponse(int number);

    /** Makes the responses to all reads late, until {@link #release}. */
    void holdReads();

    /** Makes the response to the next write late, until {@link #release}. */
    void holdWrite();

    /** Breaks the connection of the next write, before or after the member applies it. */
    void loseWrite(boolean isApplied);

    void release();

    /** Breaks the tab's connections. It may reconnect once time passes. */
    void dropConnections();

    /** Kills a member or makes it lag, unless the cluster would lose its quorum. */
    void disturbMember(int number);

    /** Makes the reads go to a member that lags, while the watch stays current, until {@link #heal}. */
    void readFromLaggingMember();

    void heal();

    @Override
    void close();
}
