package io.e3fx.app.cluster.members;

import io.e3fx.app.cluster.members.MemberRow.Cells;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Table;
import io.e3fx.launcher.health.MemberFacts;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.control.ProgressBar;

/**
 * The columns of the member table, from left to right. A member's details and the copied report also show each of them.
 * The header is the message {@code members.column.KEY}.
 */
enum MemberColumn {
    NAME("name", 0, Look.PATH),
    ROLE("role", 0, Look.CHIP),
    TERM("term", 6, Look.TEXT),
    RAFT_INDEX("raftIndex", 1, Look.TEXT),
    ETCD_INDEX("etcdIndex", 7, Look.TEXT),
    LAG("lag", 2, Look.TEXT),
    DATABASE("bytes", 4, Look.METER),
    ADDRESS("address", 3, Look.PATH),
    VERSION("version", 8, Look.TEXT),
    ID("id", 5, Look.TEXT);

    private enum Look {
        TEXT,
        PATH,
        CHIP,
        METER
    }

    /** Holds until {@link MemberColumns} has measured the contents. */
    private static final double INITIAL_WIDTH = 100;

    final String key;

    /** A narrow table keeps the columns with the lowest rank, and always those with 0. */
    final int rank;

    private final Look look;

    MemberColumn(String key, int rank, Look look) {
        this.key = key;
        this.rank = rank;
        this.look = look;
    }

    String text(MemberRow row) {
        return switch (this) {
            case NAME -> row.member().name();
            case ROLE -> row.role();
            case TERM -> row.current(row.member().raftTerm());
            case RAFT_INDEX -> row.current(row.member().raftIndex());
            case ETCD_INDEX -> row.current(row.member().etcdIndex());
            case LAG -> row.current(row.lag());
            case DATABASE -> row.database();
            case ADDRESS -> row.address();
            case VERSION -> row.member().version().orElse(MemberRow.NOTHING);
            case ID -> row.member().id();
        };
    }

    /** The columns that a narrow table may omit, from left to right. */
    static Stream<MemberColumn> optional() {
        return Stream.of(values()).filter(column -> column.rank > 0);
    }

    /** The width of what a cell shows beside its text, at the default zoom. */
    int graphicWidth() {
        return switch (look) {
            case TEXT, PATH -> 0;
            case CHIP -> 35;
            case METER -> 52;
        };
    }

    void addTo(Table<Cells> table) {
        Function<Cells, String> text = row -> row.text(this);
        var _ = switch (look) {
            case TEXT -> table.column(key, INITIAL_WIDTH, text);
            case PATH -> table.keyColumn(key, INITIAL_WIDTH, text);
            case CHIP -> table.column(key, INITIAL_WIDTH, text, MemberColumn::decorateRole);
            case METER -> table.column(key, INITIAL_WIDTH, text, MemberColumn::decorateUsage);
        };
    }

    private static void decorateRole(Labeled cell, Cells row) {
        Label chip = Nodes.label(row.text(ROLE), "member-chip");
        chip.setGraphic(row.appearance().icon().view());
        row.appearance().style(chip);
        cell.setGraphic(chip);
        cell.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
    }

    private static void decorateUsage(Labeled cell, Cells row) {
        row.usage().ifPresent(share -> {
            ProgressBar bar = new ProgressBar(Math.min(1, share));
            Nodes.toggleStyleClass(bar, "near-quota", share >= MemberFacts.QUOTA_WARNING);
            Nodes.toggleStyleClass(bar, "at-quota", share >= MemberFacts.QUOTA_CRITICAL);
            cell.setGraphic(bar);
        });
    }
}
