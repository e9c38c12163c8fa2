package io.e3fx.node.machine;

import static io.e3fx.node.machine.Samples.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.ByteString;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.KeyRange;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3PasswordHash;
import io.e3fx.node.v3.V3Permission;
import io.e3fx.node.v3.V3Request;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class V3AuthCodecTest {
    private static final Origin ORIGIN = new Origin(new MemberId(7), 1);
    private static final V3PasswordHash PASSWORD = new V3PasswordHash("$2a$10$" + "0".repeat(53));
    private static final KeyRange KEYS = new KeyRange(ByteString.of("a"), ByteString.of("b"));

    /** Every kind of auth command, in an order in which they can be applied. */
    private static final List<V3AuthChange> COMMANDS = List.of(
            new V3AuthChange.AddUser("root", Optional.of(PASSWORD)),
            new V3AuthChange.AddUser("u", Optional.empty()),
            new V3AuthChange.AddUser("v", Optional.of(PASSWORD)),
            new V3AuthChange.AddRole("r"),
            new V3AuthChange.AddRole("s"),
            new V3AuthChange.GrantPermission("r", new V3Permission(V3Permission.Type.READ, KEYS)),
            new V3AuthChange.GrantPermission("s", new V3Permission(V3Permission.Type.READWRITE, KEYS)),
            new V3AuthChange.GrantRole("root", "root"),
            new V3AuthChange.GrantRole("u", "r"),
            new V3AuthChange.GrantRole("u", "s"),
            new V3AuthChange.Enable(),
            new V3AuthChange.Login("root", PASSWORD, "t"),
            new V3AuthChange.RevokeRole("u", "s"),
            new V3AuthChange.RevokePermission("s", KEYS),
            new V3AuthChange.DeleteRole("s"),
            new V3AuthChange.ChangePassword("v", PASSWORD),
            new V3AuthChange.DeleteUser("v"),
            new V3AuthChange.Disable());

    @Test
    void roundTripsCommandsWithCallers() {
        for (V3AuthChange command : COMMANDS) {
            for (Caller caller : List.of(new Caller.Anonymous(), new Caller.Member(), new Caller.User("root", 300))) {
                List<Command<?>> both = List.of(
                        new Command.ChangeV3Auth(command, caller, NOW),
                        new Command.V3Operation<>(new V3Request.Compact(7), caller, NOW));
                Batch batch = new Batch(ORIGIN, 1, both);

                assertThat(BatchCodec.decode(BatchCodec.encode(batch))).isEqualTo(batch);
            }
        }
    }

    @Test
    void roundTripsUsersAndRolesAfterEachChange() throws IOException {
        AuthStore auth = AuthStore.EMPTY;
        for (V3AuthChange command : COMMANDS) {
            AuthStore.Transition transition = auth.apply(command, new Caller.Member());
            assertThat(transition.rejection()).isEmpty();
            auth = transition.next();

            assertThat(read(written(auth))).isEqualTo(auth);
        }
    }

    @Test
    void userAndRoleEncodingIsStable() throws IOException {
        AuthStore auth = AuthStore.EMPTY;
        for (V3AuthChange command : COMMANDS) {
            auth = auth.apply(command, new Caller.Member()).next();
        }

        String password = "01" + text(PASSWORD.text());
        assertThat(HexFormat.of().formatHex(written(auth)))
                .isEqualTo(String.join(
                        "",
                        "0011",
                        "02",
                        text("root") + password + "01" + text("root"),
                        text("u") + "00" + "01" + text("r"),
                        "01",
                        text("r") + "01" + text("READ") + "01610162"));
    }

    @Test
    void rejectsUnknownTags() {
        assertThatThrownBy(() -> V3AuthCodec.readCaller(decoder((byte) 3))).isInstanceOf(CorruptDataException.class);
        assertThatThrownBy(() -> V3AuthCodec.readCommand(decoder((byte) 13))).isInstanceOf(CorruptDataException.class);
    }

    private static String text(String text) {
        return "%02x".formatted(text.length()) + HexFormat.of().formatHex(text.getBytes(StandardCharsets.UTF_8));
    }

    private static Decoder decoder(byte... bytes) {
        return new Decoder(new ByteArrayInputStream(bytes));
    }

    private static byte[] written(AuthStore auth) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        V3AuthCodec.write(new Encoder(bytes), auth);
        return bytes.toByteArray();
    }

    private static AuthStore read(byte[] bytes) throws IOException {
        Decoder in = decoder(bytes);
        AuthStore auth = V3AuthCodec.read(in);
        in.requireEnd();
        return auth;
    }
}
