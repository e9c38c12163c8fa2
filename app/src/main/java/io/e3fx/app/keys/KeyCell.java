package io.e3fx.app.keys;

import io.e3fx.app.fx.Nodes;
import io.e3fx.app.fx.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.launcher.client.Key;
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

/** One line of the key tree: an arrow, a glyph, the name, a glance at the value, and a count or time to live. */
final class KeyCell extends HBox {

    /** What a line tells of itself. */
    interface Host {
        /** The arrow of a directory was clicked. */
        void toggle(Key directory);

        /** The keyboard shall stand on the line. */
        void stepTo(LineId id);

        /** The line was pressed. */
        void pressed(TreeLine line, MouseEvent press);

        /** The line was let go where it was pressed. */
        void clicked(TreeLine line, MouseEvent click);

        /** The reading of a directory shall end. */
        void cancel(Key directory);

        /** Whether the line has just changed. */
        boolean isFlashing(Key id);

        /** Whether something is typed into the key and not saved. */
        boolean hasDraft(Key id);

        /** Whether a person has marked it to come back to. */
        boolean isBookmark(Key id);

        /** Whether a person is told when somebody else changes it. */
        boolean isWatched(Key id);

        /** Whether listings omit it. */
        boolean isHidden(Key id);

        /** Whether what is dragged would land in it. */
        boolean isDropTarget(Key id);

        /** Whether the line is chosen. */
        boolean isChosen(Key id);

        /** Whether the keyboard stands on the line. */
        boolean isCursor(LineId id);

        /** The entry with what is known of its value and TTL. */
        TreeEntry complete(TreeEntry entry);

        /** What is looked for in names. */
        Filter filter();
    }

    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final PseudoClass CURSOR = PseudoClass.getPseudoClass("cursor");
    private static final PseudoClass CHANGED = PseudoClass.getPseudoClass("changed");
    private static final PseudoClass DROP_TARGET = PseudoClass.getPseudoClass("drop-target");
    private static final double INDENT = 15;

    private final Texts texts;
    private final InstantSource clock;
    private final Host host;
    private final Region indent = new Region();
    private final IconView fold = new IconView(Icon.CHEVRON_RIGHT);
    private final StackPane arrow = new StackPane(fold);
    private final IconView glyph = new IconView(Icon.KEY);
    private final Label before = Nodes.label("", "key-name");
    private final Label match = Nodes.label("", "key-name", "key-match");
    private final Label after = Nodes.label("", "key-name");
    private final HBox name = new HBox();
    private final IconView star = new IconView(Icon.STAR);
    private final IconView bell = new IconView(Icon.BELL);
    private final Label draft = Nodes.label("\u25CF", "draft-dot");
    private final Label preview = Nodes.label("", "key-preview");
    private final Label badge = Nodes.label("", "badge");
    private final Button cancel;

    /** A name that is cut, in full. */
    private Optional<Tooltip> whole = Optional.empty();

    private Optional<TreeLine> shown = Optional.empty();
    private Optional<TreeEntry> entry = Optional.empty();
    private int place;
    private boolean isChosen;
    private boolean isCursor;

    KeyCell(Texts texts, InstantSource clock, Host host) {
        this.texts = texts;
        this.clock = clock;
        this.host = host;
        getStyleClass().add("key-cell");
        setAccessibleRole(AccessibleRole.TREE_ITEM);
        setAlignment(Pos.CENTER_LEFT);
        name.setAlignment(Pos.CENTER_LEFT);
        name.setMinWidth(0);
        before.setMinWidth(0);
        match.setMinWidth(USE_PREF_SIZE);
        after.setMinWidth(0);
        arrow.getStyleClass().add("key-arrow");
        badge.setMinWidth(USE_PREF_SIZE);
        draft.setMinWidth(USE_PREF_SIZE);
        // It takes only what the name leaves.
        preview.setMinWidth(0);
        preview.setPrefWidth(0);
        preview.setMaxWidth(Double.MAX_VALUE);
        HBox.setHgrow(preview, Priority.ALWAYS);
        cancel = Nodes.iconButton(Icon.CLOSE, texts.get("tree.loading.cancel"), this::cancel, "small");
        cancel.setFocusTraversable(false);
        before.textTruncatedProperty().subscribe(this::showWhole);
        for (Node seldom : List.of(match, after, star, bell, draft, badge, cancel)) {
            Nodes.show(seldom, false);
        }
        Nodes.fill(name, before, match, after);
        Nodes.fill(this, indent, arrow, glyph, name, star, bell, draft, preview, badge, cancel);
        addEventFilter(MouseEvent.MOUSE_PRESSED, this::pressed);
        addEventFilter(MouseEvent.MOUSE_CLICKED, this::clicked);
    }

    /** What is shown. */
    Optional<TreeLine> line() {
        return shown;
    }

    /** Its place in the list. */
    int place() {
        return place;
    }

    /** Whether the keyboard stands on it. */
    boolean isCursor() {
        return isCursor;
    }

    /** Looks again at what changes with time. */
    void refresh() {
        shown.ifPresent(now -> show(now, place));
    }

    /** Whether a time runs down in it. */
    boolean hasTime() {
        return entry.flatMap(TreeEntry::expiration).isPresent();
    }

    /** The key or directory that is shown; absent for a remark. */
    Optional<TreeEntry> entry() {
        return entry;
    }

    @Override
    public Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        return switch (attribute) {
            case INDEX -> place;
            case SELECTED -> isChosen;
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

    /** Shows this line. */
    void show(TreeLine now, int newPlace) {
        shown = Optional.of(now);
        entry = now.row() instanceof TreeRow.Node node ? Optional.of(host.complete(node.entry())) : Optional.empty();
        place = newPlace;
        isChosen = now.isNode() && host.isChosen(now.key());
        isCursor = host.isCursor(now.id());
        pseudoClassStateChanged(SELECTED, isChosen);
        pseudoClassStateChanged(CURSOR, isCursor);
        pseudoClassStateChanged(CHANGED, now.isNode() && host.isFlashing(now.key()));
        pseudoClassStateChanged(DROP_TARGET, now.isNode() && host.isDropTarget(now.key()));
        double width = INDENT * now.depth();
        indent.setMinWidth(width);
        indent.setPrefWidth(width);
        fold.setVisible(now.state() != TreeLine.State.LEAF);
        fold.show(now.state() == TreeLine.State.OPEN ? Icon.CHEVRON_DOWN : Icon.CHEVRON_RIGHT);
        glyph.show(glyphOf(now));
        Nodes.show(cancel, now.row() instanceof TreeRow.Loading);
        Nodes.style(before, "remark", !now.isNode());
        Nodes.style(badge, "ttl", hasTime());
        Nodes.show(draft, now.isNode() && host.hasDraft(now.key()));
        Nodes.show(star, now.isNode() && host.isBookmark(now.key()));
        Nodes.show(bell, now.isNode() && host.isWatched(now.key()));
        if (now.row() instanceof TreeRow.Node node) {
            showNode(now, node, entry.orElseThrow());
        } else {
            showRemark(now.row());
        }
    }

    private void showNode(TreeLine now, TreeRow.Node row, TreeEntry entry) {
        String shownName = now.depth() == 0 ? entry.key().toString() : entry.name();
        String end = row.count().isPresent() ? Texts.number(row.count().getAsInt()) : "";
        String time = "";
        if (entry.expiration().isPresent()) {
            time = Durations.text(
                    Duration.between(clock.instant(), entry.expiration().orElseThrow()));
        }
        Optional<Filter.Span> span = host.filter().in(shownName);
        int from = span.map(Filter.Span::from).orElse(shownName.length());
        int to = span.map(Filter.Span::to).orElse(shownName.length());
        showName(shownName.substring(0, from), shownName.substring(from, to), shownName.substring(to));
        preview.setText(entry.glance());
        badge.setText(entry.hasUnknownTtl() ? texts.get("details.lease") : time.isEmpty() ? end : time);
        Nodes.show(badge, !badge.getText().isEmpty());
        setAccessibleText(texts.get(
                "tree.line.accessible",
                texts.get(kind(now.state())),
                shownName,
                end.isEmpty() ? "" : texts.get("tree.line.count", end),
                spokenTtl(texts, entry, time),
                host.isHidden(entry.key()) ? texts.get("tree.line.hidden") : "",
                texts.get("tree.line.level", now.depth() + 1),
                host.hasDraft(entry.key()) ? texts.get("tree.line.draft") : "",
                host.isBookmark(entry.key()) ? texts.get("tree.line.bookmark") : "",
                host.isWatched(entry.key()) ? texts.get("tree.line.watched") : ""));
    }

    /** The part of a row's accessible text that says when it expires. */
    static String spokenTtl(Texts texts, TreeEntry entry, String time) {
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

    private void showRemark(TreeRow row) {
        String title = switch (row) {
            case TreeRow.Loading loading
            when loading.bytes() > 0 ->
                texts.get("tree.loading.progress", Texts.number(loading.children()), loading.bytes() / 1e6);
            case TreeRow.Loading _ -> texts.get("tree.loading");
            case TreeRow.Nothing nothing ->
                switch (nothing.reason()) {
                    case EMPTY -> texts.get("tree.empty");
                    case FILTERED -> texts.get("tree.filtered");
                    case FILTERED_SO_FAR -> texts.get("tree.filtered.soFar");
                    case CANCELLED -> texts.get("tree.cancelled");
                    case TOO_MANY -> texts.get("tree.tooMany", Texts.number(DirectoryLoads.MOST_CHILDREN));
                };
            case TreeRow.Unreadable _ -> texts.get("tree.unreadable");
            case TreeRow.Node node -> node.entry().name();
        };
        String rest = row instanceof TreeRow.Unreadable(var _, String problem) ? problem : "";
        showName(title, "", "");
        preview.setText(rest);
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

    private void showName(String start, String found, String rest) {
        before.setText(start);
        match.setText(found);
        after.setText(rest);
        Nodes.show(match, !found.isEmpty());
        Nodes.show(after, !rest.isEmpty());
        whole.ifPresent(tip -> tip.setText(start + found + rest));
    }

    private void showWhole(boolean isCut) {
        whole.ifPresent(tip -> Tooltip.uninstall(name, tip));
        whole = isCut
                ? Optional.of(new Tooltip(before.getText() + match.getText() + after.getText()))
                : Optional.empty();
        whole.ifPresent(tip -> Tooltip.install(name, tip));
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
