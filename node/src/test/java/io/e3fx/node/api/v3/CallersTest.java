package io.e3fx.node.api.v3;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.api.http.rpc.Call;
import io.e3fx.node.machine.StateListener.Login;
import io.e3fx.node.v3.AuthStore;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3PasswordHash;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CallersTest {
    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final V3PasswordHash PASSWORD = new V3PasswordHash("$2a$10$" + "0".repeat(53));
    private static final Caller NOBODY = new Caller.Anonymous();

    private final AuthTokens tokens = new AuthTokens();
    private Instant now = START;
    private final Callers callers = new Callers(tokens, () -> now, AuthSettings.DEFAULT);
    private AuthStore auth = AuthStore.EMPTY;

    private record FakeCall(Optional<String> token, Optional<String> certificateUser) implements Call {
        @Override
        public Optional<String> metadata(String name) {
            return name.equals("token") ? token : Optional.empty();
        }

        @Override
        public Executor pool() {
            return Runnable::run;
        }

        @Override
        public void wakeUp() {}
    }

    @BeforeEach
    void loginRoot() {
        apply(new V3AuthChange.AddUser("root", Optional.of(PASSWORD)));
        apply(new V3AuthChange.GrantRole("root", "root"));
        apply(new V3AuthChange.Enable());
        Login login = new Login(new V3AuthChange.Login("root", PASSWORD, "t"), START);
        tokens.add(List.of(login), 7);
    }

    private void apply(V3AuthChange command) {
        auth = auth.apply(command, new Caller.Member()).next();
    }

    private Optional<Caller> token(String text) {
        return callers.caller(new FakeCall(Optional.of(text), Optional.of("cert")), auth);
    }

    @Test
    void tokenExpiresAfterTheConfiguredTtl() {
        Callers brief = new Callers(tokens, () -> now, new AuthSettings(Duration.ofSeconds(10), 10, Optional.empty()));
        FakeCall call = new FakeCall(Optional.of("t.7"), Optional.empty());

        now = now.plusSeconds(9);
        assertThat(brief.caller(call, auth)).isPresent();
        now = now.plusSeconds(10);
        assertThat(brief.caller(call, auth)).isEmpty();
    }

    @Test
    void tokenIsValidForFiveMinutesAfterItsLastUse() {
        Caller root = new Caller.User("root", auth.revision());
        for (int i = 0; i < 3; i++) {
            now = now.plusSeconds(299);
            assertThat(token("t.7")).contains(root);
        }

        now = now.plus(Duration.ofSeconds(300));
        assertThat(token("t.7")).isEmpty();
    }

    @Test
    void deletingUserOrClearingTokensInvalidatesToken() {
        apply(new V3AuthChange.AddUser("u", Optional.of(PASSWORD)));
        Login login = new Login(new V3AuthChange.Login("u", PASSWORD, "u"), START);
        tokens.add(List.of(login), 8);
        assertThat(token("u.8")).isPresent();
        apply(new V3AuthChange.DeleteUser("u"));
        assertThat(token("u.8")).isEmpty();

        tokens.clear();
        assertThat(token("t.7")).isEmpty();
    }

    @Test
    void usesCertificateOnlyWithoutToken() {
        assertThat(callers.caller(new FakeCall(Optional.empty(), Optional.of("cert")), auth))
                .contains(new Caller.User("cert", auth.revision()));
        assertThat(callers.caller(new FakeCall(Optional.empty(), Optional.empty()), auth))
                .contains(NOBODY);
        assertThat(token("")).isEmpty();
    }

    @Test
    void callersAreAnonymousWhileAuthIsDisabled() {
        apply(new V3AuthChange.Disable());

        assertThat(token("nonsense")).contains(NOBODY);
    }

    @Test
    void detectsTokenIssuedAfterLastAppliedIndex() {
        assertThat(List.of("t.8", "x.9223372036854775807")).allMatch(this::isAhead);
        assertThat(List.of("t.7", "", "t", ".", "t.", "t.x", "t.9223372036854775808"))
                .noneMatch(this::isAhead);
    }

    private boolean isAhead(String text) {
        return callers.isTokenAhead(new FakeCall(Optional.of(text), Optional.empty()), auth);
    }
}
