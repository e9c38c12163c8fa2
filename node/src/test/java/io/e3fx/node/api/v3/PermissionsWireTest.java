package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import io.e3fx.messages.AuthProto;
import io.e3fx.messages.AuthStatusRequest;
import io.e3fx.messages.AuthStatusResponse;
import io.e3fx.messages.AuthUserAddRequest;
import io.e3fx.messages.AuthUserAddResponse;
import io.e3fx.messages.AuthUserChangePasswordRequest;
import io.e3fx.messages.AuthUserChangePasswordResponse;
import io.e3fx.messages.AuthUserListRequest;
import io.e3fx.messages.AuthUserListResponse;
import io.e3fx.messages.AuthenticateRequest;
import io.e3fx.messages.AuthenticateResponse;
import io.e3fx.messages.ClusterProto;
import io.e3fx.messages.ElectionProto;
import io.e3fx.messages.KvProto;
import io.e3fx.messages.LeaseKeepAliveRequest;
import io.e3fx.messages.LeaseKeepAliveResponse;
import io.e3fx.messages.LeaseProto;
import io.e3fx.messages.LockProto;
import io.e3fx.messages.MaintenanceProto;
import io.e3fx.messages.PutRequest;
import io.e3fx.messages.PutResponse;
import io.e3fx.messages.RangeRequest;
import io.e3fx.messages.RangeResponse;
import io.e3fx.node.api.http.grpc.ListeningClient;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3PasswordHash;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.node.v3.V3Request;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.ratis.thirdparty.io.grpc.MethodDescriptor.MethodType;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.security.crypto.bcrypt.BCrypt;

/** Tests permissions over gRPC. User "ann" can read and write key "a". */
@Timeout(60)
class PermissionsWireTest {
    private static final io.e3fx.node.v3.ByteString A = io.e3fx.node.v3.ByteString.of("a");

    private static final AuthUserAddResponse ADDED = AuthUserAddResponse.getDefaultInstance();
    private static final AuthenticateResponse LOGGED_IN = AuthenticateResponse.getDefaultInstance();

    private V3Server server;

    @BeforeEach
    void start() throws Exception {
        server = V3Server.start(System::nanoTime);
        server.apply(new V3AuthChange.AddUser("root", Optional.of(quickHash("root"))));
        server.apply(new V3AuthChange.AddUser("ann", Optional.of(quickHash("ann"))));
        server.apply(new V3AuthChange.GrantRole("root", "root"));
        server.apply(new V3AuthChange.AddRole("r"));
        server.apply(
                new V3AuthChange.GrantPermission("r", new V3Permission(V3Permission.Type.READWRITE, KeyRange.of(A))));
        server.apply(new V3AuthChange.GrantRole("ann", "r"));
        server.apply(new V3AuthChange.Enable());
    }

    /** Hashes with the minimum bcrypt cost. */
    private static V3PasswordHash quickHash(String password) {
        return new V3PasswordHash(BCrypt.hashpw(password, BCrypt.gensalt(4)));
    }

    @AfterEach
    void stop() {
        server.close();
    }

    /**
     * Returns the methods to test. Omits Health, which is public, and Watch, which reports a denial in a response
     * message (recorded case auth-watch-no-token).
     */
    private static Stream<MethodDescriptor> methods() {
        return Stream.of(
                        AuthProto.getDescriptor(),
                        ClusterProto.getDescriptor(),
                        ElectionProto.getDescriptor(),
                        KvProto.getDescriptor(),
                        LeaseProto.getDescriptor(),
                        LockProto.getDescriptor(),
                        MaintenanceProto.getDescriptor())
                .map(FileDescriptor::getServices)
                .flatMap(List::stream)
                .flatMap(service -> service.getMethods().stream());
    }

    @Test
    void everyMethodRejectsAnonymousCaller() {
        assertThat(methods()).hasSizeGreaterThan(30).allSatisfy(method -> {
            ListeningClient<DynamicMessage, DynamicMessage> call = server.call(
                    method.getService().getFullName() + "/" + method.getName(),
                    type(method),
                    DynamicMessage.getDefaultInstance(method.getInputType()),
                    DynamicMessage.getDefaultInstance(method.getOutputType()));
            call.halfClose();

            assertThat(call.end().getCode()).isNotEqualTo(Status.Code.OK);
        });
    }

    private static MethodType type(MethodDescriptor method) {
        if (method.isClientStreaming()) {
            return MethodType.BIDI_STREAMING;
        }
        return method.isServerStreaming() ? MethodType.SERVER_STREAMING : MethodType.UNARY;
    }

    @Test
    void acceptsTokenUnderEitherMetadataKey() throws Exception {
        String token = login("ann", "ann");
        assertThat(token).matches("[A-Za-z]{16}\\.[0-9]+");

        for (String name : List.of("token", "authorization")) {
            assertThat(put("a", Map.of(name, token))).isEqualTo("OK ");
            assertThat(put("b", Map.of(name, token))).isEqualTo("PERMISSION_DENIED etcdserver: permission denied");
            assertThat(put("a", Map.of(name, "x" + token))).isEqualTo("UNAUTHENTICATED etcdserver: invalid auth token");
        }
        assertThat(put("a", Map.of())).isEqualTo("INVALID_ARGUMENT etcdserver: user name is empty");
    }

    @Test
    void revokedPermissionNoLongerApplies() throws Exception {
        Map<String, String> ann = Map.of("token", login("ann", "ann"));
        assertThat(put("a", ann)).isEqualTo("OK ");
        assertThat(read("a", ann)).isEqualTo("OK ");

        server.apply(new V3AuthChange.RevokePermission("r", KeyRange.of(A)));

        assertThat(put("a", ann)).isEqualTo("PERMISSION_DENIED etcdserver: permission denied");
        assertThat(read("a", ann)).isEqualTo("PERMISSION_DENIED etcdserver: permission denied");
    }

    @Test
    void newUserCanLogInUnlessCertificateOnly() throws Exception {
        Map<String, String> root = Map.of("token", login("root", "root"));
        AuthUserAddRequest.Builder request = AuthUserAddRequest.newBuilder().setPassword("pw");
        request.setName("bob");
        var _ = response("Auth/UserAdd", request.build(), ADDED, root);
        request.setName("cat").getOptionsBuilder().setNoPassword(true);
        var _ = response("Auth/UserAdd", request.build(), ADDED, root);

        assertThat(login("bob", "pw")).isNotEmpty();
        assertThat(end("Auth/Authenticate", credentials("bob", "no"), LOGGED_IN, Map.of()))
                .isEqualTo("INVALID_ARGUMENT etcdserver: authentication failed, invalid user ID or password");
        assertThat(end("Auth/Authenticate", credentials("cat", "pw"), LOGGED_IN, Map.of()))
                .isEqualTo("UNKNOWN auth: authentication failed, password was given for no password user");
    }

    @Test
    void passwordChangeInvalidatesTokens() throws Exception {
        Map<String, String> root = Map.of("token", login("root", "root"));
        Map<String, String> ann = Map.of("token", login("ann", "ann"));
        var _ = response(
                "Auth/UserChangePassword",
                AuthUserChangePasswordRequest.newBuilder()
                        .setName("ann")
                        .setPassword("new")
                        .build(),
                AuthUserChangePasswordResponse.getDefaultInstance(),
                root);

        assertThat(put("a", ann)).isEqualTo("UNAUTHENTICATED etcdserver: invalid auth token");
        assertThat(put("a", Map.of("token", login("ann", "new")))).isEqualTo("OK ");
        assertThat(put("a", root)).isEqualTo("OK ");
    }

    @Test
    void passwordChangeUsesHashIfPasswordIsEmpty() throws Exception {
        String hash =
                Base64.getEncoder().encodeToString(quickHash("hashed").text().getBytes(StandardCharsets.UTF_8));
        assertThat(changePassword("ann", "", hash)).startsWith("PERMISSION_DENIED");
        assertThat(changePassword("root", "plain", hash)).isEqualTo("OK ");
        assertThat(login("ann", "plain")).isNotEmpty();
        assertThat(changePassword("root", "", hash)).isEqualTo("OK ");
        for (String notBase64 : List.of("!!!!", "YWI")) {
            assertThat(changePassword("root", "", notBase64)).endsWith("no password user");
        }
        assertThat(login("ann", "hashed")).isNotEmpty();
        for (String notBcrypt : List.of("", "YWJj")) {
            assertThat(changePassword("root", "", notBcrypt)).isEqualTo("OK ");
            for (String password : List.of("", "hashed")) {
                assertThat(end("Auth/Authenticate", credentials("ann", password), LOGGED_IN, Map.of()))
                        .endsWith("invalid user ID or password");
            }
        }
    }

    private String changePassword(String caller, String password, String hash) throws Exception {
        return end(
                "Auth/UserChangePassword",
                AuthUserChangePasswordRequest.newBuilder()
                        .setName("ann")
                        .setPassword(password)
                        .setHashedPassword(hash)
                        .build(),
                AuthUserChangePasswordResponse.getDefaultInstance(),
                Map.of("token", login(caller, caller)));
    }

    @Test
    void renewalRequiresPermissionOnLeaseKeys() throws Exception {
        server.apply(new V3Request.LeaseGrant(7, 60));
        server.apply(
                new V3Request.Put(io.e3fx.node.v3.ByteString.of("b"), io.e3fx.node.v3.ByteString.EMPTY, 7, Set.of()));
        LeaseKeepAliveRequest renewal =
                LeaseKeepAliveRequest.newBuilder().setID(7).build();

        var ofAnn = keepAlive(renewal, "ann");
        assertThat(ofAnn.end().getCode()).isEqualTo(Status.Code.PERMISSION_DENIED);

        var ofRoot = keepAlive(renewal, "root");
        assertThat(ofRoot.next().getTTL()).isEqualTo(60);
    }

    private ListeningClient<LeaseKeepAliveRequest, LeaseKeepAliveResponse> keepAlive(
            LeaseKeepAliveRequest request, String user) throws Exception {
        return server.call(
                "etcdserverpb.Lease/LeaseKeepAlive",
                MethodType.BIDI_STREAMING,
                request,
                LeaseKeepAliveResponse.getDefaultInstance(),
                Map.of("token", login(user, user)));
    }

    @Test
    void rootCanReadUsersAndAuthRevision() throws Exception {
        Map<String, String> root = Map.of("token", login("root", "root"));

        assertThat(response(
                                "Auth/UserList",
                                AuthUserListRequest.getDefaultInstance(),
                                AuthUserListResponse.getDefaultInstance(),
                                root)
                        .getUsersList())
                .containsExactly("ann", "root");
        AuthStatusResponse status = response(
                "Auth/AuthStatus",
                AuthStatusRequest.getDefaultInstance(),
                AuthStatusResponse.getDefaultInstance(),
                root);
        assertThat(status.getEnabled()).isTrue();
        assertThat(status.getAuthRevision()).isEqualTo(7);
    }

    private String login(String user, String password) throws Exception {
        return response(
                        "Auth/Authenticate",
                        credentials(user, password),
                        LOGGED_IN,
                        Map.of("token", "what a client still has of before"))
                .getToken();
    }

    private static AuthenticateRequest credentials(String user, String password) {
        return AuthenticateRequest.newBuilder()
                .setName(user)
                .setPassword(password)
                .build();
    }

    private String put(String key, Map<String, String> metadata) throws Exception {
        return end(
                "KV/Put",
                PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build(),
                PutResponse.getDefaultInstance(),
                metadata);
    }

    private String read(String key, Map<String, String> metadata) throws Exception {
        return end(
                "KV/Range",
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build(),
                RangeResponse.getDefaultInstance(),
                metadata);
    }

    private <R extends Message> String end(
            String method, Message request, R emptyResponse, Map<String, String> metadata) throws Exception {
        Status status = unary(method, request, emptyResponse, metadata).end();
        return status.getCode() + " " + (status.getDescription() == null ? "" : status.getDescription());
    }

    private <R extends Message> R response(
            String method, Message request, R emptyResponse, Map<String, String> metadata) throws Exception {
        return unary(method, request, emptyResponse, metadata).next();
    }

    private <R extends Message> ListeningClient<Message, R> unary(
            String method, Message request, R emptyResponse, Map<String, String> metadata) {
        ListeningClient<Message, R> call =
                server.call("etcdserverpb." + method, MethodType.UNARY, request, emptyResponse, metadata);
        call.halfClose();
        return call;
    }
}
