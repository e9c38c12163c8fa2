package io.e3fx.launcher.cli.etcdctl;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Optional;

/** What the etcdctl commands check if their endpoints belong to a local cluster. By default, they check nothing. */
public interface LocalChecks {

    LocalChecks NONE = new LocalChecks() {};

    /** Where a command's endpoints come from. */
    enum Source {
        OPTION,
        VARIABLE,
        DEFAULT
    }

    /** Has a message for the user. The command exits as it does if no endpoint responds. */
    final class ClusterGoneException extends IllegalArgumentException {
        public ClusterGoneException(String message) {
            super(message);
        }
    }

    /**
     * Returns options that keep a client of a local cluster away from the ports that other programs have taken.
     *
     * @throws ClusterGoneException if e3fx has set the variable for a cluster that now has none of the endpoints
     */
    default ClientOptions guard(ClientOptions options, List<Endpoint> endpoints, Source source) {
        return options;
    }

    /** Returns a warning if a snapshot of this member may lack v2 keys. */
    default Optional<String> omittedKeys(Endpoint member) throws InterruptedException {
        return Optional.empty();
    }
}
