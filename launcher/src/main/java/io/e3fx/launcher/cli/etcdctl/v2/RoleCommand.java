package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.auth.Permission.Access;
import io.e3fx.client.v2.AuthClient;
import io.e3fx.client.v2.AuthRole;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlException;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlSession;
import io.e3fx.text.GoFormat;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl role}: manages roles and their permissions. */
@Command(
        name = "role",
        description = "Add and remove roles, and change their permissions.",
        footer = {
            "",
            "Examples:",
            "  e3fx ctl role add readers",
            "  e3fx ctl role grant readers --path '/config/*' --read",
            "  e3fx ctl role revoke guest --path '/*' --readwrite"
        })
final class RoleCommand extends CommandGroup {

    /** The options that specify a path and a type of access. */
    static final class Permission {
        @Option(names = "--path", paramLabel = "KEY", description = "The key, or a prefix followed by *.")
        private @Nullable String path;

        @Option(names = "--read", description = "Read permission.")
        private boolean read;

        @Option(names = "--write", description = "Write permission.")
        private boolean write;

        @Option(
                names = {"--rw", "--readwrite"},
                description = "Read and write permission.")
        private boolean readWrite;

        String path() throws CtlException {
            if (path == null || path.isEmpty()) {
                throw CtlException.badArguments("No path specified; please use `--path`");
            }
            String canonical = GoFormat.canonicalPath(path);
            if (!canonical.equals(path)) {
                throw CtlException.badArguments("Not canonical path; please use `--path=" + canonical + "`");
            }
            return path;
        }

        Access access() throws CtlException {
            List<Access> given = new ArrayList<>();
            if (read) {
                given.add(Access.READ);
            }
            if (write) {
                given.add(Access.WRITE);
            }
            if (readWrite) {
                given.add(Access.READ_WRITE);
            }
            if (given.size() != 1) {
                throw CtlException.badArguments("Please specify exactly one of --read, --write or --readwrite");
            }
            return given.getFirst();
        }
    }

    @FunctionalInterface
    private interface Change {
        Reply<AuthRole> apply(AuthClient auth, String name, Access access, List<String> paths)
                throws EtcdException, InterruptedException;
    }

    RoleCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Command(name = "add", description = "Add a role with no permissions.")
    int add(@Mixin NameArgument argument) throws InterruptedException {
        return withName(argument, (session, name) -> {
            if (exists(session, name)) {
                return ctl.fail("Role " + name + " already exists");
            }
            session.send(client -> client.auth().createRole(name));
            return ctl.succeed("Role " + name + " created");
        });
    }

    @Command(name = "get", description = "Show the permissions of a role.")
    int get(@Mixin NameArgument argument) throws InterruptedException {
        return withName(argument, (session, name) -> {
            AuthRole role = session.send(client -> client.auth().role(name)).value();
            ctl.succeed("Role: " + role.name());
            ctl.succeed("KV Read:");
            role.read().forEach(path -> ctl.succeed("\t" + path));
            ctl.succeed("KV Write:");
            role.write().forEach(path -> ctl.succeed("\t" + path));
            return CtlExitCode.OK;
        });
    }

    @Command(name = "list", description = "List all roles.")
    int list(@Parameters(hidden = true, arity = "0..*") @Nullable List<String> arguments) throws InterruptedException {
        return withoutArguments(arguments, session -> {
            for (AuthRole role : session.send(client -> client.auth().roles()).value()) {
                ctl.succeed(role.name());
            }
            return CtlExitCode.OK;
        });
    }

    @Command(name = "remove", description = "Remove a role; its name stays in the role lists of users.")
    int remove(@Mixin NameArgument argument) throws InterruptedException {
        return withName(argument, (session, name) -> {
            session.send(client -> client.auth().removeRole(name));
            return ctl.succeed("Role " + name + " removed");
        });
    }

    @Command(name = "grant", description = "Grant permissions to a role.")
    int grant(@Mixin Permission permission, @Mixin NameArgument argument) throws InterruptedException {
        return change(permission, argument, AuthClient::grant);
    }

    @Command(name = "revoke", description = "Revoke permissions from a role.")
    int revoke(@Mixin Permission permission, @Mixin NameArgument argument) throws InterruptedException {
        return change(permission, argument, AuthClient::revoke);
    }

    private int change(Permission permission, NameArgument argument, Change change) throws InterruptedException {
        String path;
        Access access;
        try {
            path = permission.path();
            access = permission.access();
        } catch (CtlException e) {
            return ctl.usageError(e.problem());
        }
        return withName(argument, (session, name) -> {
            session.send(client -> change.apply(client.auth(), name, access, List.of(path)));
            return ctl.succeed("Role " + name + " updated");
        });
    }

    /** As in etcdctl, any error is taken to mean that the role does not exist. */
    private static boolean exists(CtlSession session, String name) throws CtlException, InterruptedException {
        try {
            session.send(client -> client.auth().role(name));
            return true;
        } catch (EtcdException _) {
            return false;
        }
    }

    private int withName(NameArgument argument, CtlCommand.NamedWork work) throws InterruptedException {
        return ctl.runWithName(argument.words(), "Please provide a role name", work);
    }
}
