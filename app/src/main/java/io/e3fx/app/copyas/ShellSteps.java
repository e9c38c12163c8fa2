package io.e3fx.app.copyas;

import io.e3fx.client.http.Request;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.eject.Quoting;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Generates the shell commands that must run before a copied v3 request: they prompt for the password, log in, and
 * grant a new lease. Immutable.
 *
 * @param request the v3 request. If it needs a new lease, its lease ID is a placeholder: the negated TTL in seconds
 *     (see {@code KeyCalls}). The generated commands replace it with the granted lease's ID.
 * @param user empty for anonymous requests
 * @param passwordFile the file with the user's password; empty to prompt
 */
public record ShellSteps(Request request, Optional<String> user, Optional<Path> passwordFile) {

    private static final Pattern NEW_LEASE = Pattern.compile("\"lease\":\"-([0-9]+)\"");

    /**
     * Builds a shell command for the JSON gateway, preceded by a login and a lease grant if they are needed. The token
     * and the lease ID are extracted with {@code sed}, because it is available everywhere.
     *
     * @param line the command without authentication
     * @param post a command that posts its standard input and prints the response; this method appends the URL
     * @param url the gateway's base URL
     * @param header the argument that sets the Authorization header; this method appends the token and the closing
     *     quote
     */
    String gateway(String line, String post, String url, String header) {
        String asUser = user.isPresent() ? " " + header + "$TOKEN\"" : "";
        StringBuilder steps = new StringBuilder();
        user.ifPresent(name -> steps.append("TOKEN=$({ ")
                .append(printPassword().orElseGet(() -> promptForPassword(name)))
                .append("; } | sed ")
                .append(Quoting.sh(credentials(name)))
                .append(" | %s %s/auth/authenticate".formatted(post, url))
                .append(" | sed 's/.*\"token\":\"\\([^\"]*\\).*/\\1/'); "));
        Matcher lease = NEW_LEASE.matcher(line);
        if (!lease.find()) {
            return steps + line + asUser;
        }
        steps.append("LEASE=$(echo '{\"TTL\":%s}'".formatted(lease.group(1)))
                .append(" | %s %s/lease/grant%s".formatted(post, url, asUser))
                .append(" | sed 's/.*\"ID\":\"\\([0-9]*\\).*/\\1/'); ");
        return steps + lease.replaceAll("\"lease\":\"'\\$LEASE'\"") + asUser;
    }

    /**
     * Builds an etcdctl command. Normally etcdctl prompts for the password. The shell prompts instead if data is piped
     * to etcdctl, or if another etcdctl call must first grant a lease.
     *
     * @param invocation the etcdctl invocation up to the subcommand
     */
    String etcdctl(String invocation, EtcdctlV3Command command) {
        String program =
                printPassword().map("ETCDCTL_PASSWORD=\"$(%s)\" "::formatted).orElse("") + invocation;
        String line = program + " " + String.join(" ", command.words());
        if (!command.input().isEmpty()) {
            line = "printf '%s\\n' " + String.join(" ", command.input()) + " | " + line;
        }
        Matcher lease = NEW_LEASE.matcher(request.bodyText().orElse(""));
        boolean isGranted = lease.find();
        if (isGranted) {
            line = "LEASE=$(%s lease grant %s | cut -d' ' -f2); ".formatted(program, lease.group(1)) + line;
        }
        boolean promptsForPassword = user.isPresent()
                && passwordFile.isEmpty()
                && (isGranted || !command.input().isEmpty());
        return promptsForPassword
                ? "(ETCDCTL_PASSWORD=$(%s); export ETCDCTL_PASSWORD; %s)".formatted(promptForPassword(user.get()), line)
                : line;
    }

    /** Returns a shell word that expands to {@code USER:PASSWORD}, if the password is in a file. */
    Optional<String> storedLogin() {
        return user.flatMap(name -> printPassword().map(print -> Quoting.sh(name) + ":\"$(" + print + ")\""));
    }

    private Optional<String> printPassword() {
        return passwordFile.map(file -> "cat " + Quoting.sh(file.toString()));
    }

    private static String promptForPassword(String user) {
        return "printf %s >&2; stty -echo; head -n 1; stty echo; echo >&2"
                .formatted(Quoting.sh("Password of " + user.replaceAll("[%\\\\]", "$0$0") + ": "));
    }

    /** Returns a sed script that turns a password into the gateway's login request. */
    private static String credentials(String user) {
        String json = JsonObject.EMPTY.with("name", user).toString();
        String start = json.substring(0, json.length() - 1);
        return "s/[\"\\\\]/\\\\&/g; s/.*/%s,\"password\":\"&\"}/"
                .formatted(start.replace("\\", "\\\\").replace("/", "\\/"));
    }
}
