package io.e3fx.app.session.connection;

import io.e3fx.client.EtcdException;
import io.e3fx.client.RejectedException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.tree.KeyAccess;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.Listing;
import io.e3fx.client.tree.TreePath;
import java.util.Optional;

/**
 * Finds the first child of a directory. This class is also an exception, which is thrown to abort the listing at that
 * child.
 */
public final class FirstChild extends RuntimeException implements Listing {
    private transient Optional<KeyNode> child = Optional.empty();

    private FirstChild() {
        super("one is enough", null, false, false);
    }

    public static Optional<KeyNode> of(ClusterClient client, TreePath directory)
            throws EtcdException, InterruptedException {
        FirstChild found = new FirstChild();
        try {
            if (client.keys().list(directory, found).node().isEmpty()) {
                throw RejectedException.notFound(directory.toString());
            }
        } catch (FirstChild enough) {
            return enough.child;
        }
        return Optional.empty();
    }

    /** Whether a key or a directory has this path. The first child proves it, and the full listing could be huge. */
    public static boolean exists(KeyAccess keys, TreePath path) throws EtcdException, InterruptedException {
        try {
            return keys.list(path, new FirstChild()).node().isPresent();
        } catch (FirstChild _) {
            return true;
        }
    }

    @Override
    public void begin() {}

    @Override
    public void child(KeyNode first) {
        child = Optional.of(first);
        throw this;
    }

    @Override
    public boolean wantsValues() {
        return false;
    }
}
