package io.e3fx.node.api.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2PasswordHash;
import io.e3fx.node.v2.V2Role;
import io.e3fx.node.v2.V2User;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;

class VerifiedPasswordsTest {
    private static final Auth AUTH = Auth.of(Auth.Phase.ENABLED);

    private final VerifiedPasswords verified = new VerifiedPasswords(2, new SecureRandom());

    @Test
    void matchesOnlySameUserAndPassword() {
        add(AUTH, user("a", 1), "p");

        assertThat(isCached(AUTH, user("a", 1), "p")).isTrue();
        assertThat(isCached(AUTH, user("a", 1), "q")).isFalse();
        assertThat(isCached(AUTH, user("b", 1), "p")).isFalse();
    }

    @Test
    void newHashInvalidatesOldPassword() {
        add(AUTH, user("a", 1), "p");

        assertThat(isCached(AUTH, user("a", 2), "p")).isFalse();
    }

    @Test
    void anyAuthChangeClearsCache() {
        add(AUTH, user("a", 1), "p");
        Auth changed = AUTH.with(V2Role.GUEST);

        assertThat(isCached(changed, user("a", 1), "p")).isFalse();
        assertThat(isCached(AUTH, user("a", 1), "p"))
                .as("not even for the previous auth state")
                .isFalse();
    }

    @Test
    void evictsLeastRecentlyUsedEntry() {
        add(AUTH, user("a", 1), "p");
        add(AUTH, user("b", 1), "p");
        isCached(AUTH, user("a", 1), "p");
        add(AUTH, user("c", 1), "p");

        assertThat(isCached(AUTH, user("a", 1), "p")).isTrue();
        assertThat(isCached(AUTH, user("b", 1), "p")).isFalse();
        assertThat(isCached(AUTH, user("c", 1), "p")).isTrue();
    }

    @Test
    void eachCacheUsesDifferentHmacKey() {
        VerifiedPasswords other = new VerifiedPasswords(2, new SecureRandom());
        V2User user = user("a", 1);

        assertThat(other.tag(user.password().text(), bytes("p")))
                .isNotEqualTo(verified.tag(user.password().text(), bytes("p")));
    }

    private void add(Auth auth, V2User user, String password) {
        byte[] tag = verified.tag(user.password().text(), bytes(password));
        verified.contains(auth, user.name(), tag);
        verified.add(auth, user.name(), tag);
    }

    private boolean isCached(Auth auth, V2User user, String password) {
        return verified.contains(auth, user.name(), verified.tag(user.password().text(), bytes(password)));
    }

    private static byte[] bytes(String password) {
        return password.getBytes(UTF_8);
    }

    private static V2User user(String name, int hash) {
        V2PasswordHash password = new V2PasswordHash("$2b$10$%053d".formatted(hash));
        return new V2User(name, password, TextList.ABSENT);
    }
}
