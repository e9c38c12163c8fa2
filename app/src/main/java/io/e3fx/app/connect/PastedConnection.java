package io.e3fx.app.connect;

import io.e3fx.app.connect.ConnectForm.Field;
import io.e3fx.app.connect.ConnectForm.InvalidFieldException;
import io.e3fx.app.paste.ConnectionOption;
import io.e3fx.app.paste.Hop;
import io.e3fx.app.paste.PastedCommand;
import io.e3fx.app.paste.PastedScript;
import io.e3fx.app.paste.UnsupportedSyntaxException;
import io.e3fx.app.paste.Word;
import io.e3fx.client.members.Hosts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cli.eject.Quoting;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a pasted command puts into the Connect dialog. Immutable.
 *
 * @param options the values of the fields. The endpoints are empty if the user has to enter them.
 * @param hasRoute whether the command runs on another machine or in a container
 * @param ssh the SSH host; may be empty
 * @param sshKey the SSH key file; may be empty
 * @param tunnel a tunnel command to the command's pod; may be empty
 * @param notes what the user must know before connecting
 */
record PastedConnection(
        Map<ConnectionOption, String> options,
        boolean hasRoute,
        String ssh,
        String sshKey,
        String tunnel,
        List<Note> notes) {

    /** A message, named by the end of its key. */
    record Note(String name, String subject, String address) {}

    private static final String DEFAULT_ADDRESS = "127.0.0.1:2379";

    /** The local end of an offered tunnel. It is not etcd's port, which this machine's etcd may use. */
    private static final int TUNNEL_PORT = 12_379;

    static PastedConnection parse(String text) throws InvalidFieldException {
        try {
            // Web pages put no-break spaces between the words.
            PastedScript script = PastedScript.parse(text.replace('\u00a0', ' '));
            return of(connecting(script).or(() -> etcdctl(script).findFirst()).orElseThrow());
        } catch (UnsupportedSyntaxException e) {
            throw new InvalidFieldException(Field.PASTED_SYNTAX, String.valueOf(e.getMessage()));
        }
    }

    /** Whether the text has puts, and does not say where to connect. */
    static boolean hasOnlyPuts(String text) {
        try {
            PastedScript script = PastedScript.parse(text);
            return connecting(script).isEmpty() && script.commands().stream().anyMatch(PastedCommand::isPut);
        } catch (UnsupportedSyntaxException _) {
            return false;
        }
    }

    /** Returns the first command with connection flags, or else the first that has a wrapper or variables. */
    private static Optional<PastedCommand> connecting(PastedScript script) {
        return Stream.<Predicate<PastedCommand>>of(
                        PastedCommand::hasConnectionFlags,
                        command -> command.hops().stream().anyMatch(hop -> !(hop instanceof Hop.Unknown)),
                        command -> command.variables().keySet().stream()
                                .anyMatch(name -> ConnectionOption.ofVariable(name)
                                        .filter(option -> option != ConnectionOption.API)
                                        .isPresent()))
                .flatMap(test -> etcdctl(script).filter(test))
                .findFirst();
    }

    private static Stream<PastedCommand> etcdctl(PastedScript script) {
        return Stream.concat(script.commands().stream(), Stream.of(script.atEnd()))
                .filter(command -> command.program() == PastedCommand.Program.ETCDCTL);
    }

    private static PastedConnection of(PastedCommand command) throws InvalidFieldException, UnsupportedSyntaxException {
        Map<ConnectionOption, String> options = options(command);
        List<Hop> hops = new ArrayList<>(command.hops());
        String sshKey = !hops.isEmpty() && hops.getFirst() instanceof Hop.Ssh login
                ? login.keyFile().value()
                : "";
        String ssh = takeSshHost(hops);
        String address = options.getOrDefault(ConnectionOption.ENDPOINTS, DEFAULT_ADDRESS);
        Optional<Endpoint> loopback = loopback(address, options);
        List<Note> notes = new ArrayList<>();
        String tunnel = "";
        if (!hops.isEmpty()) {
            Hop inner = hops.getLast();
            notes.add(new Note(inner instanceof Hop.Unknown ? "wrapper" : "container", inner.label(), address));
            if (loopback.isPresent()
                    && command.hops().size() == 1
                    && inner instanceof Hop.Container pod
                    && !pod.portForward().isEmpty()) {
                tunnel = pod.portForward().stream().map(Quoting::sh).collect(Collectors.joining(" ")) + " "
                        + TUNNEL_PORT + ":" + loopback.get().port();
                // OpenShift's etcd always uses TLS; its pods have the options in their environment.
                boolean isSecure = loopback.get().isSecure()
                        || pod.portForward().stream().anyMatch(word -> word.endsWith("openshift-etcd"));
                address = (isSecure ? "https://" : "") + "127.0.0.1:" + TUNNEL_PORT;
                notes.add(new Note("tunnel", tunnel, ""));
            } else if (loopback.isPresent()) {
                address = "";
                notes.add(new Note("address", "", ""));
            }
        } else if (ssh.isEmpty()
                && !options.isEmpty()
                && loopback.isPresent()
                && !command.promptHost().isEmpty()) {
            notes.add(new Note("prompt", command.promptHost(), address));
        }
        if (!command.hops().isEmpty()) {
            options.put(ConnectionOption.ENDPOINTS, address);
        }
        command.possibleFlags().ifPresent(word -> notes.add(new Note("skipped", word.text(), "")));
        if (command.isPut()) {
            notes.add(new Note("put", "", ""));
        }
        return new PastedConnection(options, !command.hops().isEmpty(), ssh, sshKey, tunnel, notes);
    }

    private static Map<ConnectionOption, String> options(PastedCommand command)
            throws InvalidFieldException, UnsupportedSyntaxException {
        Map<ConnectionOption, String> options = new EnumMap<>(ConnectionOption.class);
        for (Map.Entry<ConnectionOption, Word> option :
                command.connectionOptions().entrySet()) {
            options.put(option.getKey(), option.getValue().value());
        }
        options.values().removeIf(String::isEmpty);
        if (options.containsKey(ConnectionOption.DISCOVERY)) {
            throw new InvalidFieldException(Field.PASTED_OPTION, "--discovery-srv");
        }
        String[] login = options.getOrDefault(ConnectionOption.USER, "").split(":", 2);
        if (login.length == 2 && !options.containsKey(ConnectionOption.PASSWORD)) {
            options.put(ConnectionOption.USER, login[0]);
            options.put(ConnectionOption.PASSWORD, login[1]);
        }
        // Remove brackets around an IPv4 address. etcdctl accepts them, and many Kubernetes guides use them.
        options.computeIfPresent(ConnectionOption.ENDPOINTS, (_, urls) -> urls.replaceAll("\\[([0-9.]+)]", "$1"));
        return options;
    }

    /** Removes a leading ssh and returns its host. Rejects what the SSH fields cannot express. */
    private static String takeSshHost(List<Hop> hops) throws InvalidFieldException, UnsupportedSyntaxException {
        String host = "";
        if (!hops.isEmpty() && hops.getFirst() instanceof Hop.Ssh(Word destination, var _, Optional<String> option)) {
            if (option.isPresent() || destination.text().isEmpty()) {
                throw new InvalidFieldException(Field.PASTED_OPTION, "ssh " + option.orElse(""));
            }
            host = destination.value();
            hops.removeFirst();
        }
        for (Hop hop : hops) {
            if (hop instanceof Hop.Ssh next) {
                throw new InvalidFieldException(
                        Field.PASTED_OPTION, "ssh " + next.destination().text());
            }
        }
        return host;
    }

    /** Returns the first endpoint that means a different etcd on every machine and in every container. */
    private static Optional<Endpoint> loopback(String addresses, Map<ConnectionOption, String> options) {
        boolean hasTls = options.containsKey(ConnectionOption.CACERT) || options.containsKey(ConnectionOption.CERT);
        try {
            // An endpoint without a host, such as :2379, is a loopback address too.
            return Endpoint.parseList(addresses.replaceAll("(?<=^|,|//):(?=\\d)", "127.0.0.1:"), hasTls).stream()
                    .filter(endpoint -> Hosts.isRelative(endpoint.host()))
                    .findFirst();
        } catch (IllegalArgumentException _) {
            return Optional.empty();
        }
    }
}
