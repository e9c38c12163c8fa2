package io.e3fx.app.shell.settings;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.connect.ConnectForm;
import io.e3fx.app.connect.Connection;
import io.e3fx.app.connect.Connection.Kind;
import io.e3fx.app.connect.FormText;
import io.e3fx.app.session.connection.Address;
import io.e3fx.app.session.connection.WriteCaution;
import io.e3fx.app.shell.settings.ProductionMarks.Standing;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ProductionMarksTest {

    private static final String A = "http://a:2379";
    private static final String B = "http://b:2379";
    private static final String C = "http://c:2379";
    private static final String LOCAL = "http://localhost:2379";
    private static final String SSH = " (ssh bastion)";
    private static final Standing MARKED = new Standing.Marked();
    private static final Standing UNMARKED = new Standing.Unmarked();

    private final ProductionMarks marks = marked(seen(A, "id", A, B));

    @Test
    void knownMemberIsMarkedBeforeItResponds() {
        assertThat(marks.standing(connecting(B), List.of())).isEqualTo(MARKED);
        assertThat(marks.standing(connecting(C), List.of())).isEqualTo(new Standing.Unknown());
        assertThat(ProductionMarks.NONE.standing(connecting(C), List.of())).isEqualTo(UNMARKED);
    }

    @Test
    void followsMembershipChanges() {
        assertThat(marks.standing(seen(C, "id", B, C), List.of())).isEqualTo(MARKED);
        assertThat(marks.standing(seen(C, "id", C), List.of())).isEqualTo(new Standing.Possible(A));
        assertThat(marks.standing(seen(B, "reused", B), List.of())).isEqualTo(UNMARKED);
        assertThat(marks.standing(seen(B, "restored", A, B), List.of())).isEqualTo(new Standing.Possible(A));
    }

    @Test
    void anotherClusterAtAMarkedAddressNeitherGetsNorRemovesTheMark() {
        ClusterSighting staging = seen(Kind.TEST, A, "staging", A);
        ClusterSighting unnamed = seen(A, "staging", A);
        ProductionMarks answered = marks.without(unnamed, List.of()).with(addresses(A));

        assertThat(marks.withMembersOf(staging).withMembersOf(unnamed)).isEqualTo(marks);
        assertThat(marks.standing(staging, List.of())).isEqualTo(UNMARKED);
        assertThat(marks.standing(unnamed, List.of())).isEqualTo(new Standing.Possible(A));
        assertThat(answered.standing(unnamed, List.of())).isEqualTo(UNMARKED);
        assertThat(answered.standing(seen(Kind.TEST, A, "id", A), List.of())).isEqualTo(MARKED);
        assertThat(marks.with(staging).without(staging, List.of())).isEqualTo(marks);
    }

    @Test
    void productionConnectionPassesItsMarkToTheRestoredCluster() {
        ProductionMarks restored = marks.withMembersOf(seen(Kind.PRODUCTION, A, "restored", A, B));

        assertThat(restored.standing(seen(B, "restored", B), List.of())).isEqualTo(MARKED);
    }

    @Test
    void markOfALocalClusterSurvivesResetAndMoveButNotDeletion() {
        ProductionMarks byAddress = marked(seen(LOCAL, "first", LOCAL));
        ProductionMarks opened = byAddress.withMembersOf(openLocal(LOCAL, "first"));
        ProductionMarks moved = opened.withMembersOf(openLocal(C, "second"));

        assertThat(byAddress.standing(closedLocal(LOCAL), List.of())).isEqualTo(MARKED);
        assertThat(opened.standing(closedLocal(C), List.of())).isEqualTo(MARKED);
        assertThat(opened.standing(openLocal(C, "second"), List.of())).isEqualTo(MARKED);
        assertThat(moved.withoutLocal(ClusterSighting.ofClosed("local-1", List.of())))
                .isEqualTo(ProductionMarks.NONE);
    }

    @Test
    void localClusterAtAPortThatWasForwardedToProductionIsNotMarked() {
        ProductionMarks opened = marked(seen(LOCAL, "id", LOCAL)).withMembersOf(openLocal(LOCAL, "own"));

        assertThat(opened.standing(openLocal(LOCAL, "own"), List.of())).isEqualTo(UNMARKED);
        assertThat(opened.standing(closedLocal(LOCAL), List.of())).isEqualTo(UNMARKED);
        assertThat(opened.standing(connecting(LOCAL), List.of())).isEqualTo(MARKED);
    }

    @Test
    void stoppedLocalClusterDoesNotGetTheMarkOfASavedConnectionAtItsPort() {
        List<Connection> saved = List.of(saved("127.0.0.1:2379", ""));
        ClusterSighting forwarded = seen(Kind.PRODUCTION, "http://127.0.0.1:2379", "id", LOCAL);
        ProductionMarks ofRelease18 = marked(seen(LOCAL, "own", LOCAL));
        ProductionMarks own = ProductionMarks.NONE.with(openLocal(LOCAL, "own"));

        assertThat(ProductionMarks.NONE.standing(closedLocal(LOCAL), saved)).isEqualTo(UNMARKED);
        assertThat(marked(forwarded).standing(closedLocal(LOCAL), saved)).isEqualTo(UNMARKED);
        assertThat(own.with(forwarded).standing(closedLocal(LOCAL), saved)).isEqualTo(MARKED);
        assertThat(ofRelease18.with(forwarded).standing(closedLocal(LOCAL), saved))
                .isEqualTo(MARKED);
    }

    @Test
    void memberThatIsDownIsNotForgotten() {
        assertThat(marks.withMembersOf(seen(A, "id", A))).isEqualTo(marks);
    }

    @Test
    void sameUrlThroughAnotherTunnelIsOnlyPossible() {
        assertThat(marks.standing(seen(A + SSH, "id", A + SSH), List.of())).isEqualTo(new Standing.Possible(A));
        assertThat(marks.standing(seen(A + SSH, "other", A + SSH), List.of())).isEqualTo(UNMARKED);
    }

    @Test
    void savedConnectionThatWasNeverOpenedIsComparedByUrl() {
        List<Connection> saved = List.of(saved("a:2379,localhost:2379", "bastion"), saved("not a url", ""));
        ProductionMarks none = ProductionMarks.NONE;

        assertThat(none.standing(seen(B + SSH, "id", A + SSH, B + SSH), saved)).isEqualTo(MARKED);
        assertThat(none.standing(connecting("http://127.0.0.1:2379" + SSH), saved))
                .isEqualTo(MARKED);
        assertThat(none.standing(seen(B, "id", A, B), saved)).isEqualTo(new Standing.Possible("orders"));
        assertThat(none.standing(seen(LOCAL, "id", LOCAL), saved)).isEqualTo(UNMARKED);
    }

    @Test
    void refusalAppliesOnlyToTheClusterThatWasAskedAbout() {
        ProductionMarks declined = marks.with(addresses(C))
                .withMembersOf(seen(C, "second", C))
                .without(seen(LOCAL, "id", LOCAL), List.of());

        assertThat(declined.standing(seen(LOCAL, "id", LOCAL), List.of())).isEqualTo(UNMARKED);
        assertThat(declined.standing(seen(LOCAL, "second", LOCAL), List.of())).isEqualTo(new Standing.Possible(C));
        assertThat(declined.standing(seen(B, "id", B), List.of())).isEqualTo(MARKED);
    }

    @Test
    void removingTheMarkAtOneMemberLeavesNothing() {
        assertThat(marks.without(seen(B, "id", B), List.of())).isEqualTo(ProductionMarks.NONE);
    }

    @Test
    void removingTheMarkElsewhereKeepsSavedConnectionMarked() {
        List<Connection> saved = List.of(saved(A, ""));
        ProductionMarks rest = marks.without(seen(B, "id", A, B), saved);

        assertThat(rest.standing(seen(B, "id", A, B), saved)).isEqualTo(UNMARKED);
        assertThat(rest.standing(seen(A, "id", A, B), saved)).isEqualTo(MARKED);
    }

    private static ProductionMarks marked(ClusterSighting cluster) {
        return ProductionMarks.NONE.with(cluster.entered()).withMembersOf(cluster);
    }

    private static List<Address> addresses(String... texts) {
        return Address.ofTexts(List.of(texts));
    }

    private static ClusterSighting connecting(String entered) {
        return new ClusterSighting(addresses(entered), "", List.of(), List.of(), false, Kind.OTHER, Optional.empty());
    }

    private static ClusterSighting seen(String entered, String id, String... members) {
        return seen(Kind.OTHER, entered, id, members);
    }

    private static ClusterSighting seen(Kind environment, String entered, String id, String... members) {
        return new ClusterSighting(
                addresses(entered), id, addresses(members), addresses(members), true, environment, Optional.empty());
    }

    private static ClusterSighting openLocal(String address, String id) {
        List<Address> own = addresses(address);
        return new ClusterSighting(own, id, own, own, true, Kind.OTHER, Optional.of(new Address("local-1")));
    }

    private static ClusterSighting closedLocal(String address) {
        return ClusterSighting.ofClosed("local-1", List.of(Endpoint.parse(address)));
    }

    private static Connection saved(String addresses, String ssh) {
        Set<WriteCaution> cautions = Set.of(WriteCaution.PRODUCTION);
        return Connection.of(
                        ConnectForm.of(addresses, '/').with(FormText.SSH, ssh).withCautions(cautions))
                .named("orders");
    }
}
