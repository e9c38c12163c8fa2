package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cli.etcdctl.OpenKeyspaceWarning;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlException;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlSession;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl auth}: enables or disables authentication. */
@Command(
        name = "auth",
        description = "Enable or disable authentication.",
        footer = {
            "",
            "The root user must exist before you enable it: run 'e3fx ctl user add root'.",
            "",
            "Examples:",
            "  e3fx ctl auth enable",
            "  e3fx ctl -u root auth disable"
        })
final class AuthCommand extends CommandGroup {

    AuthCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Command(
            name = "enable",
            description = {
                "Enable authentication.",
                "Unauthenticated requests then use the guest role, which can read and write all keys."
            })
    int enable(@Parameters(hidden = true, arity = "0..*") @Nullable List<String> arguments)
            throws InterruptedException {
        return withoutArguments(arguments, session -> {
            // Read the roles first, because that needs root's password afterwards.
            Optional<String> guestWarning = guestWarning(session);
            Endpoint member = session.send(client -> client.auth().enable()).endpoint();
            ctl.console().out().println("Authentication Enabled");
            guestWarning.ifPresent(ctl.console().err()::println);
            OpenKeyspaceWarning.ofV3(member, session.options())
                    .ifPresent(ctl.console().err()::println);
            return CtlExitCode.OK;
        });
    }

    private static Optional<String> guestWarning(CtlSession session) throws InterruptedException {
        try {
            return OpenKeyspaceWarning.ofGuest(
                    session.send(client -> client.auth().roles()).value());
        } catch (EtcdException | CtlException _) {
            return Optional.empty();
        }
    }

    @Command(name = "disable", description = "Disable authentication.")
    int disable(@Parameters(hidden = true, arity = "0..*") @Nullable List<String> arguments)
            throws InterruptedException {
        return withoutArguments(arguments, session -> {
            session.send(client -> client.auth().disable());
            ctl.console().out().println("Authentication Disabled");
            return CtlExitCode.OK;
        });
    }
}
