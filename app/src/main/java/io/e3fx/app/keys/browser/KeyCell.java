package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.tree.ChangeMarks;
import io.e3fx.app.keys.tree.DirectoryLoads;
import io.e3fx.app.keys.tree.LineId;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeRow;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.text.Durations;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/** One line of the key tree: disclosure arrow, icon, name, value preview, and a child count or TTL. */
final class KeyCell extends HBox {

    /** Receives a cell's input events and supplies its display state. */
    interface Host {
        /** The arrow of a directory was clicked. */
        void toggle(Key directory);

        /** Moves the keyboard cursor to the line. */
        void stepTo(LineId id);

        /** A mouse button was pressed on the line. */
        void pressed(TreeLine line, MouseEvent press);

        /** A mouse button was pressed and released on the line. */
        void clicked(TreeLine line, MouseEvent click);

        /** Cancels loading the directory. */
        void cancel(Key directory);

        /** Whether the line has just changed. */
        boolean isFlashing(Key id);

        boolean hasDraft(Key id);

        boolean isBookmark(Key id);

        /** Whether the user is notified of other clients' changes to the key. */
        boolean isWatched(Key id);

        /** Whether listings omit the key. */
        boolean isHidden(Key id);

        /** Whether the current drag would drop into this directory. */
        boolean isDropTarget(Key id);

        boolean isSelected(Key id);

        /** Whether the keyboard cursor is on the line. */
        boolean isCursor(LineId id);

        /** Returns the entry with its value preview and TTL filled in, if known. */
        TreeEntry complete(TreeEntry entry);

        ChangeMarks marks();

        Optional<KeyCount> count(TreeEntry entry);
    }

    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final PseudoClass CURSOR = PseudoClass.getPseudoClass("cursor");
    private static final PseudoClass CHANGED = PseudoClass.getPseudoClass("changed");
    private static final PseudoClass DROP_TARGET = PseudoClass.getPseudoClass("drop-target");
    private static final double INDENT = 15;
    private static final double MIN_MARKED_NAME_WIDTH = 48;

    private final Texts texts;
    private final InstantSource clock;
    private final Host host;
    private final Region indent = new Region();
    private final IconView fold = new IconView(Icon.CHEVRON_RIGHT);
    private final StackPane arrow = new StackPane(fold);
    private final IconView glyph = new IconView(Icon.KEY);
    private final Label name = Nodes.label("", "key-name");
    private final IconView star = new IconView(Icon.STAR);
    private final IconView bell = new IconView(Icon.BELL);
    private final Label draft = Nodes.label("\u25CF", "draft-dot");
    private final Label preview = Nodes.label("", "key-preview");
    private final Label badge = Nodes.label("", "badge");
    private final ChangeMark mark;
    private final Button cancel;

    /** Shows the full name when the label is truncated. */
    private Optional<Tooltip> nameTooltip = Optional.empty();

    private Optional<TreeLine> shown = Optional.empty();
    private Optional<TreeEntry> entry = Optional.empty();
    private int index;
    private boolean isSelected;
    private boolean isCursor;

    KeyCell(Texts texts, InstantSource clock, Host host) {
        this.texts = texts;
        this.clock = clock;
        this.host = host;
        mark = new ChangeMark(texts);
        getStyleClass().add("key-cell");
        setAccessibleRole(AccessibleRole.TREE_ITEM);
        setAlignment(Pos.CENTER_LEFT);
        name.setMinWidth(0);
        arrow.getStyleClass().add("key-arrow");
        badge.setMinWidth(USE_PREF_SIZE);
        draft.setMinWidth(USE_PREF_SIZE);
        // The preview gets only the space that the name leaves.
        preview.setMinWidth(0);
        preview.setPrefWidth(0);
        preview.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(preview, Priority.ALWAYS);
        cancel = Nodes.iconButton(Icon.CLOSE, texts.get("tree.loading.cancel"), this::cancel, "small");
        cancel.setFocusTraversable(false);
        name.textTruncatedProperty().subscribe(this::updateTooltip);
        for (Node optionalNode : List.of(star, bell, draft, badge, cancel)) {
            Nodes.show(optionalNode, false);
        }

        Nodes.fill(this, indent, arrow, glyph, name, star, bell, draft, preview, mark, badge, cancel);
        addEventFilter(MouseEvent.MOUSE_PRESSED, this::pressed);
        addEventFilter(MouseEvent.MOUSE_CLICKED, this::clicked);
    }

    Optional<TreeLine> line() {
        return shown;
    }

    int index() {
        return index;
    }

    /** Whether the keyboard cursor is on this line. */
    boolean isCursor() {
        return isCursor;
    }

    /** Updates the time-dependent parts. */
    void refresh() {
        shown.ifPresent(now -> show(now, index));
    }

    /** Whether the cell shows a TTL countdown. */
    boolean hasTtl() {
        return entry.flatMap(TreeEntry::expiration).isPresent();
    }

    /** The displayed key or directory; absent for a placeholder row. */
    Optional<TreeEntry> entry() {
        return entry;
    }

    /** In a deep row, a key's mark is cut off before its name disappears. Counts are never cut off for a name. */
    @Override
    protected void layoutChildren() {
        boolean isMarkedKey =
                mark.isVisible() && entry.filter(TreeEntry::isDirectory).isEmpty();
        name.setMinWidth(isMarkedKey ? Math.min(name.prefWidth(-1), MIN_MARKED_NAME_WIDTH) : 0);
        super.layoutChildren();
    }

    @Override
    public Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        return switch (attribute) {
            case INDEX -> index;
            case SELECTED -> isSelected;
            case DISCLOSURE_LEVEL -> shown.map(TreeLine::depth).orElse(0);
            case LEAF ->
                shown.filter(line -> line.state() != TreeLine.State.LEAF).isEmpty();
            case EXPANDED ->
                shown.filter(line -> line.state() == TreeLine.State.OPEN).isPresent();
            default -> super.queryAccessibleAttribute(attribute, parameters);
        };
    }

    @Override
    public void executeAccessibleAction(AccessibleAction action, Object... parameters) {
        switch (action) {
            case EXPAND -> toggleFrom(TreeLine.State.CLOSED);
            case COLLAPSE -> toggleFrom(TreeLine.State.OPEN);
            case REQUEST_FOCUS -> shown.ifPresent(line -> host.stepTo(line.id()));
            default -> super.executeAccessibleAction(action, parameters);
        }
    }

    void show(TreeLine now, int newIndex) {
        shown = Optional.of(now);
        entry = now.row() instanceof TreeRow.Node node ? Optional.of(host.complete(node.entry())) : Optional.empty();
        index = newIndex;
        isSelected = now.isNode() && host.isSelected(now.key());
        isCursor = host.isCursor(now.id());
        pseudoClassStateChanged(SELECTED, isSelected);
        pseudoClassStateChanged(CURSOR, isCursor);
        pseudoClassStateChanged(CHANGED, now.isNode() && host.isFlashing(now.key()));
        pseudoClassStateChanged(DROP_TARGET, now.isNode() && host.isDropTarget(now.key()));
        double width = INDENT * now.depth();
        indent.setMinWidth(width);
        indent.setPrefWidth(width);
        fold.setVisible(now.state() != TreeLine.State.LEAF);
        fold.show(now.state() == TreeLine.State.OPEN ? Icon.CHEVRON_DOWN : Icon.CHEVRON_RIGHT);
        glyph.show(glyphOf(now));
        TreeRow status = now.row() instanceof TreeRow.Node node ? node.status().orElse(node) : now.row();
        Nodes.show(cancel, status instanceof TreeRow.Loading);
        Nodes.style(name, "remark", !now.isNode());
        Nodes.style(badge, "ttl", hasTtl());
        Nodes.show(draft, now.isNode() && host.hasDraft(now.key()));
        Nodes.show(star, now.isNode() && host.isBookmark(now.key()));
        Nodes.show(bell, now.isNode() && host.isWatched(now.key()));
        if (now.row() instanceof TreeRow.Node node) {
            showNode(now, node, entry.orElseThrow());
        } else {
            showPlaceholder(now.row());
        }
    }

    private void showNode(TreeLine now, TreeRow.Node row, TreeEntry entry) {
        String shownName = now.depth() == 0 ? entry.key().toString() : entry.name();
        Optional<KeyCount> count = host.count(entry);
        String end = count.map(known -> CountTexts.number(known, texts)).orElse("");
        String time = "";
        if (entry.expiration().isPresent()) {
            time = Durations.text(
                    Duration.between(clock.instant(), entry.expiration().orElseThrow()));
        }
        showName(shownName);
        preview.setText(row.status().map(status -> status(status, texts)).orElse(entry.valuePreview()));
        badge.setText(
                entry.hasUnknownTtl()
                        ? texts.get("details.lease")
                        : end.isEmpty() || time.isEmpty() ? end + time : end + " \u00b7 " + time);
        Nodes.show(badge, !badge.getText().isEmpty());
        setAccessibleText(texts.get(
                        "tree.line.accessible",
                        texts.get(kind(now.state())),
                        shownName,
                        count.map(known -> texts.get("tree.line.count", CountTexts.keys(known, texts)))
                                .orElse(""),
                        accessibleTtl(texts, entry, time),
                        host.isHidden(entry.key()) ? texts.get("tree.line.hidden") : "",
                        texts.get("tree.line.level", now.depth() + 1),
                        host.hasDraft(entry.key()) ? texts.get("tree.line.draft") : "",
                        host.isBookmark(entry.key()) ? texts.get("tree.line.bookmark") : "",
                        host.isWatched(entry.key()) ? texts.get("tree.line.watched") : "")
                + mark.show(host.marks().of(entry.key(), entry.isDirectory()), entry.isDirectory()));
    }

    /** The part of a row's accessible text that says when it expires. */
    static String accessibleTtl(Texts texts, TreeEntry entry, String time) {
        if (entry.hasUnknownTtl()) {
            return ", " + texts.get("details.lease");
        }
        return time.isEmpty() ? "" : texts.get("tree.line.time", time);
    }

    private static String kind(TreeLine.State state) {
        return switch (state) {
            case LEAF -> "tree.line.key";
            case CLOSED -> "tree.line.closed";
            case OPEN -> "tree.line.open";
        };
    }

    /** Describes a placeholder outside its own row, where a click does not retry. */
    static String status(TreeRow row, Texts texts) {
        boolean isStopped = row instanceof TreeRow.Unreadable
                || row.equals(new TreeRow.Nothing(row.path(), TreeRow.Reason.CANCELLED));
        return isStopped ? texts.get("directory.incomplete") : title(row, texts);
    }

    private static String title(TreeRow row, Texts texts) {
        return switch (row) {
            case TreeRow.Loading loading
            when loading.bytes() > 0 ->
                texts.get("tree.loading.progress", Texts.number(loading.children()), loading.bytes() / 1e6);
            case TreeRow.Loading _ -> texts.get("tree.loading");
            case TreeRow.Nothing nothing ->
                switch (nothing.reason()) {
                    case EMPTY -> texts.get("tree.empty");

                    case CANCELLED -> texts.get("tree.cancelled");
                    case TOO_MANY -> texts.get("tree.tooMany", Texts.number(DirectoryLoads.MAX_CHILDREN));
                };
            case TreeRow.Unreadable _ -> texts.get("tree.unreadable");
            case TreeRow.Node node -> node.entry().name();
        };
    }

    private void showPlaceholder(TreeRow row) {
        String title = title(row, texts);
        String rest = row instanceof TreeRow.Unreadable(var _, String problem) ? problem : "";
        showName(title);
        preview.setText(rest);
        Nodes.show(mark, false);
        Nodes.show(badge, false);
        setAccessibleText(title + " " + rest);
    }

    private Icon glyphOf(TreeLine now) {
        return switch (now.row()) {
            case TreeRow.Node node when host.isHidden(node.entry().key()) -> Icon.HIDDEN;
            case TreeRow.Node node
            when node.entry().isDirectory() ->
                now.state() == TreeLine.State.OPEN ? Icon.DIRECTORY_OPEN : Icon.DIRECTORY;
            case TreeRow.Node _ -> Icon.KEY;
            case TreeRow.Loading _ -> Icon.STARTING;
            case TreeRow.Nothing _ -> Icon.INFO;
            case TreeRow.Unreadable _ -> Icon.WARNING;
        };
    }

    private void pressed(MouseEvent press) {
        if (shown.isEmpty() || isOn(press, cancel)) {
            return;
        }
        TreeLine now = shown.get();
        if (now.state() != TreeLine.State.LEAF && isOn(press, arrow)) {
            host.toggle(now.key());
        } else {
            host.pressed(now, press);
        }
        press.consume();
    }

    private void clicked(MouseEvent click) {
        if (shown.isPresent() && !isOn(click, cancel) && !isOn(click, arrow)) {
            host.clicked(shown.get(), click);
            click.consume();
        }
    }

    private void showName(String text) {
        name.setText(text);
        nameTooltip.ifPresent(tip -> tip.setText(text));
    }

    private void updateTooltip(boolean isTruncated) {
        nameTooltip.ifPresent(tip -> Tooltip.uninstall(name, tip));
        nameTooltip = isTruncated ? Optional.of(new Tooltip(name.getText())) : Optional.empty();
        nameTooltip.ifPresent(tip -> Tooltip.install(name, tip));
    }

    private void toggleFrom(TreeLine.State state) {
        shown.filter(line -> line.state() == state).ifPresent(line -> host.toggle(line.key()));
    }

    private static boolean isOn(MouseEvent event, Region part) {
        return part.isVisible()
                && part.localToScene(part.getLayoutBounds()).contains(event.getSceneX(), event.getSceneY());
    }

    private void cancel() {
        shown.ifPresent(now -> host.cancel(now.row().path()));
    }
}
