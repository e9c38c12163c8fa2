package io.e3fx.app.cluster.health;

import io.e3fx.app.cluster.health.KeyComparison.Column;
import io.e3fx.app.cluster.health.KeyComparison.Read;
import io.e3fx.app.cluster.health.KeyComparison.Verdict;
import io.e3fx.app.format.ByteKind;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.ui.FormArea;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.EtcdException.Reason;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.Locale;
import java.util.Optional;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.control.TextArea;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

/** Shows one member's copy of a key. */
final class ReplicaCard extends VBox {

    private static final int MAX_SHOWN_BYTES = 8 * 1024;

    private final PageContext context;
    private final Texts texts;
    private final IconView icon = new IconView(Icon.CHECK);
    private final Label verdict = Nodes.unshrinkable(Nodes.label("", "verdict"));
    private final Label modRevision = Nodes.label("", "stat-value");
    private final Label storeRevision = Nodes.label("", "stat-value");
    private final Label size = Nodes.label("", "stat-value");
    private final Label note = Nodes.hiddenWhenEmpty(Nodes.paragraph("", "remark"));
    private final TextArea value = FormArea.readOnly("");

    ReplicaCard(String member, PageContext context) {
        this.context = context;
        this.texts = context.texts();
        getStyleClass().add("replica");
        verdict.setId("verdict-" + member);
        verdict.setGraphic(icon);
        value.setId("replica-" + member);

        value.setAccessibleText(texts.get("replica.accessible", member));
        HBox title = new HBox(Nodes.label(member, "member-name"), Nodes.spacer(), verdict);
        title.setAlignment(Pos.CENTER_LEFT);
        HBox stats = new HBox(
                stat("replica.modRevision", modRevision),
                stat("member.etcdIndex", storeRevision),
                stat("replica.bytes", size));
        stats.getStyleClass().add("member-stats");
        getChildren().addAll(title, stats, note, Nodes.grow(value));
    }

    void show(Column column) {
        Read read = column.read();
        for (Verdict each : Verdict.values()) {
            Nodes.toggleStyleClass(this, "replica-" + each.name().toLowerCase(Locale.ROOT), each == column.verdict());
        }
        verdict.setText(texts.get("replica." + column.verdict()));
        icon.show(
                switch (column.verdict()) {
                    case NEWEST -> Icon.CHECK;
                    case STALE -> Icon.STALE;
                    case DIVERGED -> Icon.ERROR;
                    case UNREADABLE -> Icon.DOWN;
                });
        Optional<Bytes> bytes = read.node().flatMap(KeyNode::value);
        modRevision.setText(number(read.node().map(KeyNode::modRevision)));
        storeRevision.setText(number(read.replica().map(replica -> replica.storeRevision())));
        size.setText(number(bytes.map(all -> (long) all.size())));
        note.setText(note(read));
        Nodes.show(value, bytes.isPresent());
        String text = bytes.map(ReplicaCard::decoded).map(ReplicaCard::preview).orElse("");
        if (!text.equals(value.getText())) {
            value.setText(text);
        }
    }

    private String note(Read read) {
        if (read.failure().isPresent()) {
            EtcdException failure = read.failure().get();
            return failure.is(Reason.UNREACHABLE)
                    ? texts.get("replica.unreachable")
                    : context.failureMessages().apply(failure);
        }
        if (read.node().isEmpty()) {
            return texts.get("replica.missing");
        }
        return read.node()
                .get()
                .value()
                .map(ReplicaCard::decoded)
                .map(bytes -> bytes.size() > MAX_SHOWN_BYTES ? texts.get("replica.truncated", MAX_SHOWN_BYTES) : "")
                .orElseGet(() -> texts.get("replica.directory"));
    }

    private static Bytes decoded(Bytes bytes) {
        return ByteKind.of(bytes).isObject() ? Bytes.of(ByteKind.readable(bytes)) : bytes;
    }

    private static String preview(Bytes bytes) {
        Bytes start = bytes.slice(0, Math.min(bytes.size(), MAX_SHOWN_BYTES));
        // Quote and escape text that has control characters, because a text area would silently drop them.
        boolean isPlain = bytes.isText()
                && start.text().chars().noneMatch(c -> Character.isISOControl(c) && c != '\n' && c != '\t');
        return isPlain ? start.text() : start.quoted();
    }

    private static String number(Optional<Long> number) {
        return number.map(Texts::number).orElse("\u2013");
    }

    private VBox stat(String name, Label number) {
        return Nodes.grow(new VBox(number, Nodes.label(texts.get(name), "stat-name")));
    }
}
