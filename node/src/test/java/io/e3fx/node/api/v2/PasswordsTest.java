package io.e3fx.node.api.v2;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.node.api.http.auth.Bcrypt;
import io.e3fx.node.v2.Auth;
import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2PasswordHash;
import io.e3fx.node.v2.V2Role;
import io.e3fx.node.v2.V2User;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordsTest {
    private static final String LONG = "x".repeat(71);
    private static final Auth AUTH = Auth.of(Auth.Phase.ENABLED);

    /** A user with etcd's hash of the password {@code s:t}. */
    private static final V2User ETCD_USER = user("$2a$10$E6p4L.Mp4.wnVp7UfwgyFO0j/738ixUuie3Q9cO2Sc5qqhuoGg3L2");

    private final Passwords passwords = new Passwords(new V2Limits.Passwords(1, 2, 10), Bcrypt.THREADS);

    /**
     * The hashes were created and verified by etcd 3.4.23. In the passwords, X stands for 71 letters and N for a zero
     * byte.
     */
    @ParameterizedTest
    @CsvSource({
        "$2a$10$E6p4L.Mp4.wnVp7UfwgyFO0j/738ixUuie3Q9cO2Sc5qqhuoGg3L2, s:t, s",
        "$2a$10$xv6wXqwz9KNNTNBPTtIzMO4ojvcHZljvLsBVBgl4/jYr9cJ6gtG2S, abNcd, abNce",
        "$2a$10$uXTLIUDO9SkLhye8XZSJFe0Q.r1Bn5mt2C6SraMp8/6ZvgyMhmP7u, \ufffd\u00e9\ud83d\ude00, \u00e9",
        "$2a$10$vQfoGgCQAtzHSCtL3h5HTOei.Z5tx/Oyj/5prs5K3tLTP9mHprSbO, X, Xa",
        "$2a$10$E7rYfjEqjbEeXb0W1qV.weDc30CvRW/zFELK3KjnDLyIAUos48c4m, Xab, Xb",
        "$2a$10$Uss0NkXw7/VLATqzx4dieOdQTBnnupRE6VO/TYSvhkD7XL7UaVLEi, XaXXXX, X",
    })
    void verifiesHashesCreatedByEtcd(String hash, String right, String wrong) {
        assertThat(check(user(hash), right)).isTrue();
        assertThat(check(user(hash), wrong)).isFalse();
    }

    @Test
    void hashesWithDefaultCostAndUniqueSalt() {
        V2PasswordHash one = passwords.hash("p").join();
        V2PasswordHash other = passwords.hash("p").join();

        assertThat(one.text()).startsWith("$2b$10$");
        assertThat(other).isNotEqualTo(one);
        assertThat(check(user(one.text()), "p")).isTrue();
        assertThat(check(user(one.text()), "q")).isFalse();
    }

    @Test
    void ignoresBytesAfterThe72nd() {
        V2User user = user(passwords.hash(LONG + "ab").join().text());

        assertThat(check(user, LONG + "acd")).isTrue();
        assertThat(check(user, LONG)).isFalse();
    }

    @Test
    void cachesOnlyCorrectPasswords() {
        assertThat(passwords.isVerified(AUTH, ETCD_USER, bytes("s:t"))).isFalse();

        check(ETCD_USER, "s:t");
        check(ETCD_USER, "wrong");

        assertThat(passwords.isVerified(AUTH, ETCD_USER, bytes("s:t"))).isTrue();
        assertThat(passwords.isVerified(AUTH, ETCD_USER, bytes("wrong"))).isFalse();
    }

    @Test
    void doesNotCacheCheckThatFinishesAfterAuthChange() {
        Auth later = AUTH.with(V2Role.GUEST);
        CompletableFuture<Boolean> check = passwords.check(AUTH, ETCD_USER, bytes("s:t"));
        assertThat(passwords.isVerified(later, ETCD_USER, bytes("s:t"))).isFalse();

        assertThat(check.join()).isTrue();
        assertThat(passwords.isVerified(later, ETCD_USER, bytes("s:t"))).isFalse();
    }

    @Test
    void rejectsChecksOnlyWhileQueueIsFull() {
        List<CompletableFuture<Boolean>> checks = IntStream.range(0, 4)
                .mapToObj(i -> passwords.check(AUTH, ETCD_USER, bytes("wrong" + i)))
                .toList();

        assertThat(checks.get(3))
                .as("one is in flight and two are queued")
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(RejectedExecutionException.class);
        assertThat(checks.subList(0, 3))
                .allSatisfy(check -> assertThat(check.join()).isFalse());
        assertThat(check(ETCD_USER, "s:t")).isTrue();
    }

    @Test
    void concurrentRequestsOfOneUserShareOneCheck() {
        List<CompletableFuture<Boolean>> checks = IntStream.range(0, 50)
                .mapToObj(_ -> passwords.check(AUTH, ETCD_USER, bytes("s:t")))
                .toList();

        assertThat(checks).allSatisfy(check -> assertThat(check.join()).isTrue());
    }

    private boolean check(V2User user, String password) {
        return passwords.check(AUTH, user, bytes(password)).join();
    }

    private static byte[] bytes(String password) {
        return password.replace('N', '\0').replace("X", LONG).getBytes(UTF_8);
    }

    private static V2User user(String hash) {
        return new V2User("u", new V2PasswordHash(hash), TextList.of("root"));
    }
}
