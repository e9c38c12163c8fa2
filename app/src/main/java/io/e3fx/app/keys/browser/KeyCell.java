package io.e3fx.app.keys.browser;

import io.e3fx.app.keys.browser.KeyTreeView.Flag;
import io.e3fx.app.keys.tree.ChangeMarks.Tally;
import io.e3fx.app.keys.tree.DirectoryLoads;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.LineId;
import io.e3fx.app.keys.tree.TreeEntry;
import io.e3fx.app.keys.tree.TreeLine;
import io.e3fx.app.keys.tree.TreeRow;
import io.e3fx.app.keys.tree.TreeSelection.SelectMode;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.tree.TreePath;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.AccessibleAction;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/** One line of the key tree: disclosure arrow, icon, name, value preview, and a key count or TTL. */
final class KeyCell extends HBox {

    private static final PseudoClass SELECTED = PseudoClass.getPseudoClass("selected");
    private static final PseudoClass CURSOR = PseudoClass.getPseudoClass("cursor");
    private static final PseudoClass CHANGED = PseudoClass.getPseudoClass("changed");
    private static final PseudoClass DROP_TARGET = PseudoClass.getPseudoClass("drop-target");
    private static final double INDENT = 15;
    private static final double MIN_MARKED_NAME_WIDTH = 48;

    private final Texts texts;
    private final InstantSource clock;
    private final KeyTreeViewModel model;
    private final Map<Flag, Set<TreePath>> flags;
    private final Runnable focusTree;
    private final Consumer<TreeLine> activate;
    private final Region indent = new Region();
    private final IconView fold = new IconView(Icon.CHEVRON_RIGHT);
    private final StackPane arrow = new StackPane(fold);
    private final IconView glyph = new IconView(Icon.KEY);
    private final SiblingName name = new SiblingName("key-name");
    private final IconView star = new IconView(Icon.STAR);
    private final IconView bell = new IconView(Icon.BELL);
    private final Label draft = Nodes.unshrinkable(Nodes.label("\u25CF", "draft-dot"));
    private final Label preview = Nodes.grow(Nodes.label("", "key-preview"));
    private final Label badge = Nodes.unshrinkable(Nodes.label("", "badge"));
    private final ChangeMark mark;
    private final Button cancel;

    private Optional<TreeLine> shown = Optional.empty();
    private Optional<TreeEntry> entry = Optional.empty();
    private Optional<Inputs> described = Optional.empty();
    private int index;
    private boolean isSelected;
    private boolean isCursor;

    /** Everything that the texts of a key or directory depend on. */
    private record Inputs(
            TreeLine line,
            TreeEntry entry,
            Optional<KeyCount> count,
            String time,
            Tally changes,
            boolean isHidden,
            List<Boolean> flags) {}

    KeyCell(
            KeyTreeViewModel model,
            Texts texts,
            InstantSource clock,
            Map<Flag, Set<TreePath>> flags,
            Runnable focusTree,
            Consumer<TreeLine> activate) {
        this.texts = texts;
        this.clock = clock;
        this.model = model;
        this.flags = flags;
        this.focusTree = focusTree;
        this.activate = activate;
        mark = new ChangeMark(texts);
        getStyleClass().add("key-cell");
        setAccessibleRole(AccessibleRole.TREE_ITEM);
        setAlignment(Pos.CENTER_LEFT);
        name.setMinWidth(0);
        arrow.getStyleClass().add("key-arrow");
        // The value preview fills whatever width remains, and never takes width from the name.
        preview.setMinWidth(0);
        preview.setPrefWidth(0);
        preview.setMaxWidth(Double.MAX_VALUE);
        cancel = Nodes.iconButton(
                Icon.CLOSE, Shortcuts.label(texts, texts.get("tree.loading.cancel"), "Esc"), this::cancel, "small");
        cancel.setFocusTraversable(false);

        for (Node optionalNode : List.of(star, bell, draft, badge, cancel)) {
            Nodes.show(optionalNode, false);
        }

        Nodes.addLazily(this, indent, arrow, glyph, name, star, bell, draft, preview, mark, badge, cancel);
        addEventFilter(MouseEvent.MOUSE_PRESSED, this::pressed);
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

    /** Redraws the cell, to update the parts that change with time, such as the TTL countdown. */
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

    /**
     * Decides what a narrow row truncates if it shows both a name and a change mark. A key's name gets a minimum width,
     * so the mark is truncated. A directory's name gets none, because the counts in its mark matter more.
     */
    @Override
    protected void layoutChildren() {
        boolean isMarkedKey =
                mark.isVisible() && entry.filter(TreeEntry::isDirectory).isEmpty();
        name.setMinWidth(isMarkedKey ? Math.min(name.prefWidth(-1), MIN_MARKED_NAME_WIDTH) : 0);
        if (entry.filter(shownEntry -> !shownEntry.isDirectory()).isPresent()
                && !badge.getText().isEmpty()) {
            Nodes.show(badge, hasSpaceForBadge());
        }
        super.layoutChildren();
    }

    /** A key's TTL gives way before its name does. The widths are rounded as the layout rounds them. */
    private boolean hasSpaceForBadge() {
        double needed = snappedLeftInset() + snappedRightInset() + snapSizeX(badge.prefWidth(-1));
        for (Node part : getManagedChildren()) {
            needed += part.equals(badge)
                    ? 0
                    : snapSizeX(Math.max(part.minWidth(-1), part.prefWidth(-1))) + snapSpaceX(getSpacing());
        }
        return needed <= getWidth();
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
            case REQUEST_FOCUS -> {
                focusTree.run();
                select(SelectMode.ONLY);
            }
            default -> super.executeAccessibleAction(action, parameters);
        }
    }

    void show(TreeLine now, int newIndex) {
        shown = Optional.of(now);
        entry = now.row() instanceof TreeRow.Node node
                ? Optional.of(model.previews().complete(node.entry()))
                : Optional.empty();
        index = newIndex;
        showSelection();
        pseudoClassStateChanged(CHANGED, has(Flag.CHANGED));
        pseudoClassStateChanged(DROP_TARGET, has(Flag.DROP_TARGET));
        double width = INDENT * now.depth();
        indent.setMinWidth(width);
        indent.setPrefWidth(width);
        fold.setVisible(now.state() != TreeLine.State.LEAF);
        fold.show(now.state() == TreeLine.State.OPEN ? Icon.CHEVRON_DOWN : Icon.CHEVRON_RIGHT);
        glyph.show(glyphOf(now));
        TreeRow status = now.row() instanceof TreeRow.Node node ? node.status().orElse(node) : now.row();
        Nodes.show(cancel, status instanceof TreeRow.Loading);
        Nodes.toggleStyleClass(name, "remark", !now.isNode());
        Nodes.toggleStyleClass(badge, "ttl", hasTtl());
        Nodes.show(draft, has(Flag.DRAFT));
        Nodes.show(star, has(Flag.BOOKMARK));
        Nodes.show(bell, has(Flag.WATCHED));
        if (now.row() instanceof TreeRow.Node node) {
            showNode(now, node, entry.orElseThrow());
        } else {
            showPlaceholder(now.row());
        }
    }

    void showSelection() {
        shown.ifPresent(now -> {
            isSelected = now.isNode() && model.selectionProperty().get().contains(now.key());
            isCursor = model.selectionProperty().get().cursor().equals(Optional.of(now.id()));
            pseudoClassStateChanged(SELECTED, isSelected);
            pseudoClassStateChanged(CURSOR, isCursor);
        });
    }

    private void showNode(TreeLine now, TreeRow.Node row, TreeEntry entry) {
        String shownName = now.depth() == 0 ? entry.key().toString() : entry.name();
        Optional<KeyCount> count = model.counts().of(entry);
        String end = count.map(known -> CountTexts.number(known, texts)).orElse("");
        String time = entry.ttlText(clock.instant(), texts);
        name.show(shownName, () -> model.sharedPrefix(entry));
        Inputs inputs = new Inputs(
                now,
                entry,
                count,
                time,
                model.marks().of(entry.key(), entry.isDirectory()),
                model.treeProperty().get().isHidden(entry.key()),
                List.of(has(Flag.DRAFT), has(Flag.BOOKMARK), has(Flag.WATCHED)));
        // Each move of the cursor shows all cells again, and formatting their texts is slow.
        if (described.filter(inputs::equals).isPresent()) {
            return;
        }
        described = Optional.of(inputs);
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
                        inputs.isHidden() ? texts.get("tree.line.hidden") : "",
                        texts.get("tree.line.level", now.depth() + 1),
                        has(Flag.DRAFT) ? texts.get("tree.line.draft") : "",
                        has(Flag.BOOKMARK) ? texts.get("tree.line.bookmark") : "",
                        has(Flag.WATCHED) ? texts.get("tree.line.watched") : "")
                + mark.show(inputs.changes(), entry.isDirectory()));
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

    /**
     * Returns the status that a placeholder row stands for, such as a loading message. The text is shown outside the
     * tree, so it does not invite the user to click for a retry, as the row itself may.
     */
    static String status(TreeRow row, Texts texts) {
        boolean isStopped = row instanceof TreeRow.Unreadable
                || row.equals(new TreeRow.Nothing(row.path(), TreeRow.Reason.CANCELLED));
        return isStopped ? texts.get("directory.incomplete") : title(row, texts);
    }

    private static String title(TreeRow row, Texts texts) {
        return switch (row) {
            case TreeRow.Loading loading
            when loading.bytes() > 0 -> texts.get("tree.loading.progress", loading.children(), loading.bytes() / 1e6);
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
        described = Optional.empty();
        String title = title(row, texts);
        String rest = row instanceof TreeRow.Unreadable(var _, String problem) ? problem : "";
        name.show(title, () -> 0);
        preview.setText(rest);
        Nodes.show(mark, false);
        Nodes.show(badge, false);
        setAccessibleText(title + " " + rest);
    }

    private Icon glyphOf(TreeLine now) {
        return switch (now.row()) {
            case TreeRow.Node node
            when model.treeProperty().get().isHidden(node.entry().key()) -> Icon.HIDDEN;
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
            activate.accept(now);
        } else {
            focusTree.run();
            if (press.isShiftDown() || press.isShortcutDown()) {
                select(press.isShiftDown() ? SelectMode.EXTEND : SelectMode.TOGGLE);
            } else if (!isSelected) {
                select(SelectMode.ONLY);
            }
        }
        press.consume();
    }

    /** The line that a click at this position selects. The arrow and the button have their own actions. */
    Optional<LineId> lineAt(MouseEvent event) {
        return shown.filter(_ -> !isOn(event, cancel) && !isOn(event, arrow)).map(TreeLine::id);
    }

    private void select(SelectMode how) {
        shown.ifPresent(line -> model.selection().selectLine(line.id(), how));
    }

    private boolean has(Flag flag) {
        return entry.isPresent()
                && flags.getOrDefault(flag, Set.of()).contains(entry.get().key());
    }

    private void toggleFrom(TreeLine.State state) {
        shown.filter(line -> line.state() == state).ifPresent(activate);
    }

    private static boolean isOn(MouseEvent event, Region part) {
        return part.isVisible()
                && part.localToScene(part.getLayoutBounds()).contains(event.getSceneX(), event.getSceneY());
    }

    private void cancel() {
        shown.ifPresent(now -> model.loader().cancel(now.row().path()));
    }
}
