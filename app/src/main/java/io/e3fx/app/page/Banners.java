package io.e3fx.app.page;

import atlantafx.base.theme.Styles;
import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.PopoverButton;
import io.e3fx.app.ui.Texts;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import javafx.beans.Observable;
import javafx.beans.value.ObservableValue;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * The slot in the status line that shows a tab's most urgent banner. A popover has the full text and the other banners.
 * The status line has a fixed height, so a banner never moves or covers a control.
 */
public final class Banners extends HBox {

    /** The origin of a banner, most urgent first. An informational banner ranks below a warning from any source. */
    public enum Source {
        /**
         * A running experiment. Its banner ranks above those of the outages that it causes, so that its Cancel button
         * stays visible.
         */
        EXPERIMENT,
        CONNECTION,
        HEALTH,
        /** A change to many keys that was interrupted. */
        TASK,
        /** The offer of drafts whose connection is in doubt. */
        DRAFTS,
        /** The offer to mark a cluster as production. */
        PRODUCTION,
        /** A {@link Notice} from any tab. */
        NOTICE,
        SNAPSHOT,
        PERMISSION
    }

    private static final Set<Source> ABOUT_OUTAGES = Set.of(Source.CONNECTION, Source.HEALTH);

    private record Entry(Source source, Banner banner, ObservableValue<Boolean> applies) {}

    private final ObservableList<Entry> entries = FXCollections.observableArrayList(entry -> new Observable[] {
        entry.applies(),
        entry.banner().toneProperty(),
        entry.banner().visibleProperty(),
        entry.banner().accessibleTextProperty()
    });
    private final StackPane slot = Nodes.grow(new StackPane());
    private final Label fullText = Nodes.paragraph("");
    private final VBox others = Nodes.column("other-notices");
    private final PopoverButton more = new PopoverButton(new VBox(fullText, others), VPos.TOP);
    private final HBox beside = new HBox();
    private final Texts texts;
    private boolean isOutageShown;

    public Banners(Texts texts) {
        this.texts = texts;
        setId("banners");
        more.setId("banners-more");
        more.getStyleClass().addAll(Styles.SMALL, Styles.FLAT);
        slot.setPrefWidth(0);
        setMinWidth(0);
        // A task's Stop must not appear where the user aims at a pane's button, so it is at the other end.
        getChildren().addAll(beside, slot, more);
        entries.subscribe(this::update);
        slot.hoverProperty().subscribe(_ -> update());
    }

    /** Adds a banner. It is shown while it has a message and no other banner is more urgent. */
    public void add(Source source, Banner banner) {
        add(source, banner, banner.visibleProperty());
    }

    /** Adds a banner that is relevant only while {@code applies} holds. */
    public void add(Source source, Banner banner, ObservableValue<Boolean> applies) {
        entries.add(new Entry(source, banner, applies));
    }

    /** Adds the progress of a task, which no banner may hide. It takes space only while it is visible. */
    public void addBeside(Node progress) {
        beside.getChildren().add(progress);
        progress.visibleProperty().subscribe(this::update);
    }

    /** Replaces all banners of a source. */
    public void set(Source source, List<Banner> banners) {
        entries.setAll(Stream.concat(
                        entries.stream().filter(entry -> entry.source() != source),
                        banners.stream().map(banner -> new Entry(source, banner, banner.visibleProperty())))
                .toList());
    }

    /** Sets whether the page itself explains an outage, which no banner then repeats. */
    public void setOutageShown(boolean isShown) {
        isOutageShown = isShown;
        update();
    }

    /** Whether a banner is shown, apart from the progress of a task. */
    public ObservableValue<Boolean> hasBanner() {
        return slot.visibleProperty();
    }

    /** Focuses the banner's first button, or else a task's Stop. */
    public void focus() {
        Drawer.firstFocusable(slot)
                .or(() -> Drawer.firstFocusable(more))
                .or(() -> Drawer.firstFocusable(beside))
                .ifPresent(Node::requestFocus);
    }

    private void update() {
        List<Banner> ranked = entries.stream()
                .filter(entry -> entry.banner().isVisible() && entry.applies().getValue())
                .filter(entry -> !isOutageShown || !ABOUT_OUTAGES.contains(entry.source()))
                .sorted(Comparator.comparing((Entry entry) -> !isTargeted(entry.banner()))
                        .thenComparing(entry -> entry.banner().toneProperty().get() == Banner.Tone.INFO)
                        .thenComparing(Entry::source))
                .map(Entry::banner)
                .toList();
        int shown = Math.min(1, ranked.size());
        fill(slot, ranked.subList(0, shown));
        fill(others, ranked.subList(shown, ranked.size()));
        Nodes.show(more, shown > 0);
        Nodes.show(this, shown > 0 || beside.getChildren().stream().anyMatch(Node::isVisible));
        more.setText(texts.get("banners.more", ranked.size() - shown));
        if (ranked.isEmpty()) {
            more.close();
        } else {
            fullText.setText(ranked.getFirst().getAccessibleText());
        }
    }

    /** Whether the pointer is on a button of this banner. If so, the banner is not replaced, to avoid a misclick. */
    private boolean isTargeted(Banner banner) {
        return slot.isHover() && slot.equals(banner.getParent()) && banner.isButtonHovered();
    }

    private void fill(Pane pane, List<Banner> banners) {
        if (!pane.getChildren().equals(banners)) {
            banners.forEach(banner -> banner.setCompact(pane.equals(slot)));
            pane.getChildren().setAll(banners);
        }
        Nodes.show(pane, !banners.isEmpty());
    }
}
