package io.e3fx.app.cluster.members;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.session.members.MemberPoll;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.launcher.cluster.owner.ClusterCommand;
import io.e3fx.launcher.cluster.process.ProcessState;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class MembersViewModelTest {

    private static final URI LOCAL_PEER = URI.create("http://127.0.0.1:2384");

    @Test
    void localMemberThatNeverStartedCanBeStarted() {
        MembersViewModel model = new MembersViewModel(new OneStoppedMember());
        model.accept(MemberPoll.at(
                Instant.EPOCH,
                new ObservedCluster(
                        List.of(unstarted("a1", LOCAL_PEER), unstarted("f2", URI.create("http://127.0.0.1:9"))),
                        Optional.empty())));

        List<MembersViewModel.Card> cards = model.cardsProperty().get();
        assertThat(cards).extracting(card -> card.member().name()).containsExactly("etcd3", "f2");
        assertThat(cards).extracting(card -> card.member().isLearner()).containsExactly(true, false);
        assertThat(MemberCommand.possible(cards.getFirst().process(), ObservedState.UNSTARTED, false))
                .contains(MemberCommand.START);
        assertThat(model.knownCauses()).containsOnlyKeys("etcd3");
    }

    private static ObservedMember unstarted(String id, URI peerUrl) {
        OptionalLong none = OptionalLong.empty();
        return new ObservedMember(
                id,
                id,
                Optional.empty(),
                ObservedState.UNSTARTED,
                none,
                none,
                none,
                Optional.empty(),
                Optional.empty(),
                false,
                Optional.empty(),
                new MemberRoute(MemberRoute.Kind.ADVERTISED, List.of(), List.of(peerUrl), MemberRoute.Report.NONE));
    }

    private static final class OneStoppedMember implements MemberActions {
        @Override
        public Optional<String> memberAt(URI peerUrl) {
            return Optional.of("etcd3").filter(_ -> peerUrl.equals(LOCAL_PEER));
        }

        @Override
        public boolean isLearner(String member) {
            return member.equals("etcd3");
        }

        @Override
        public Optional<ProcessState> process(String member) {
            return member.equals("etcd3") ? Optional.of(new ProcessState.Stopped()) : Optional.empty();
        }

        @Override
        public Optional<String> failure(String member) {
            return Optional.empty();
        }

        @Override
        public void execute(ClusterCommand command) {}

        @Override
        public boolean isBusy() {
            return false;
        }

        @Override
        public void stop() {}

        @Override
        public boolean isStopped() {
            return false;
        }
    }
}
