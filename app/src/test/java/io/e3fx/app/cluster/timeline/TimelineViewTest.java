package io.e3fx.app.cluster.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Frames;
import io.e3fx.app.cluster.members.InjectedFault;
import io.e3fx.app.cluster.members.MemberActions;
import io.e3fx.app.cluster.members.MembersViewModel;
import io.e3fx.app.cluster.members.MembersViewModel.Card;
import io.e3fx.app.session.KeyspaceSession;
import io.e3fx.app.session.Session;
import io.e3fx.app.session.connection.ConnectionSettings;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.session.members.MemberPoll;
import io.e3fx.app.session.members.ObservedMembers;
import io.e3fx.app.session.members.WriteProbe;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.WriteGate;
import io.e3fx.client.PasswordGuard;
import io.e3fx.client.members.ObservedCluster;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.members.ObservedMember.ObservedState;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.testkit.VirtualScheduler;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.scene.Scene;
import javafx.scene.control.CheckBox;
import javafx.scene.layout.StackPane;
import javafx.stage.Stage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

@ExtendWith(FxExtension.class)
@Tag("extended")
class TimelineViewTest {

    /**
     * Settings with a dummy address. Nothing connects to it, because the tests never start their sessions and use fake
     * write probes.
     */
    private static final ConnectionSettings ACCESS = ConnectionSettings.of(Endpoint.parseList("http://127.0.0.1:1"));

    @AutoClose
    private final VirtualScheduler clock = new VirtualScheduler();

    private final TimelineViewModel model = new TimelineViewModel(false, clock);
    private final MembersViewModel members = new MembersViewModel(MemberActions.none());
    private final BooleanProperty readOnly = new SimpleBooleanProperty();
    private final Subscriptions sessions = new Subscriptions();
    private int startedProbeCount;
    private Stage stage;
    private TimelineView view;

    @Start
    void start(Stage shared) {
        Texts texts = Texts.load();
        view = new TimelineView(model, readOnly, new WriteGate(), new TimelineTexts(texts), new FailureMessages(texts));
        stage = new Stage();
        stage.setScene(new Scene(new StackPane(view), 1200, 620));
        stage.show();
    }

    @AfterEach
    void tearDown(FxRobot robot) {
        robot.interact(() -> {
            model.close();
            sessions.close();
            stage.hide();
        });
    }

    @Test
    void probesRemoteClusterOnlyOnRequestAndNeverWhenReadOnly(FxRobot robot) throws Exception {
        CheckBox probe = robot.lookup("#timeline-probe").query();
        robot.interact(() -> follow(ACCESS));
        assertThat(probe.isSelected()).isFalse();
        assertThat(startedProbeCount).isZero();

        robot.interact(probe::fire);
        clock.advance(Duration.ofSeconds(1));
        robot.interact(this::poll);
        assertThat(model.history().metric(Metric.WRITE_LATENCY).current()).isPresent();

        clock.advance(Duration.ofSeconds(1));
        robot.interact(() -> {
            readOnly.set(true);
            follow(ACCESS.with(WriteCaution.READ_ONLY));
            model.probingProperty().set(false);
            model.probingProperty().set(true);
            poll();
        });
        assertThat(startedProbeCount).isOne();
        assertThat(probe.isDisabled()).isTrue();
        assertThat(probe.isSelected()).isFalse();
    }

    /** An unselected tab's content stays in the scene, so the chart must also check whether it is visible. */
    @Test
    void skipsDrawingWhileParentIsHidden(FxRobot robot) throws InterruptedException {
        TimelineChart chart = robot.lookup("#timeline-chart").query();
        robot.interact(() -> {
            follow(ACCESS);
            view.setVisible(false);
        });
        clock.advance(Duration.ofSeconds(1));
        long before = FxExtension.onFx(chart::drawCount);
        robot.interact(this::poll);
        Frames.await(3);
        assertThat(FxExtension.onFx(chart::drawCount)).isEqualTo(before);

        robot.interact(() -> view.setVisible(true));
        Frames.await(3);
        assertThat(FxExtension.onFx(chart::drawCount)).isGreaterThan(before);
    }

    @Test
    void selectingAnEventMovesTheCursorAndWidensTheRange(FxRobot robot) throws Exception {
        TimelineChart chart = robot.lookup("#timeline-chart").query();
        clock.advance(Duration.ofSeconds(1));
        Instant now = clock.instant();
        InjectedFault partition =
                new InjectedFault("b", InjectedFault.Kind.PARTITION, List.of(), false, Duration.ZERO, now);
        robot.interact(() -> {
            for (int age = 200; age > 30; age--) {
                ObservedCluster cluster = cluster(age < 150 ? ObservedState.LEADERLESS : ObservedState.FOLLOWER);
                List<Card> cards = cluster.members().stream()
                        .map(member -> new Card(member, Optional.empty(), Optional.empty(), Map.of()))
                        .toList();
                model.history()
                        .record(new Observation(
                                now.minusSeconds(age),
                                now.minusSeconds(age),
                                cluster,
                                cards,
                                age < 150 ? List.of(partition) : List.of(),
                                _ -> Optional.empty()));
            }
            follow(ACCESS);
            poll();
            robot.lookup("#timeline-events").queryListView().getSelectionModel().selectLast();
        });

        assertThat(chart.rangeProperty().get()).isEqualTo(Duration.ofMinutes(5));
        assertThat(chart.getAccessibleText()).contains("a: Leader", "b: Isolated, Isolation");
    }

    @Test
    void datesAnElectionByItsPollsEvenIfTheyArriveLate(FxRobot robot) throws Exception {
        Instant start = clock.instant();
        ObservedCluster elected = new ObservedCluster(List.of(member("b", ObservedState.LEADER, 2)), Optional.empty());
        clock.advance(Duration.ofSeconds(5));

        robot.interact(() -> {
            follow(ACCESS);
            members.accept(new MemberPoll(cluster(ObservedState.FOLLOWER), start, start.plusSeconds(1)));
            members.refresh();
            members.accept(MemberPoll.at(start.plusSeconds(2), elected));
        });

        assertThat(model.history().events())
                .contains(new TimelineEvent.Elected(start, start.plusSeconds(2), "b", OptionalLong.of(2)));
        assertThat(model.history().lanes().getLast().roles().at(start.plusSeconds(2)))
                .contains(Role.LEADER);
    }

    private void poll() {
        members.accept(MemberPoll.at(clock.instant(), cluster(ObservedState.FOLLOWER)));
    }

    private static ObservedCluster cluster(ObservedState second) {
        return new ObservedCluster(
                List.of(member("a", ObservedState.LEADER, 1), member("b", second, 1)), Optional.empty());
    }

    private static ObservedMember member(String name, ObservedState observedState, long term) {
        OptionalLong one = OptionalLong.of(1);
        return ObservedMembers.of(
                name,
                name,
                Optional.empty(),
                observedState,
                OptionalLong.of(term),
                one,
                one,
                Optional.empty(),
                Optional.empty());
    }

    private void follow(ConnectionSettings access) {
        Session real = new Session(access, _ -> {}, _ -> {}, _ -> {}, _ -> {}, new PasswordGuard.Sightings());
        sessions.add(real::close);
        Object session = Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {KeyspaceSession.class},
                (_, method, arguments) -> method.getName().equals("writeProbe")
                        ? Optional.of(startProbe())
                        : method.invoke(real, arguments));
        model.follow((KeyspaceSession) session, members);
    }

    private WriteProbe startProbe() {
        startedProbeCount++;
        return new WriteProbe() {
            @Override
            public List<Endpoint> endpoints() {
                return ACCESS.endpoints();
            }

            @Override
            public Duration send(Endpoint member) {
                return Duration.ofMillis(1);
            }
        };
    }
}
