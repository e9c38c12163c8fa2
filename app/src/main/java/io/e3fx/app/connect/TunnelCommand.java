package io.e3fx.app.connect;

import io.e3fx.app.connect.ConnectForm.Field;
import io.e3fx.app.connect.ConnectForm.InvalidFieldException;
import io.e3fx.app.paste.ShellWords;
import io.e3fx.app.paste.UnsupportedSyntaxException;
import io.e3fx.app.ssh.Route;
import io.e3fx.app.ui.HomeDirectory;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.os.OperatingSystem;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Parses a tunnel command. It runs without a shell, but leading variable assignments and {@code ~/} are supported. */
final class TunnelCommand {

    private TunnelCommand() {}

    /**
     * Parses the command and checks that the endpoints are loopback addresses. This method blocks while it resolves
     * their host names.
     */
    static Route.Command parse(String line, List<Endpoint> endpoints) throws InvalidFieldException {
        List<InetSocketAddress> addresses = new ArrayList<>();
        for (Endpoint endpoint : endpoints) {
            if (endpoint.port() > 65_535) {
                throw new InvalidFieldException(Field.ADDRESS, endpoint.authority());
            }
            addresses.add(new InetSocketAddress(endpoint.host(), endpoint.port()));
            if (!Route.Command.canForward(addresses.getLast())) {
                throw new InvalidFieldException(Field.FORWARDED_ADDRESS, endpoint.authority());
            }
        }
        try {
            List<String> words = ShellWords.split(line, OperatingSystem.current());
            if (words.isEmpty()) {
                throw new InvalidFieldException(Field.COMMAND, line);
            }
            Stream<String> env = words.getFirst().matches("\\w+=.*") ? Stream.of("env") : Stream.empty();
            return new Route.Command(
                    line,
                    Stream.concat(env, words.stream().map(HomeDirectory::expand))
                            .toList(),
                    addresses);
        } catch (UnsupportedSyntaxException e) {
            throw new InvalidFieldException(Field.COMMAND, String.valueOf(e.getMessage()));
        }
    }
}
