package io.e3fx.app.cluster.auth;

import static io.e3fx.testkit.ExternalProgram.CURL;
import static io.e3fx.testkit.ExternalProgram.ETCDCTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.app.SharedMembers;
import io.e3fx.app.SharedMembers.Kind;
import io.e3fx.app.copyas.RequestText;
import io.e3fx.app.copyas.RequestText.Program;
import io.e3fx.app.session.ClusterAccounts;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.requests.LoggedRequest;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Credentials;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.RejectedException;
import io.e3fx.client.auth.AccountChange;
import io.e3fx.client.auth.Accounts;
import io.e3fx.client.auth.Accounts.Scope;
import io.e3fx.client.auth.Permission;
import io.e3fx.client.auth.Permission.Keys;
import io.e3fx.client.auth.Role;
import io.e3fx.client.auth.User;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.tree.TreePath;
import io.e3fx.testkit.Needs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Users and roles through both APIs, on our members and on real etcd. */
@Tag("extended")
class ClusterAccountsIT {

    private static final Credentials ROOT = new Credentials("root", "r00t s3cret");
    private static final Credentials ANN = new Credentials("ann", "ann's s3cret");
    private static final Permission WRITING =
            new Permission(new Keys.Prefix(Bytes.of("/app/")), Permission.Access.READ_WRITE);
    private static final Permission READING = new Permission(new Keys.Key(Bytes.of("/one")), Permission.Access.READ);

    /** The changes that create two users: root, and a user who may write below one directory and read one key. */
    private static final List<AccountChange> SETUP = List.of(
            new AccountChange.AddUser(ROOT),
            new AccountChange.AddRole("editors"),
            new AccountChange.GrantPermission("editors", new Permission(WRITING.keys(), Permission.Access.READ)),
            new AccountChange.GrantPermission("editors", WRITING),
            new AccountChange.GrantPermission("editors", READING),
            new AccountChange.AddUser(new Credentials("ann", "the first s3cret")),
            new AccountChange.SetPassword(ANN),
            new AccountChange.GrantRole("ann", "editors"),
            new AccountChange.GrantRole("ann", "editors"));

    private static SharedMembers members;

    private final List<LoggedRequest> sent = new CopyOnWriteArrayList<>();
    private final List<Session> sessions = new ArrayList<>();
    private List<Endpoint> endpoints;

    @BeforeAll
    static void prepareMembers(@TempDir Path folder) {
        members = new SharedMembers(folder);
    }

    @AfterAll
    static void stopMembers() {
        members.close();
    }

    @AfterEach
    void tearDown() {
        sessions.forEach(Session::close);
    }

    private ClusterAccounts start(Kind kind, ApiVersion api) throws Exception {
        endpoints = members.endpoints(kind);
        ClusterAccounts accounts = accounts(access(api));
        if (accounts.read().role("editors").isPresent()) {
            apply(accounts, List.of(new AccountChange.RemoveRole("editors")));
        }
        sent.clear();
        return accounts;
    }

    private ConnectionSettings access(ApiVersion api) {
        return ConnectionSettings.of(endpoints).with(api);
    }

    private static void apply(ClusterAccounts accounts, List<? extends AccountChange> changes) throws Exception {
        for (AccountChange change : changes) {
            accounts.apply(change);
        }
    }

    private ClusterAccounts accounts(ConnectionSettings access) {
        Session session = new Session(access, _ -> {}, _ -> {}, sent::add, _ -> {}, new PasswordGuard.Sightings());
        sessions.add(session);
        return session.accounts().orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"OURS,V2", "OURS,V3", "ETCD,V2", "ETCD,V3"})
    void rolesDetermineWhichAccountsAreVisible(Kind kind, ApiVersion api) throws Exception {
        ClusterAccounts nobody = start(kind, api);
        assertThat(nobody.read().isEnabled()).isFalse();
        apply(nobody, SETUP);
        assertThatThrownBy(() -> apply(nobody, List.of(new AccountChange.AddUser(ANN))))
                .isInstanceOf(RejectedException.class);
        Accounts made = nobody.read();
        assertThat(made.user("ann")).contains(new User("ann", List.of("editors")));
        assertThat(made.role("editors")).contains(new Role("editors", List.of(WRITING, READING)));

        apply(nobody, AccountForm.enableAuthChanges(made, ROOT.password()));
        assertThat(nobody.read().scope()).isEqualTo(Scope.NONE);
        ClusterAccounts root = accounts(access(api).withCredentials(ROOT, made));
        Accounts on = root.read();
        assertThat(on.isEnabled()).isTrue();
        assertThat(on.scope()).isEqualTo(Scope.ALL);
        assertThat(on.user("root")).contains(new User("root", List.of("root")));

        ConnectionSettings hers = access(api).withCredentials(ANN, on);
        assertThat(hers.start()).isEqualTo(api == ApiVersion.V2 ? TreePath.of("/app") : TreePath.ROOT);
        Accounts own = accounts(hers).read();
        assertThat(own.isEnabled()).isTrue();
        assertThat(own.scope()).isEqualTo(api == ApiVersion.V2 ? Scope.NONE : Scope.OWN);
        assertThat(own.role("editors")).isEqualTo(api == ApiVersion.V2 ? Optional.empty() : made.role("editors"));

        apply(
                root,
                List.of(
                        new AccountChange.RevokePermission("editors", READING),
                        new AccountChange.RevokeRole("ann", "editors"),
                        new AccountChange.Disable()));
        Accounts off = nobody.read();
        assertThat(off.isEnabled()).isFalse();
        assertThat(off.user("ann")).contains(new User("ann", List.of()));
        assertThat(off.role("editors")).contains(new Role("editors", List.of(WRITING)));
        apply(nobody, List.of(new AccountChange.RemoveUser("ann"), new AccountChange.RemoveRole("editors")));
        assertThat(nobody.read().user("ann")).isEmpty();
        assertThat(nobody.read().role("editors")).isEmpty();
        assertThat(sent).isNotEmpty().noneMatch(request -> request.toString().contains("s3cret"));
    }

    @ParameterizedTest
    @CsvSource({"OURS,V3", "ETCD,V3"})
    void rangeWithSeveralEntriesIsOnePermissionThatAGrantReplaces(Kind kind, ApiVersion api) throws Exception {
        ClusterAccounts accounts = start(kind, api);
        Permission key = new Permission(new Keys.Key(Bytes.of("/app/")), Permission.Access.READ);
        Permission reading = new Permission(WRITING.keys(), Permission.Access.READ);
        apply(accounts, List.of(new AccountChange.AddRole("editors")));
        for (Permission permission : List.of(key, reading, WRITING)) {
            accounts.apply(new AccountChange.GrantPermission("editors", permission));
        }
        Role role = accounts.read().role("editors").orElseThrow();
        assertThat(role.permissions()).containsExactly(key, WRITING);

        // Without the key, the prefix has the first entry, which is the only one that etcd replaces.
        accounts.apply(new AccountChange.RevokePermission("editors", key));
        apply(accounts, new Grant(accounts.read().role("editors").orElseThrow(), reading, true).changes());

        assertThat(accounts.read().role("editors")).contains(new Role("editors", List.of(reading)));
    }

    @ParameterizedTest
    @CsvSource({"OURS,V3", "ETCD,V3"})
    void permissionRangesRoundTrip(Kind kind, ApiVersion api) throws Exception {
        ClusterAccounts accounts = start(kind, api);
        List<Permission> permissions = List.of(
                new Permission(new Keys.Prefix(Bytes.of("")), Permission.Access.READ),
                new Permission(new Keys.Range(Bytes.of("a"), Bytes.of("c")), Permission.Access.WRITE),
                new Permission(new Keys.Range(Bytes.of("x"), Bytes.of("")), Permission.Access.READ),
                new Permission(new Keys.Key(Bytes.parse("\"\\xff\"")), Permission.Access.READ_WRITE));
        List<AccountChange> changes = new ArrayList<>();
        changes.add(new AccountChange.AddRole("r"));
        permissions.forEach(permission -> changes.add(new AccountChange.GrantPermission("r", permission)));
        apply(accounts, changes);
        assertThat(accounts.read().role("r").orElseThrow().permissions())
                .containsExactlyInAnyOrderElementsOf(permissions);
        apply(
                accounts,
                permissions.stream()
                        .<AccountChange>map(one -> new AccountChange.RevokePermission("r", one))
                        .toList());
        assertThat(accounts.read().role("r")).contains(new Role("r", List.of()));
    }

    /**
     * Creates and deletes a role. Then converts the requests that created it into curl or etcdctl commands, and runs
     * those in a shell.
     */
    @ParameterizedTest
    @CsvSource({
        "OURS,V2,CURL",
        "OURS,V3,CURL",
        "OURS,V2,ETCDCTL",
        "OURS,V3,ETCDCTL",
        "ETCD,V2,ETCDCTL",
        "ETCD,V3,ETCDCTL"
    })
    @Needs({CURL, ETCDCTL})
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX shell")
    void requestsCopiedAsShellCommandsRecreateRole(Kind kind, ApiVersion api, Program program) throws Exception {
        ClusterAccounts accounts = start(kind, api);
        apply(
                accounts,
                List.of(
                        new AccountChange.AddRole("editors"),
                        new AccountChange.GrantPermission("editors", READING),
                        new AccountChange.GrantPermission("editors", WRITING)));
        List<LoggedRequest> changes =
                sent.stream().filter(one -> !one.request().isRead()).toList();
        Optional<Role> made = accounts.read().role("editors");
        apply(accounts, List.of(new AccountChange.RemoveRole("editors")));
        for (LoggedRequest one : changes) {
            String line =
                    new RequestText(one.endpoint()).line(program, one.request()).orElseThrow();
            Process shell = new ProcessBuilder("sh", "-c", line)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            assertThat(shell.waitFor()).as(line).isZero();
        }
        assertThat(accounts.read().role("editors")).isPresent().isEqualTo(made);
    }
}
