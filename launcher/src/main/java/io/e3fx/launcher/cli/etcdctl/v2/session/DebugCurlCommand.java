package io.e3fx.launcher.cli.etcdctl.v2.session;

import java.net.URI;
import java.util.Optional;

/** Formats a request as the curl command that {@code --debug} prints. */
final class DebugCurlCommand {

    private DebugCurlCommand() {}

    static String of(String method, URI url, Optional<String> body) {
        String data = body.map(text -> " -d \"" + text.replace("\\", "\\\\").replace("\"", "\\\"") + "\"")
                .orElse("");
        return "cURL Command: curl -X " + method + " " + url + data;
    }
}
