package io.e3fx.launcher.client.http;

import io.e3fx.launcher.client.ClientOptions;
import io.e3fx.launcher.client.Credentials;
import io.e3fx.launcher.client.Endpoint;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.RefusedException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Asks etcd's v3 API through its JSON gateway. A method is named by its path below {@code /v3/}, such as {@code kv/range};
 * messages are those of the API. It asks one endpoint after the other until one answers; a write goes to the next one only
 * when it was surely not sent. Confined to one thread.
 */
public final class GatewayClient implements AutoCloseable {

    private static final String ROOT = "/v3/";

    /** The paths of methods that change nothing. */
    static final Set<String> READS = Set.of(
            ROOT + "kv/range",
            ROOT + "watch",
            ROOT + "lease/keepalive",
            ROOT + "lease/timetolive",
            ROOT + "lease/leases",
            ROOT + "cluster/member/list",
            ROOT + "maintenance/status",
            ROOT + "auth/authenticate");

    private final ClientOptions options;
    private final List<Endpoint> endpoints;
    private Transport transport;

    /** Creates it without a user; {@link #logIn} uses the credentials of the options. */
    public GatewayClient(List<Endpoint> endpoints, ClientOptions options) {
        this.options = options;
        this.endpoints = endpoints;
        this.transport = new Transport(options, Optional.empty());
    }

    /**
     * Logs in as the user of the options.
     *
     * @throws RefusedException when there is no such user, the password is wrong, or authentication is disabled
     */
    public void logIn() throws EtcdException, InterruptedException {
        if (options.credentials().isPresent()) {
            Credentials user = options.credentials().get();
            JsonObject names = JsonObject.EMPTY.with("name", user.user()).with("password", user.password());
            String token = ask("auth/authenticate", names).text("token");
            transport.close();
            transport = new Transport(options, Optional.of(token));
        }
    }

    /** Asks and reads the whole answer. */
    public JsonObject ask(String method, JsonObject question) throws EtcdException, InterruptedException {
        return ask(endpoints, method, question);
    }

    /** The same for one endpoint. */
    public JsonObject askAt(Endpoint endpoint, String method, JsonObject question)
            throws EtcdException, InterruptedException {
        return ask(List.of(endpoint), method, question);
    }

    private JsonObject ask(List<Endpoint> asked, String method, JsonObject question)
            throws EtcdException, InterruptedException {
        return new Failover(asked, transport)
                .ask(request(method, question), answer -> answer.json(JsonObject::read))
                .value();
    }

    /** Asks for a stream of messages. */
    public GatewayStream open(String method, JsonObject question) throws EtcdException, InterruptedException {
        return new GatewayStream(new Failover(endpoints, transport).open(request(method, question)));
    }

    private static Request request(String method, JsonObject question) {
        return Request.of(Request.Method.POST, ROOT + method).json(question.toString());
    }

    /** Ends what is under way. */
    @Override
    public void close() {
        transport.close();
    }
}
