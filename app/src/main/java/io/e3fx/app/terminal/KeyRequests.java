package io.e3fx.app.terminal;

import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import io.e3fx.launcher.client.http.RawRequest;

/** The v2 requests for operations on keys, to be shown by {@link RequestText}. Stateless. */
public final class KeyRequests {

    private static final String VALUE = "value";
    private static final String PREV_EXIST = "prevExist";
    private static final String TRUE = "true";
    private static final String FALSE = "false";

    private KeyRequests() {}

    /** Reads a key. */
    public static RawRequest read(Key key) {
        return RawRequest.ofKey("GET", key.bytes().text());
    }

    /** Reads the children of a directory, in the order of their names. */
    public static RawRequest list(Key directory) {
        return read(directory).query("sorted", TRUE);
    }

    /** Reads a directory recursively. */
    public static RawRequest subtree(Key directory) {
        return list(directory).query("recursive", TRUE);
    }

    /** Waits for the next change at or below a key. */
    public static RawRequest watch(Key key) {
        return read(key).query("wait", TRUE).query("recursive", TRUE);
    }

    /**
     * Writes a key if it has not changed since it was read. An expiring key is given the TTL that remained at that
     * read, because the swap would otherwise make it permanent.
     */
    public static RawRequest save(KeyNode node, Bytes value) {
        Ttl ttl = node.sameTtl();
        return of(new Write.Swap(node.key(), value, ttl, Condition.prevIndex(node.modRevision())));
    }

    /** Changes a key. */
    public static RawRequest of(Write write) {
        return switch (write) {
            case Write.Set w -> put(w.key(), w.value(), w.ttl());
            case Write.Create w -> put(w.key(), w.value(), w.ttl()).query(PREV_EXIST, FALSE);
            case Write.Update w -> put(w.key(), w.value(), w.ttl()).query(PREV_EXIST, TRUE);
            case Write.Swap w -> conditional(put(w.key(), w.value(), w.ttl()), w.condition());
            case Write.CreateInOrder w ->
                withTtl(
                        RawRequest.ofKey("POST", w.key().bytes().text())
                                .form(VALUE, w.value().text()),
                        w.ttl());
            case Write.Refresh w -> refresh(w);
            case Write.CreateDirectory w -> directory(w.key(), w.ttl()).query(PREV_EXIST, FALSE);
            case Write.SetDirectory w -> directory(w.key(), w.ttl());
            case Write.UpdateDirectory w -> directory(w.key(), w.ttl()).query(PREV_EXIST, TRUE);
            case Write.Delete w -> delete(w.key());
            case Write.DeleteIf w -> conditional(delete(w.key()), w.condition());
            case Write.DeleteDirectory w -> delete(w.key()).query("dir", TRUE);
            case Write.DeleteTree w -> delete(w.key()).query("recursive", TRUE);
        };
    }

    private static RawRequest put(Key key, Bytes value, Ttl ttl) {
        return withTtl(RawRequest.ofKey("PUT", key.bytes().text()).form(VALUE, value.text()), ttl);
    }

    private static RawRequest directory(Key key, Ttl ttl) {
        return withTtl(RawRequest.ofKey("PUT", key.bytes().text()).form("dir", TRUE), ttl);
    }

    private static RawRequest delete(Key key) {
        return RawRequest.ofKey("DELETE", key.bytes().text());
    }

    private static RawRequest refresh(Write.Refresh refresh) {
        RawRequest request = withTtl(
                RawRequest.ofKey("PUT", refresh.key().bytes().text())
                        .query(PREV_EXIST, TRUE)
                        .form("refresh", TRUE),
                refresh.ttl());
        return refresh.condition().isPresent()
                ? conditional(request, refresh.condition().get())
                : request;
    }

    private static RawRequest conditional(RawRequest request, Condition condition) {
        RawRequest first = condition.prevIndex().isPresent()
                ? request.query("prevIndex", Long.toString(condition.prevIndex().getAsLong()))
                : request;
        return condition.prevValue().isPresent()
                ? first.query("prevValue", condition.prevValue().get().text())
                : first;
    }

    private static RawRequest withTtl(RawRequest request, Ttl ttl) {
        return ttl.time()
                .map(time -> request.form("ttl", Long.toString(time.seconds())))
                .orElse(request);
    }
}
