package io.e3fx.app.v2;

import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;

/** Builds the v2 directory writes that the app's forms send. */
public final class V2Writes {
    private V2Writes() {}

    public static Write putDirectory(TreePath key, Ttl ttl, Guard.Existence guard) {
        return switch (guard) {
            case MUST_NOT_EXIST -> new DirectoryWrite.Create(key.key(), ttl);
            case MUST_EXIST -> new DirectoryWrite.Update(key.key(), ttl);
            case ANY -> new DirectoryWrite.Set(key.key(), ttl);
        };
    }

    public static Write deleteDirectory(TreePath key) {
        return new DirectoryWrite.Delete(key.key());
    }
}
