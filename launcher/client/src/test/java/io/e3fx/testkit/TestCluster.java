package io.e3fx.testkit;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.Credentials;
import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.connect.ClusterClients;
import io.e3fx.client.http.Request;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.V2Client;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import io.e3fx.node.machine.Command;
import io.e3fx.node.machine.DataFormat;
import io.e3fx.node.machine.State;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Expiry;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.KeyPath;
import io.e3fx.node.v3.Alarm;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.KeyValue;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3Outcome;
import io.e3fx.node.v3.V3PasswordHash;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.node.v3.V3Request;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.springframework.security.crypto.bcrypt.BCrypt;

/**
 * A cluster in this process, with members {@code m1}, {@code m2} and so on; {@code m1} is the initial leader. The
 * methods for v3 keys, leases and users act on the committed state, so they need no quorum or permission, and do not
 * block. Thread-safe.
 */
public final class TestCluster {

    public static final Credentials ROOT = new Credentials("root", "root-password");

    /** The lowest cost that bcrypt allows. */
    static final int BCRYPT_COST = 4;

    private static final Duration HEARTBEAT = Duration.ofMillis(500);

    private final TestKit kit;
    private final String token;
    private final String namePrefix;
    private final MemberFlags flags;
    private final ReplicatedLog log;
    private final List<TestMember> members = new CopyOnWriteArrayList<>();
    private final Traffic traffic;
    private final AtomicLong lastLease = new AtomicLong(0x1000);

    TestCluster(TestKit kit, String token, String namePrefix, int size, MemberFlags flags) {
        this.namePrefix = namePrefix;
        this.kit = kit;
        this.token = token;
        this.flags = flags;
        traffic = new Traffic(kit.clock());
        List<String> names =
                IntStream.rangeClosed(1, size).mapToObj(i -> namePrefix + i).toList();
        Membership membership =
                Membership.initial(names.stream().collect(Collectors.toMap(name -> name, this::peerUrls)), token);
        State start = State.initial(membership)
                .apply(new Command.RaiseFormat(DataFormat.TWO, now()))
                .next();
        log = new ReplicatedLog(start, MemberId.initial(peerUrls(names.getFirst()), token), kit.clock());
        names.forEach(this::start);
        log.commit(new Command.DecideClusterVersion("3.4.0", now()));
        exchangeHeartbeats();
    }

    /**
     * Returns a member's peer URLs. All members get the same host, so that they appear to be on one machine. Otherwise
     * the app would not use their loopback client URLs.
     */
    private List<MemberUrl> peerUrls(String name) {
        return List.of(new MemberUrl(
                "http://peers.invalid:" + (2380 + Integer.parseInt(name.substring(namePrefix.length())))));
    }

    private TestMember start(String name) {
        members.add(
                new TestMember(this, kit.clock(), MemberId.initial(peerUrls(name), token), name, kit.freeEndpoint()));
        return members.getLast();
    }

    private void exchangeHeartbeats() {
        members.forEach(member -> members.forEach(member::exchangeHeartbeat));
        kit.clock().schedule(HEARTBEAT, this::exchangeHeartbeats);
    }

    public List<TestMember> members() {
        return List.copyOf(members);
    }

    public TestMember member(String name) {
        return members.stream()
                .filter(member -> member.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public List<Endpoint> endpoints() {
        return members.stream().map(TestMember::endpoint).toList();
    }

    /** The address of the first member. */
    public String url() {
        return endpoints().getFirst().toString();
    }

    public Optional<TestMember> leader() {
        return members.stream()
                .filter(member -> log.leadership().leader().equals(Optional.of(member.id())))
                .findFirst();
    }

    public void changeLeader(TestMember next) {
        log.elect(next.id());
    }

    public TestMember addLearner() {
        String name =
                namePrefix + (members.size() + state().membership().removed().size() + 1);
        log.commit(new Command.AddLearner(MemberId.initial(peerUrls(name), token), peerUrls(name), now()));
        return start(name);
    }

    /** Removes a member from the membership, and stops it. */
    public void remove(TestMember member) {
        log.commit(new Command.RemoveMember(member.id(), now()));
        member.kill();
        members.remove(member);
        member.server().close();
    }

    /** Starts a separate, empty cluster with the same cluster and member IDs. */
    public TestCluster twin() {
        return kit.add(new TestCluster(
                kit, token, namePrefix, state().membership().voters().size(), flags));
    }

    public Traffic traffic() {
        return traffic;
    }

    /** Returns the committed state. It is immutable, so it can serve as a backup for {@link #restore}. */
    public State state() {
        return log.applied().state();
    }

    /** Kills all members, and starts them with an earlier {@link #state}. */
    public void restore(State backup) {
        members.forEach(TestMember::kill);
        log.reset(backup);
        members.forEach(TestMember::start);
    }

    /**
     * Returns a client whose requests bypass {@link #traffic}. A v3 client logs in as root if authentication is
     * enabled. The client need not be closed.
     */
    public ClusterClient otherClient(ApiVersion api) {
        ClientOptions options = kit.unobservedOptions();
        return ClusterClients.open(api, endpoints(), api == ApiVersion.V3 ? options.withCredentials(ROOT) : options);
    }

    /**
     * Sends a request as curl would, bypassing {@link #traffic}, and returns the response body.
     *
     * @param body a form, JSON, or empty
     */
    public String http(String method, String target, String body) {
        try (V2Client client = new V2Client(endpoints(), kit.unobservedOptions())) {
            return client.send(Request.parse(method, target, Optional.of(body).filter(text -> !text.isEmpty())))
                    .body();
        } catch (EtcdException | InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    public long revision() {
        return state().v3().revision();
    }

    public void put(String key, String value) {
        put(key, value, 0);
    }

    public void put(String key, String value, long lease) {
        put(Bytes.of(key), Bytes.of(value), lease);
    }

    public void put(Bytes key, Bytes value, long lease) {
        commit(new V3Request.Put(
                ByteString.owning(key.toArray()), ByteString.owning(value.toArray()), lease, Set.of()));
    }

    /** Sets a v2 key in the committed state. */
    public void putV2(String key, String value) {
        var content = new Content.Value(io.e3fx.node.v2.Bytes.of(value));
        log.commit(new Command.V2Write(
                new KeyCommand.Set(KeyPath.parse(Bytes.of(key).toArray()), content, Expiry.NEVER), now()));
    }

    public void delete(String key) {
        commit(new V3Request.DeleteRange(KeyRange.of(ByteString.of(key)), Set.of()));
    }

    public void deletePrefix(String prefix) {
        commit(new V3Request.DeleteRange(prefix(prefix), Set.of()));
    }

    public Optional<KeyValue> entry(String key) {
        return state().v3().keyspace().get(ByteString.of(key));
    }

    public Optional<String> value(String key) {
        return entry(key).map(entry -> new String(entry.value().unsafeArray(), StandardCharsets.UTF_8));
    }

    /** All v3 keys, in order. */
    public List<KeyValue> entries() {
        return List.copyOf(state().v3().keyspace().range(KeyRange.ALL));
    }

    public void compact(long revision) {
        commit(new V3Request.Compact(revision));
    }

    /** Grants a lease, which expires when the clock has advanced far enough. */
    public long grantLease(Duration ttl) {
        long id = lastLease.incrementAndGet();
        commit(new V3Request.LeaseGrant(id, ttl.toSeconds()));
        return id;
    }

    /** Deletes a lease and its keys immediately. To clients, this looks like an expiry. */
    public void expireLease(long id) {
        commit(new V3Request.LeaseRevoke(id));
    }

    public void raiseAlarm(TestMember member, Alarm.Kind kind) {
        commit(new V3Request.Arm(new Alarm(member.id().value(), kind)));
    }

    /** Creates {@link #ROOT} and enables v3 authentication. */
    public void enableAuth() {
        addUser(ROOT.user());
        commit(new V3AuthChange.Enable());
    }

    /** Creates a v3 user with a role of the same name, which may read and write these prefixes. */
    public Credentials addUser(String name, String... prefixes) {
        Credentials user = new Credentials(name, name + "-password");
        commit(new V3AuthChange.AddUser(name, Optional.of(hash(user.password()))));
        commit(new V3AuthChange.AddRole(name));
        commit(new V3AuthChange.GrantRole(name, name));
        Stream.of(prefixes).forEach(prefix -> grant(name, V3Permission.Type.READWRITE, prefix));
        return user;
    }

    /** Changes a v3 user's password, which invalidates that user's tokens. */
    public void changePassword(String user, String password) {
        commit(new V3AuthChange.ChangePassword(user, hash(password)));
    }

    private static V3PasswordHash hash(String password) {
        return new V3PasswordHash(BCrypt.hashpw(password, BCrypt.gensalt(BCRYPT_COST)));
    }

    public void grant(String role, V3Permission.Type access, String prefix) {
        commit(new V3AuthChange.GrantPermission(role, new V3Permission(access, prefix(prefix))));
    }

    /** Commits an arbitrary v3 request, which must succeed. */
    public void commit(V3Request<?> request) {
        require(log.commit(new Command.V3Operation<>(request, now())).outcome());
    }

    public void commit(V3AuthChange change) {
        require(log.commit(new Command.ChangeV3Auth(change, new Caller.Member(), now()))
                .outcome());
    }

    private static void require(V3Outcome<?> outcome) {
        if (outcome instanceof V3Outcome.Rejected<?> rejected) {
            throw new IllegalStateException("rejected: " + rejected.rejection());
        }
    }

    /**
     * Returns the range of keys with this prefix. UTF-8 never contains 0xff, so incrementing the last byte cannot
     * overflow.
     */
    private static KeyRange prefix(String prefix) {
        byte[] end = prefix.getBytes(StandardCharsets.UTF_8);
        end[end.length - 1]++;
        return new KeyRange(ByteString.of(prefix), ByteString.owning(end));
    }

    MemberFlags flags() {
        return flags;
    }

    ReplicatedLog log() {
        return log;
    }

    private Instant now() {
        return kit.clock().instant();
    }
}
