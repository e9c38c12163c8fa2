package io.e3fx.app.copyas;

import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.requests.Secrets;
import io.e3fx.app.ssh.SshHost;
import io.e3fx.client.Credentials;
import io.e3fx.client.http.Request;
import io.e3fx.client.tls.TlsFiles;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.launcher.cli.eject.Programs;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.launcher.cluster.spec.LocalAccess;
import io.e3fx.os.OperatingSystem;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Formats requests to one cluster as shell commands. A command names the user and prompts for the password, or reads
 * a generated one from its file, so it never contains a secret. Immutable.
 *
 * @param user empty for anonymous requests
 * @param tls the TLS files; empty to use the program's defaults
 * @param ssh the host that the commands must run on, named in a leading comment; empty for this machine
 * @param os this machine's system, which determines the shell
 * @param passwordFile the file with the user's generated password; empty to prompt
 */
public record RequestText(
        Endpoint endpoint,
        Optional<String> user,
        Optional<TlsFiles> tls,
        Optional<SshHost> ssh,
        OperatingSystem os,
        Optional<Path> passwordFile,
        Programs programs) {

    /** The programs that a request can be formatted for. */
    public enum Program {
        CURL,
        ETCDCTL,
        HTTPIE
    }

    private static final String VALUE = "value";
    private static final String FORM_TYPE = "Content-Type:application/x-www-form-urlencoded";
    private static final char NUL = '\0';

    /** Creates a formatter for a cluster without an SSH tunnel. */
    public RequestText(Endpoint endpoint, Optional<String> user, Optional<TlsFiles> tls) {
        this(endpoint, user, tls, Optional.empty(), OperatingSystem.current(), Optional.empty(), Programs.current());
    }

    /** Creates a formatter without credentials or TLS files. */
    public RequestText(Endpoint endpoint) {
        this(endpoint, Optional.empty(), Optional.empty());
    }

    /** Creates a formatter for requests to one member, using the connection's user, TLS files and SSH host. */
    public static RequestText to(ConnectionSettings access, Endpoint endpoint) {
        return new RequestText(
                endpoint,
                access.credentials().map(Credentials::user),
                access.tls().map(ConnectionSettings.Tls::files),
                access.sshHost(),
                OperatingSystem.current(),
                access.credentials().flatMap(Credentials::passwordFile),
                access.sshHost().isPresent() ? Programs.UNKNOWN : Programs.current());
    }

    /** Returns a formatter for the shell of the given system. */
    public RequestText on(OperatingSystem system) {
        return new RequestText(endpoint, user, tls, ssh, system, passwordFile, programs);
    }

    /** Formats the request for the program; empty if the program has no equivalent command. */
    public Optional<String> line(Program program, Request request) {
        return switch (program) {
            case CURL -> Optional.of(curl(request));
            case ETCDCTL -> etcdctl(request);
            case HTTPIE -> Optional.of(httpie(request));
        };
    }

    public String curl(Request request) {
        return forTargetShell(curlCommand(request));
    }

    private String curlCommand(Request plain) {
        Request request = Secrets.masked(plain);
        List<String> words = new ArrayList<>(List.of("curl", "-L"));
        String origin = serverName()
                .map(name ->
                        "https://" + (name.matches("[^\\[]*:.*") ? "[" + name + "]" : name) + ":" + endpoint.port())
                .orElse(endpoint.toString());
        words.add(origin + request.target());
        if (request.path().equals("/v3/watch")) {
            words.add("-N");
        }
        switch (request.method()) {
            case GET -> {}
            case HEAD -> words.add("-I");
            default -> words.add("-X" + request.method());
        }
        request.body().ifPresent(body -> {
            switch (body) {
                case Request.Body.Form form -> fields(form).forEach(field -> addData(words, field));
                case Request.Body.Json json ->
                    words.addAll(List.of("-H", "Content-Type: application/json", "-d", json.text()));
            }
        });
        List<String> files = with(tlsFiles("--cacert", "--cert", "--key"), ifUnverified("-k"));
        if (serverName().isPresent()) {
            files = with(files, List.of("--connect-to", "::" + endpoint.host() + ":" + endpoint.port()));
        }
        if (isV3(request)) {
            words.addAll(files);
            return steps(request)
                    .gateway(
                            Shell.SH.line(words),
                            Shell.SH.line(with(List.of("curl", "-sL", "-d", "@-"), files)),
                            origin + "/v3",
                            "-H \"Authorization: ");
        }
        if (passwordFile.isPresent()) {
            addFile(words, "--config", passwordFile.map(file -> file.resolveSibling(LocalAccess.CURL_CONFIG)));
        } else {
            user.ifPresent(name -> words.addAll(List.of("-u", name)));
        }
        words.addAll(files);
        return Shell.SH.line(words);
    }

    public String httpie(Request request) {
        return forTargetShell(httpieLine(request));
    }

    private String httpieLine(Request plain) {
        Request request = Secrets.masked(plain);
        List<String> words = new ArrayList<>(List.of("http"));
        boolean isV3 = isV3(request);
        user.filter(_ -> !isV3 && passwordFile.isEmpty()).ifPresent(name -> words.addAll(List.of("-a", name)));
        if (request.path().equals("/v3/watch")) {
            words.add("--stream");
        }
        // --verify=no must follow the CA file, because HTTPie uses the last --verify option.
        List<String> files = with(tlsFiles("--verify", "--cert", "--cert-key"), ifUnverified("--verify=no"));
        words.addAll(files);
        List<String> items = new ArrayList<>();
        if (request.body().isPresent()) {
            switch (request.body().get()) {
                case Request.Body.Form form
                when isPlainForHttpie(form) -> {
                    words.add("--form");
                    fields(form).forEach(field -> items.add(field.getKey() + "=" + field.getValue()));
                }
                case Request.Body.Form _ -> {
                    words.addAll(List.of("--raw", request.bodyText().orElse("")));
                    items.add(FORM_TYPE);
                }
                case Request.Body.Json json -> words.addAll(List.of("--raw", json.text()));
            }
        }
        words.add(request.method().name());
        words.add(url(request));
        words.addAll(items);
        return isV3
                ? steps(request)
                        .gateway(
                                Shell.SH.line(words),
                                Shell.SH.line(with(with(List.of("http", "-b"), files), List.of("POST"))),
                                endpoint + "/v3",
                                "\"Authorization:")
                : Shell.SH.line(words)
                        + steps(request).storedLogin().map(" -a "::concat).orElse("");
    }

    /** Formats the request for etcdctl in the request's API version; empty if there is no equivalent command. */
    public Optional<String> etcdctl(Request request) {
        return etcdctlLine(request).map(this::forTargetShell);
    }

    private Optional<String> etcdctlLine(Request request) {
        if (isV3(request)) {
            // etcd's own etcdctl has no option for the server name.
            List<String> words =
                    new ArrayList<>(serverName().isPresent() ? programs.e3fx("etcdctl") : programs.etcdctl());
            words.addAll(List.of("--endpoints", endpoint.toString()));
            user.ifPresent(name -> words.addAll(List.of("--user", name)));
            words.addAll(tlsFiles("--cacert", "--cert", "--key"));
            words.addAll(ifUnverified("--insecure-skip-tls-verify"));
            serverName().ifPresent(name -> words.addAll(List.of("--tls-server-name", name)));
            return EtcdctlV3Command.of(request)
                    .map(command -> steps(request).etcdctl("ETCDCTL_API=3 " + Shell.SH.line(words), command));
        }
        // Unlike the v3 command, the v2 command never skips certificate verification, because etcdctl v2 has no such
        // option.
        return EtcdctlCommand.of(request)
                .filter(command -> command.stream().noneMatch(word -> word.indexOf(NUL) >= 0))
                .map(command -> {
                    List<String> words = new ArrayList<>(programs.etcdctl());
                    words.addAll(List.of("--endpoints", endpoint.toString()));
                    user.filter(_ -> passwordFile.isEmpty())
                            .ifPresent(name -> words.addAll(List.of("--username", name)));
                    words.addAll(tlsFiles("--ca-file", "--cert-file", "--key-file"));
                    words.addAll(command);
                    String login = steps(request)
                            .storedLogin()
                            .map("ETCDCTL_USERNAME=%s "::formatted)
                            .orElse("");
                    return login + "ETCDCTL_API=2 " + Shell.SH.line(words);
                });
    }

    private String forTargetShell(String posix) {
        String files = tlsFiles("", "", "").isEmpty() ? "" : ", with the paths of the TLS files there";
        return ssh.map(host -> "# Run on the SSH host " + host + files + "\n" + posix)
                .orElseGet(() -> NativeSyntax.of(posix, os));
    }

    private String url(Request request) {
        return endpoint + request.target();
    }

    private static boolean isV3(Request request) {
        return request.path().startsWith("/v3/");
    }

    private ShellSteps steps(Request request) {
        return new ShellSteps(request, user, passwordFile);
    }

    private List<String> tlsFiles(String ca, String certificate, String key) {
        List<String> words = new ArrayList<>();
        tls.ifPresent(files -> {
            addFile(words, ca, files.trustedCa());
            addFile(words, certificate, files.certificate());
            addFile(words, key, files.key());
        });
        return words;
    }

    private Optional<String> serverName() {
        return endpoint.isSecure() ? tls.flatMap(TlsFiles::serverName) : Optional.empty();
    }

    private List<String> ifUnverified(String option) {
        return tls.isPresent() && tls.get().check() == TlsFiles.Check.OFF ? List.of(option) : List.of();
    }

    private static void addFile(List<String> words, String option, Optional<Path> file) {
        file.ifPresent(path -> words.addAll(List.of(option, path.toString())));
    }

    private static List<String> with(List<String> words, List<String> more) {
        return Stream.concat(words.stream(), more.stream()).toList();
    }

    /**
     * Adds the curl arguments for a form field. If the value needs URL encoding, curl normally does it. A value with a
     * NUL byte is encoded here instead, because an argument cannot contain that byte.
     */
    private static void addData(List<String> words, Map.Entry<String, String> field) {
        String value = field.getValue();
        String name = field.getKey() + "=";
        if (value.matches("[A-Za-z0-9._:/-]*")) {
            words.addAll(List.of("-d", name + value));
        } else if (value.indexOf(NUL) >= 0) {
            words.addAll(List.of("-d", name + URLEncoder.encode(value, StandardCharsets.UTF_8)));
        } else {
            words.addAll(List.of("--data-urlencode", name + value));
        }
    }

    /**
     * Whether the fields can be passed to HTTPie as plain {@code name=value} arguments. They must contain nothing that
     * HTTPie would read as a file name, another separator or a backslash escape.
     */
    private static boolean isPlainForHttpie(Request.Body.Form form) {
        return form.parameters().entrySet().stream()
                .allMatch(field ->
                        field.getKey().matches("[A-Za-z]+") && !field.getValue().matches("(?s)[=@].*|.*[\\\\\0].*"));
    }

    /** Returns the form's fields with {@code value} first, which is the customary order in curl commands for etcd. */
    private static List<Map.Entry<String, String>> fields(Request.Body.Form form) {
        return Stream.concat(
                        form.parameters().entrySet().stream()
                                .filter(f -> f.getKey().equals(VALUE)),
                        form.parameters().entrySet().stream()
                                .filter(f -> !f.getKey().equals(VALUE)))
                .toList();
    }
}
