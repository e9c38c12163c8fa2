package io.e3fx.app.terminal;

import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.eject.Quoting;
import io.e3fx.launcher.client.http.RawRequest;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a shell has to do before a request of the v3 API: ask for the password, log in, and grant the lease that stands in the
 * request as a negative number of seconds ({@link io.e3fx.launcher.client.v3.KeyCalls}). Immutable.
 *
 * @param request to the API
 * @param user who asks; absent: nobody
 */
public record ShellSteps(RawRequest request, Optional<String> user) {

    private static final Pattern NEW_LEASE = Pattern.compile("\"lease\":\"-([0-9]+)\"");

    /**
     * A line for the JSON gateway. All is taken out of its answers by {@code sed}, which every shell has.
     *
     * @param line the request, as nobody
     * @param post sends what it reads to the address behind it, and writes the answer
     * @param url of the gateway
     * @param header names the token: what is to stand before it
     */
    String gateway(String line, String post, String url, String header) {
        String asUser = user.isPresent() ? " " + header + "$TOKEN\"" : "";
        StringBuilder steps = new StringBuilder();
        user.ifPresent(name -> steps.append("TOKEN=$({ ")
                .append(askPassword(name))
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
     * A line for etcdctl, which asks for the password by itself where it reads nothing else.
     *
     * @param program with all that stands before a command
     */
    String etcdctl(String program, EtcdctlV3Command command) {
        String line = program + " " + String.join(" ", command.words());
        if (!command.input().isEmpty()) {
            line = "printf '%s\\n' " + String.join(" ", command.input()) + " | " + line;
        }
        Matcher lease = NEW_LEASE.matcher(request.bodyText().orElse(""));
        boolean isGranted = lease.find();
        if (isGranted) {
            line = "LEASE=$(%s lease grant %s | cut -d' ' -f2); ".formatted(program, lease.group(1)) + line;
        }
        boolean isAsked = user.isPresent() && (isGranted || !command.input().isEmpty());
        return isAsked
                ? "(ETCDCTL_PASSWORD=$(%s); export ETCDCTL_PASSWORD; %s)".formatted(askPassword(user.get()), line)
                : line;
    }

    private static String askPassword(String user) {
        return "printf %s >&2; stty -echo; head -n 1; stty echo; echo >&2"
                .formatted(Quoting.sh("Password of " + user.replace("%", "%%") + ": "));
    }

    /** Makes of a password what the gateway wants to log in. */
    private static String credentials(String user) {
        String json = JsonObject.EMPTY.with("name", user).toString();
        String start = json.substring(0, json.length() - 1);
        return "s/[\"\\\\]/\\\\&/g; s/.*/%s,\"password\":\"&\"}/"
                .formatted(start.replace("\\", "\\\\").replace("/", "\\/"));
    }
}
