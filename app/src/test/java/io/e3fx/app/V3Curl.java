package io.e3fx.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Calls the v3 API with curl, as an external client would.
 *
 * @param options extra curl options, for a server that requires authentication
 */
public record V3Curl(String url, List<String> options) {

    private static final Pattern VALUE = Pattern.compile("\"value\":\"([^\"]*)\"");

    public void put(String key, String value) {
        call("kv/put", "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(base64(key), base64(value)));
    }

    /** The key's value; empty if there is none. */
    public String get(String key) {
        Matcher value = VALUE.matcher(call("kv/range", "{\"key\":\"%s\"}".formatted(base64(key))));
        return value.find() ? new String(Base64.getDecoder().decode(value.group(1)), UTF_8) : "";
    }

    public String call(String method, String request) {
        List<String> arguments = new ArrayList<>(options);
        arguments.addAll(List.of(url + "/v3/" + method, "-d", request));
        String response = ProcessDriver.curl(arguments.toArray(String[]::new));
        assertThat(response).startsWith("{");
        return response;
    }

    public static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
}
