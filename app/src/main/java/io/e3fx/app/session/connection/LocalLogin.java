package io.e3fx.app.session.connection;

import io.e3fx.launcher.cluster.StoredPassword;
import io.e3fx.launcher.cluster.spec.ClusterRejection;
import io.e3fx.launcher.cluster.spec.LocalAccess;

/** Explains a rejected login to a local cluster, whose two APIs each have a root password. Stateless. */
public final class LocalLogin {
    private LocalLogin() {}

    public static ClusterRejection advice(LocalAccess access, ConnectionSettings rejected) {
        return StoredPassword.advice(access, rejected.api());
    }
}
