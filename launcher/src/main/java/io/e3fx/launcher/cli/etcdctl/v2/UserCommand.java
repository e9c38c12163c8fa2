package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Reply;
import io.e3fx.client.auth.User;
import io.e3fx.client.v2.AuthClient;
import io.e3fx.launcher.cli.etcdctl.v2.session.ConnectionOptions;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlException;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import io.e3fx.launcher.cli.terminal.Console;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl user}: manages users, their passwords and their roles. */
@Command(
        name = "user",
        description = "Add and remove users, and change their passwords and roles.",
        footer = {
            "",
            "Examples:",
            "  e3fx ctl user add root",
            "  e3fx ctl user add ann:secret",
            "  e3fx ctl user grant --roles readers ann",
            "  e3fx ctl -u root user list"
        })
final class UserCommand extends CommandGroup {

    private static final String NO_NAME = "Please provide a username";
    private static final String NEW_PASSWORD = "New password: ";

    static final class Roles {
        @Option(names = "--roles", paramLabel = "ROLE", description = "A role; may be repeated.")
        private List<String> names = new ArrayList<>();
    }

    @FunctionalInterface
    private interface Change {
        Reply<User> apply(AuthClient auth, String name, List<String> roles) throws EtcdException, InterruptedException;
    }

    UserCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Command(
            name = "add",
            description = {
                "Add a user with no roles; prompts if the password is omitted.",
                "The root user gets the root role, which has all permissions."
            })
    int add(
            @Parameters(
                            paramLabel = "NAME[:PASSWORD]",
                            hideParamSyntax = true,
                            arity = "0..*",
                            description = "The user.")
                    @Nullable
                    List<String> arguments)
            throws InterruptedException {
        return ctl.runWithName(Arguments.list(arguments), NO_NAME, (session, text) -> {
            if (text.isEmpty() || text.startsWith(":")) {
                throw CtlException.badArguments("the user name must not be empty");
            }
            Credentials user = ConnectionOptions.credentials(text, NEW_PASSWORD, ctl.console());
            String password = Console.requireDecoded(user.password());
            session.send(client -> client.auth().putUser(user.user(), password));
            return ctl.succeed("User " + user.user() + " created");
        });
    }

    @Command(name = "get", description = "Show the roles of a user.")
    int get(@Mixin NameArgument argument) throws InterruptedException {
        return withName(argument, (session, name) -> {
            User user = session.send(client -> client.auth().user(name)).value();
            ctl.succeed("User: " + user.name());
            // Match etcdctl's output, which has one extra leading space per role.
            return ctl.succeed("Roles: " + " ".repeat(user.roles().size()) + String.join(" ", user.roles()));
        });
    }

    @Command(name = "list", description = "List all users.")
    int list(@Parameters(hidden = true, arity = "0..*") @Nullable List<String> arguments) throws InterruptedException {
        return withoutArguments(arguments, session -> {
            for (User user : session.send(client -> client.auth().users()).value()) {
                ctl.succeed(user.name());
            }
            return CtlExitCode.OK;
        });
    }

    @Command(name = "remove", description = "Remove a user.")
    int remove(@Mixin NameArgument argument) throws InterruptedException {
        return withName(argument, (session, name) -> {
            session.send(client -> client.auth().removeUser(name));
            return ctl.succeed("User " + name + " removed");
        });
    }

    @Command(name = "grant", description = "Grant roles to a user.")
    int grant(@Mixin Roles roles, @Mixin NameArgument argument) throws InterruptedException {
        return change(roles, argument, AuthClient::grantRoles);
    }

    @Command(name = "revoke", description = "Revoke roles from a user.")
    int revoke(@Mixin Roles roles, @Mixin NameArgument argument) throws InterruptedException {
        return change(roles, argument, AuthClient::revokeRoles);
    }

    @Command(name = "passwd", description = "Change the password of a user; prompts for the new one.")
    int passwd(@Mixin NameArgument argument) throws InterruptedException {
        return withName(argument, (session, name) -> {
            String password = Console.requireDecoded(ctl.console().readPassword(NEW_PASSWORD));
            if (session.send(client -> client.auth().users()).value().stream()
                    .noneMatch(user -> user.name().equals(name))) {
                return ctl.fail("auth: User " + name + " does not exist.");
            }
            session.send(client -> client.auth().putUser(name, password));
            return ctl.succeed("Password updated");
        });
    }

    private int change(Roles roles, NameArgument argument, Change change) throws InterruptedException {
        if (roles.names.isEmpty()) {
            return ctl.usageError("No roles specified; please use `--roles`");
        }
        return withName(argument, (session, name) -> {
            session.send(client -> change.apply(client.auth(), name, roles.names));
            return ctl.succeed("User " + name + " updated");
        });
    }

    private int withName(NameArgument argument, CtlCommand.NamedWork work) throws InterruptedException {
        return ctl.runWithName(argument.words(), NO_NAME, work);
    }
}
