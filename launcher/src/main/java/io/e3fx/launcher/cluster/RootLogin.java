package io.e3fx.launcher.cluster;

import io.e3fx.client.Credentials;
import java.util.Optional;

/**
 * How a client logs in to a local cluster. Both parts are empty if no login is known to be needed.
 *
 * @param credentials the stored ones, unless the cluster has rejected them
 * @param advice what to do if the cluster needs a password that is not stored
 */
public record RootLogin(Optional<Credentials> credentials, Optional<String> advice) {

    public boolean isUsed() {
        return credentials.isPresent() || advice.isPresent();
    }
}
