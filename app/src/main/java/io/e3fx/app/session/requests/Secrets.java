package io.e3fx.app.session.requests;

import io.e3fx.client.http.Request;
import java.util.Optional;
import java.util.regex.Pattern;

/** Masks passwords in requests that are displayed or stored. Stateless. */
public final class Secrets {

    private static final Pattern USERS = Pattern.compile("/v[23]/auth/.*");
    private static final Pattern PASSWORD = Pattern.compile("(\"password\"\\s*:\\s*)\"(?:\\\\.|[^\"\\\\])*+\"");

    private Secrets() {}

    /** Returns the request with any password replaced by asterisks. */
    public static Request masked(Request request) {
        if (request.body().isPresent() && request.body().get() instanceof Request.Body.Json json) {
            return new Request(
                    request.method(),
                    request.path(),
                    request.query(),
                    Optional.of(
                            new Request.Body.Json(PASSWORD.matcher(json.text()).replaceAll("$1\"***\""))));
        }
        return request;
    }

    /** Whether the body of a request to this path may hold a password. */
    static boolean mayContainPassword(String path) {
        return USERS.matcher(path).matches();
    }
}
