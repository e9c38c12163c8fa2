package io.e3fx.client.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.cluster.MemberStats;
import io.e3fx.client.connect.ClusterClients;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.DeleteRangeRequest;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;

/** A cluster shared by the tests of a class. Also closes the clients that the tests open. */
abstract class Servers implements AutoCloseable {

    static final Credentials ROOT = new Credentials("root", "r");

    /** A user who may read and write the prefix {@code /app/mine/}, through a role named {@code mine}. */
    static final Credentials ANNA = new Credentials("anna", "pass");

    /** Allows for processes that start on a slow, busy machine. */
    private static final Duration TIMEOUT = Duration.ofSeconds(90);

    private final ClientOptions options;
    private final List<Endpoint> voters = new ArrayList<>();
    private final List<ClusterClient> clients = new ArrayList<>();
    private final Set<ApiVersion> secured = EnumSet.noneOf(ApiVersion.class);

    Servers(ClientOptions options) {
        this.options = options;
    }

    abstract List<Endpoint> launch(int size) throws IOException;

    abstract void destroy(Endpoint member);

    /** Starts a learner, which may not be ready yet. */
    abstract Endpoint addLearner() throws Exception;

    boolean isRealEtcd() {
        return false;
    }

    void start(int size) throws Exception {
        voters.addAll(launch(size));
        V3Client client = v3(options);
        for (Endpoint member : voters) {
            await(member + " is ready", () -> client.via(member).confirm().value());
        }
    }

    void kill(Endpoint member) {
        voters.remove(member);
        destroy(member);
    }

    /** The voters that are running. */
    List<Endpoint> endpoints() {
        return List.copyOf(voters);
    }

    ClientOptions options() {
        return options;
    }

    V3Client v3(ClientOptions custom) {
        return (V3Client) client(ApiVersion.V3, custom);
    }

    ClusterClient client(ApiVersion api, ClientOptions custom) {
        clients.add(ClusterClients.open(api, endpoints(), custom));
        return clients.getLast();
    }

    /** Returns the leader once all running voters agree on it. */
    Endpoint awaitLeader() throws Exception {
        V3Client client = v3(options);
        Map<String, Endpoint> byId = new HashMap<>();
        Set<String> leaders = new HashSet<>();
        await("the voters agree on a leader", () -> {
            leaders.clear();
            for (Endpoint member : voters) {
                MemberStats stats = client.via(member).stats().value();
                byId.put(stats.id(), member);
                leaders.add(stats.leaderId().orElse(""));
            }
            return leaders.size() == 1 && byId.keySet().containsAll(leaders);
        });
        return byId.get(leaders.iterator().next());
    }

    /** Waits for the condition, measuring time with the cluster's clock and retrying failed requests. */
    void await(String what, Callable<Boolean> condition) throws Exception {
        Scheduler clock = options.scheduler();
        long start = clock.nanoTime();
        EtcdException last = null;
        while (clock.since(start).compareTo(TIMEOUT) < 0) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (EtcdException e) {
                last = e;
            }
            clock.sleep(Duration.ofMillis(100));
        }
        throw new AssertionError("timed out: " + what, last);
    }

    void enableAuth() throws Exception {
        enableAuth(ApiVersion.V3);
    }

    /** Creates {@link #ROOT} and {@link #ANNA}, and enables authentication. */
    void enableAuth(ApiVersion api) throws Exception {
        Permission mine =
                new Permission(new Permission.Keys.Prefix(Bytes.of("/app/mine/")), Permission.Access.READ_WRITE);
        apply(
                client(api, options),
                new AccountChange.AddUser(ROOT),
                new AccountChange.GrantRole("root", "root"),
                new AccountChange.AddUser(ANNA),
                new AccountChange.AddRole("mine"),
                new AccountChange.GrantPermission("mine", mine),
                new AccountChange.GrantRole("anna", "mine"),
                new AccountChange.Enable());
        secured.add(api);
    }

    /** Closes the clients, and removes the users, v3 keys and leases. */
    void reset() throws Exception {
        for (ApiVersion api : secured) {
            apply(client(api, options.withCredentials(ROOT)), new AccountChange.Disable());
            apply(
                    client(api, options),
                    new AccountChange.RemoveUser("root"),
                    new AccountChange.RemoveUser("anna"),
                    new AccountChange.RemoveRole("mine"));
        }
        secured.clear();
        V3Client client = v3(options);
        ByteString all = ByteString.copyFrom(new byte[1]);
        client.calls()
                .call(
                        V3Method.DELETE_RANGE,
                        DeleteRangeRequest.newBuilder()
                                .setKey(all)
                                .setRangeEnd(all)
                                .build());
        for (long lease : client.leases().ids()) {
            client.leases().revoke(lease);
        }
        for (Endpoint member : voters) {
            await(member + " has caught up", () -> client.via(member).confirm().value());
        }
        clients.forEach(ClusterClient::close);
        clients.clear();
    }

    private static void apply(ClusterClient client, AccountChange... changes) throws Exception {
        for (AccountChange change : changes) {
            client.accounts().apply(change);
        }
    }

    @Override
    public void close() {
        clients.forEach(ClusterClient::close);
    }
}
