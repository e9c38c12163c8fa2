package io.e3fx.node.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.e3fx.node.InMemoryConsensus;
import io.e3fx.node.v2.TextList;
import io.e3fx.node.v2.V2AuthChange;
import io.e3fx.node.v2.V2PasswordHash;
import io.e3fx.node.v3.Caller;
import io.e3fx.node.v3.V3AuthChange;
import io.e3fx.node.v3.V3PasswordHash;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class SharedRootTest implements StateListener {
    private static final V2PasswordHash OLD = AuthSamples.hash(1);
    private static final V2PasswordHash NEW = AuthSamples.hash(2);

    private final InMemoryConsensus consensus =
            new InMemoryConsensus(Samples.member(Samples.ONE, 0), State.initial(Samples.ONE), this);
    private boolean failsAfterNextEntry;

    @Test
    void changesBothPasswords() {
        addRoots(OLD);
        changeInV3();
        assertThat(v2Password()).isEqualTo(NEW);
    }

    @Test
    void separateRootsStayIndependent() {
        addRoots(AuthSamples.hash(3));
        changeInV3();
        assertThat(v2Password()).isEqualTo(OLD);
    }

    @Test
    void reportsPartialChange() {
        addRoots(OLD);
        failsAfterNextEntry = true;

        assertThatThrownBy(this::changeInV3)
                .hasCauseInstanceOf(SharedRoot.PartialChangeException.class)
                .hasMessageContaining("applied in v3, but is not confirmed in v2");
        assertThat(v2Password()).isEqualTo(OLD);
    }

    private void addRoots(V2PasswordHash inV3) {
        var _ = consensus.applyTogether(List.of(
                new Command.ChangeAuth(
                        new V2AuthChange.PutUser("root", Optional.of(OLD), TextList.ABSENT), Samples.NOW),
                v3(new V3AuthChange.AddUser("root", Optional.of(new V3PasswordHash(inV3.text()))))));
    }

    private void changeInV3() {
        var _ = SharedRoot.propose(
                        consensus, v3(new V3AuthChange.ChangePassword("root", new V3PasswordHash(NEW.text()))))
                .join();
    }

    private static Command<?> v3(V3AuthChange change) {
        return new Command.ChangeV3Auth(change, new Caller.Member(), Samples.NOW);
    }

    private V2PasswordHash v2Password() {
        return consensus
                .applied()
                .state()
                .v2()
                .auth()
                .user("root")
                .orElseThrow()
                .password();
    }

    @Override
    public void changed(Applied applied, Changes changes) {
        if (failsAfterNextEntry) {
            consensus.failWith(new TimeoutException());
        }
    }

    @Override
    public void replaced(Applied applied) {}
}
