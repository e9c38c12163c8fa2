package io.e3fx.launcher.cli.command;

import io.e3fx.client.ClientLimits;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Environment;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The user and TLS options of the commands that can connect to any cluster. */
public final class LoginOptions {

    private final CommandContext context;

    @Option(
            names = "--user",
            paramLabel = "USER[:PASSWORD]",
            description = "User to authenticate as; prompts if the password is omitted (default: $ETCDCTL_USER).")
    private Optional<String> user = Optional.empty();

    @Option(
            names = "--cacert",
            paramLabel = "FILE",
            description = "CA certificates in PEM format (default: $ETCDCTL_CACERT, or the system's CAs).")
    private Optional<String> caFile = Optional.empty();

    @Option(
            names = "--cert",
            paramLabel = "FILE",
            description = "Client certificate in PEM format (default: $ETCDCTL_CERT).")
    private Optional<String> certFile = Optional.empty();

    @Option(
            names = "--key",
            paramLabel = "FILE",
            description = "Private key of the client certificate in PEM format (default: $ETCDCTL_KEY).")
    private Optional<String> keyFile = Optional.empty();

    public LoginOptions(CommandContext context) {
        this.context = context;
    }

    /** Reads the TLS files, and prompts for a missing password. */
    public ClientOptions clientOptions(List<Endpoint> members, Duration timeout) throws IOException {
        return clientOptions(members, timeout, Optional.empty());
    }

    /**
     * Builds the client options. A local cluster's own certificates and password take precedence over the
     * {@code ETCDCTL_*} variables, which may belong to another cluster.
     */
    ClientOptions clientOptions(List<Endpoint> members, Duration timeout, Optional<LocalAccess> local)
            throws IOException {
        ClientLimits limits = ClientLimits.defaults();
        ClientOptions options = ClientOptions.defaults()
                .withEnvironment(Environment.SYSTEM.forConnection())
                .withLimits(limits.withTimeouts(limits.connectTimeout(), timeout));
        TlsFiles files = local.map(LocalAccess::tlsFiles)
                .filter(TlsFiles::isConfigured)
                .map(this::applyTlsOverrides)
                .orElseGet(this::tlsFiles);
        if (files.isNeededFor(members)) {
            options = options.withTls(files.context()).withCertificateUser(files.commonName(""));
        }
        if (user.isEmpty() && local.isPresent() && local.get().security().auth()) {
            return options.withCredentials(local.get().credentials().orElseThrow());
        }
        Optional<String> login = orVariable(user, "ETCDCTL_USER");
        return login.isPresent() ? options.withCredentials(credentials(login.get())) : options;
    }

    private TlsFiles applyTlsOverrides(TlsFiles own) {
        return new TlsFiles(
                caFile.map(Path::of).or(own::trustedCa),
                certFile.map(Path::of).or(own::certificate),
                keyFile.map(Path::of).or(own::key));
    }

    public TlsFiles tlsFiles() {
        return new TlsFiles(
                orVariable(caFile, "ETCDCTL_CACERT").map(Path::of),
                orVariable(certFile, "ETCDCTL_CERT").map(Path::of),
                orVariable(keyFile, "ETCDCTL_KEY").map(Path::of));
    }

    private Credentials credentials(String login) throws IOException {
        int colon = login.indexOf(':');
        if (colon >= 0) {
            return new Credentials(login.substring(0, colon), login.substring(colon + 1));
        }
        // Prompt on standard error, to keep the prompt out of the JSON output.
        context.console().err().print("Password: ");
        return new Credentials(login, context.console().readPassword(""));
    }

    private Optional<String> orVariable(Optional<String> option, String variable) {
        return option.or(() -> Optional.ofNullable(context.environment().get(variable)))
                .filter(text -> !text.isBlank());
    }
}
