package io.e3fx.app.copyas;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.v2.KeyRequests;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.kv.KeyCalls;
import java.util.Optional;

/** Builds the v2 or v3 requests for key operations, for display by {@link RequestText}. */
public record ApiRequests(ApiVersion api) {

    public static ApiRequests to(ConnectionSettings access) {
        return new ApiRequests(access.api());
    }

    public Request read(TreePath key) {
        return switch (api) {
            case V2 -> KeyRequests.read(key);
            case V3 -> KeyCalls.read(key.key());
        };
    }

    /** Returns the request that reads the contents of a directory. */
    public Request readBelow(TreePath directory) {
        return switch (api) {
            case V2 -> KeyRequests.read(directory);
            case V3 -> KeyCalls.read(directory.range());
        };
    }

    /** Returns the request that watches one key. */
    public Request watch(TreePath key) {
        return switch (api) {
            case V2 -> KeyRequests.watch(key);
            case V3 -> KeyCalls.watch(key.key());
        };
    }

    /** Returns the request that watches everything below a directory. */
    public Request watchBelow(TreePath directory) {
        return switch (api) {
            case V2 -> KeyRequests.watch(directory);
            case V3 -> KeyCalls.watch(directory.range());
        };
    }

    /** Returns the request that writes a key if it has not changed since it was read, keeping its TTL. */
    public Optional<Request> save(KeyNode node, Bytes value) {
        return switch (api) {
            case V2 -> Optional.of(KeyRequests.save(node, value));
            case V3 ->
                KeyCalls.of(new Write.Put(
                        node.path().key(),
                        value,
                        new Ttl.Unchanged(Optional.empty()),
                        Guard.modRevision(node.modRevision())));
        };
    }

    /** Returns the request for a write; empty if the API cannot express the write as a single request. */
    public Optional<Request> of(Write write) {
        return switch (api) {
            case V2 -> Optional.of(KeyRequests.of(write));
            case V3 -> KeyCalls.of(write);
        };
    }
}
