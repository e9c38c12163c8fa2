package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.auth.PasswordCheck;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.auth.Role;
import io.e3fx.client.v3.V3AccountAccess;
import io.e3fx.client.v3.rpc.ByteRange;
import io.e3fx.client.v3.rpc.V3Calls;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.messages.Permission;

/**
 * Warns of auth changes that etcd acknowledges although they may not do what the user meant. The warnings go to
 * standard error, so that the output and the exit status stay etcdctl's.
 */
record V3AuthWarnings(V3Calls calls, Console console) {

    void afterEnable() throws InterruptedException {
        if (calls.checkPassword(Role.ROOT, "") == PasswordCheck.IGNORED) {
            warn("root was added with --no-password, so it can log in only with a client certificate whose CN is root,"
                    + " at a member that runs with --client-cert-auth");
        }
    }

    void afterPasswordChange(String user, String password) throws InterruptedException {
        PasswordCheck check = calls.checkPassword(user, password);
        if (check == PasswordCheck.IGNORED) {
            warn("etcd ignored the password, because " + user + " was added with --no-password;"
                    + " to give it one, delete the user and add it again");
        } else if (check == PasswordCheck.UNVERIFIED && console.isTerminal()) {
            warn("the password could not be verified by a login; etcd ignores it if " + user
                    + " was added with --no-password");
        }
    }

    void afterGrant(Role before, Permission granted) {
        var wanted = V3AccountAccess.permission(granted);
        Access access = wanted.access();
        Access replaced = before.permissionFor(wanted.keys()).orElse(wanted).access();
        if (access != Access.READ_WRITE && replaced != access) {
            warn("the permission of role %s for these keys was %s and is now only %s; grant readwrite to allow both"
                    .formatted(before.name(), replaced.name().replace("_", ""), access));
        }
        if (ByteRange.of(granted.getKey(), granted.getRangeEnd()).equals(ByteRange.ALL)) {
            warn("this permission covers all keys");
        }
        if (granted.getKey().endsWith(ByteString.copyFromUtf8("*"))) {
            warn("etcd takes * literally; to grant all keys with a prefix, omit the * and use --prefix");
        }
    }

    void afterFailedReplacement(String role) {
        warn("role " + role + " may now have no permission for these keys, because etcd can replace it only by a"
                + " revoke and a grant; run the command again");
    }

    private void warn(String text) {
        console.err().println("Warning: " + text);
    }
}
