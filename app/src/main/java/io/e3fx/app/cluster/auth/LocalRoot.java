package io.e3fx.app.cluster.auth;

import io.e3fx.app.cluster.auth.AccountSelection.Action;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.ShownErrors;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Role;
import io.e3fx.launcher.cluster.AuthRecord;
import io.e3fx.launcher.cluster.KnownCluster;
import io.e3fx.launcher.cluster.spec.ClusterException;
import java.io.IOException;
import java.util.Optional;

/**
 * What remains to be done in a local cluster after an action has succeeded in the page's keyspace. Such a cluster
 * always serves both keyspaces. {@link #complete} blocks.
 */
record LocalRoot(Optional<KnownCluster> cluster, ConnectionSettings access, boolean storesPassword) {

    /**
     * The result of completing an action.
     *
     * @param root the login, if the user has entered root's password
     * @param isShared whether the other keyspace accepts that login
     * @param otherFailure why the other keyspace may lack the change
     * @param storeFailure why the stored password or the record of auth was not updated
     */
    record Result(
            Optional<Credentials> root,
            boolean isShared,
            Optional<EtcdException> otherFailure,
            Optional<String> storeFailure) {
        static final Result NONE = new Result(Optional.empty(), false, Optional.empty(), Optional.empty());
    }

    Result complete(Action action, AccountSelection selection, AccountForm input) throws InterruptedException {
        if (cluster.isEmpty()) {
            return Result.NONE;
        }
        if (action == Action.DISABLE) {
            return disable(cluster.get());
        }
        if (!action.takesRootPassword(selection, input.name())) {
            return Result.NONE;
        }
        Credentials root = new Credentials(Role.ROOT, input.password());
        Optional<EtcdException> otherFailure =
                action == Action.SET_PASSWORD ? repeat(new AccountChange.SetPassword(root)) : Optional.empty();
        boolean isShared = ClusterAccounts.otherKeyspaceAccepts(access, root);
        Optional<String> storeFailure = Optional.empty();
        try {
            if (storesPassword || isShared) {
                root = new AuthRecord(cluster.get().folder()).updateLogin(root, storesPassword);
            }
            if (action == Action.ENABLE) {
                new AuthRecord(cluster.get().folder()).set(true);
            }
        } catch (ClusterException e) {
            storeFailure = Optional.of(reason(e));
        }
        return new Result(Optional.of(root), isShared, otherFailure, storeFailure);
    }

    /** The record keeps auth while the other keyspace may still need the login. */
    private Result disable(KnownCluster local) throws InterruptedException {
        Optional<EtcdException> otherFailure = repeat(new AccountChange.Disable());
        if (otherFailure.isPresent()) {
            return new Result(Optional.empty(), false, otherFailure, Optional.empty());
        }
        try {
            new AuthRecord(local.folder()).set(false);
            return Result.NONE;
        } catch (ClusterException e) {
            return new Result(Optional.empty(), false, Optional.empty(), Optional.of(reason(e)));
        }
    }

    private static String reason(ClusterException failure) {
        ShownErrors.logCause(failure);
        return failure.getCause() instanceof IOException cause
                ? ClusterException.reason(cause)
                : String.valueOf(failure.getMessage());
    }

    private Optional<EtcdException> repeat(AccountChange change) throws InterruptedException {
        try {
            ClusterAccounts.completeInOtherKeyspace(access, change);
            return Optional.empty();
        } catch (EtcdException failure) {
            return Optional.of(failure);
        }
    }
}
