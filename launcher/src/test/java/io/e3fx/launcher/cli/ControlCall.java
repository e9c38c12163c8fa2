package io.e3fx.launcher.cli;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/** Calls the control API as a user's test does. */
final class ControlCall {

    private ControlCall() {}

    /** Returns the response's status and body, separated by a space. */
    static String post(Map<String, String> variables, String target) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(variables.get("E3FX_CONTROL_URL") + target))
                .header("Authorization", "Bearer " + variables.get("E3FX_CONTROL_TOKEN"))
                .POST(HttpRequest.BodyPublishers.noBody())
                .build();
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return response.statusCode() + " " + response.body().strip();
        }
    }
}
