package io.e3fx.launcher.bench;

import io.e3fx.client.ClientOptions;
import io.e3fx.client.transport.Endpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Benchmarks a cluster through the v2 API. */
final class MeasuredV2 extends MeasuredCluster {

    MeasuredV2(Endpoint leader, Optional<Endpoint> follower, ClientOptions options) {
        super(leader, follower, options);
    }

    @Override
    public Generator prepare(Load load, int connections) throws IOException, InterruptedException {
        Endpoint member = memberFor(load);
        return switch (load) {
            case PUT, PUT_FOLLOWER -> generator(member, connections, puts(member));
            case GET -> reads(member, connections, "");
            case QUORUM_GET, QUORUM_GET_FOLLOWER -> reads(member, connections, "?quorum=true");
            case TXN, WATCH, LEASE, RANGE -> throw new IllegalArgumentException(load + " is not a v2 workload");
        };
    }

    private Generator reads(Endpoint member, int connections, String query) throws IOException, InterruptedException {
        send(puts(leader()).getFirst());
        return generator(member, connections, List.of(request(member, "GET", "0" + query, "")));
    }

    @Override
    public void clean() throws IOException, InterruptedException {
        send(puts(leader()).getFirst());
        send(request(leader(), "DELETE", "?recursive=true", ""));
    }

    private void send(byte[] encodedRequest) throws IOException, InterruptedException {
        try (Generator generator = generator(leader(), 1, List.of(encodedRequest))) {
            var _ = generator.sendAll();
        }
    }

    private Generator generator(Endpoint member, int connections, List<byte[]> requests) throws IOException {
        return new Generator(requests, connections, () -> new V2Connection(member, options.tls()));
    }

    /** Returns one PUT request per key. */
    private List<byte[]> puts(Endpoint member) {
        return IntStream.range(0, KEYS)
                .mapToObj(i -> request(member, "PUT", Integer.toString(i), "value=" + VALUE))
                .toList();
    }

    private byte[] request(Endpoint member, String method, String key, String form) {
        String text = method
                + " /v2/keys"
                + PREFIX
                + key
                + " HTTP/1.1\r\nHost: "
                + member.authority()
                + options.credentials()
                        .map(user -> "\r\nAuthorization: " + user.header())
                        .orElse("")
                + (form.isEmpty()
                        ? ""
                        : "\r\nContent-Type: application/x-www-form-urlencoded\r\nContent-Length: " + form.length())
                + "\r\n\r\n"
                + form;
        return text.getBytes(StandardCharsets.US_ASCII);
    }
}
