package io.e3fx.app.v2;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.http.Request;
import io.e3fx.client.http.Request.Method;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.CreateInOrder;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;

/** The v2 requests for operations on keys, to be shown by the app as commands. Stateless. */
public final class KeyRequests {

    private static final String VALUE = "value";
    private static final String PREV_EXIST = "prevExist";
    private static final String TRUE = "true";
    private static final String FALSE = "false";

    private KeyRequests() {}

    public static Request read(TreePath key) {
        return Request.ofKey(Method.GET, key.bytes().text());
    }

    /** Returns the request that waits for the next change at or below a key. */
    public static Request watch(TreePath key) {
        return read(key).query("wait", TRUE).query("recursive", TRUE);
    }

    /**
     * Returns a request that writes a key only if it is unchanged since it was read. The request repeats the TTL that
     * was read, because a v2 compare-and-swap without a TTL would make the key permanent.
     */
    public static Request save(KeyNode node, Bytes value) {
        Ttl ttl = node.sameTtl();
        return of(new Write.Put(node.path().key(), value, ttl, Guard.modRevision(node.modRevision())));
    }

    public static Request of(Write write) {
        return switch (write) {
            case Write.Put w -> guarded(put(w.key(), w.value(), w.ttl()), w.guard());
            case CreateInOrder w ->
                withTtl(
                        Request.ofKey(Method.POST, w.key().bytes().text())
                                .form(VALUE, w.value().text()),
                        w.ttl());
            case Write.SetTtl w -> refresh(w);
            case Write.Delete w -> conditional(delete(w.key()), w.guard());
            case DirectoryWrite.Delete w -> delete(w.key()).query("dir", TRUE);
            case DirectoryWrite.DeleteWithHidden w -> delete(w.key()).query("recursive", TRUE);
            case Write.Extension w -> guarded(directory(w.key(), w.ttl()), w.guard());
            case Write.DeletePrefix w -> delete(w.key()).query("recursive", TRUE);
        };
    }

    private static Request put(Key key, Bytes value, Ttl ttl) {
        return withTtl(Request.ofKey(Method.PUT, key.bytes().text()).form(VALUE, value.text()), ttl);
    }

    private static Request directory(Key key, Ttl ttl) {
        return withTtl(Request.ofKey(Method.PUT, key.bytes().text()).form("dir", TRUE), ttl);
    }

    private static Request delete(Key key) {
        return Request.ofKey(Method.DELETE, key.bytes().text());
    }

    private static Request refresh(Write.SetTtl refresh) {
        Request request = withTtl(
                Request.ofKey(Method.PUT, refresh.key().bytes().text())
                        .query(PREV_EXIST, TRUE)
                        .form("refresh", TRUE),
                refresh.ttl());
        return conditional(request, refresh.guard());
    }

    private static Request guarded(Request put, Guard guard) {
        if (guard.equals(Guard.ABSENT)) {
            return put.query(PREV_EXIST, FALSE);
        }
        return guard.equals(Guard.PRESENT) ? put.query(PREV_EXIST, TRUE) : conditional(put, guard);
    }

    private static Request conditional(Request request, Guard guard) {
        if (!(guard instanceof Guard.Matches(var modRevision, var value))) {
            return request;
        }
        Request first =
                modRevision.isPresent() ? request.query("prevIndex", Long.toString(modRevision.getAsLong())) : request;
        return value.isPresent() ? first.query("prevValue", value.get().text()) : first;
    }

    private static Request withTtl(Request request, Ttl ttl) {
        return ttl.toSeconds()
                .map(time -> request.form("ttl", Long.toString(time.seconds())))
                .orElse(request);
    }
}
