package io.e3fx.app.page;

import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.binding.Bindings;
import javafx.beans.property.StringProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

/**
 * The places of a cluster's tab where a {@link Tool} can put its views: full pages in the navigation rail, sections of
 * the Cluster page, panes in the drawer of the Keys page, and the banner slot. IDs are unique across all of them.
 * Content is built when it is first shown. While it is not shown, it is not in the scene graph, so {@code getScene() == null} means hidden.
 */
public final class ToolPanes extends BorderPane {

    /** The ID of the page with the key tree and the drawer. */
    public static final String KEYS = "keys";

    /** The ID of the Cluster page. */
    public static final String CLUSTER = "cluster";

    private final BorderPane head = new BorderPane();
    private final Banners banners;
    private final Map<String, PaletteAction> paletteActions = new LinkedHashMap<>();
    private final Map<Class<?>, Consumer<Link>> links = new HashMap<>();
    private final String paletteGroup;
    private final Drawer drawer;
    private final Deck pages;
    private final Deck sections;
    private final StackPane overviewHolder = holder();
    private final StackPane overview = holder();
    private Optional<Supplier<Node>> unbuiltOverview = Optional.empty();
    private Optional<ToolPanes> borrower = Optional.empty();

    /** Creates the Keys page and, optionally, the Cluster page. */
    public ToolPanes(Region keys, double divider, boolean hasClusterPage, Texts texts) {
        getStyleClass().add("tool-panes");
        paletteGroup = texts.get("palette.page");
        banners = new Banners(texts);
        drawer = new Drawer(keys, divider, this::showKeys);

        HBox tabs = new HBox();
        tabs.getStyleClass().add("section-tabs");
        StackPane section = holder();
        sections = new Deck(tabs, content -> section.getChildren().setAll(content));

        VBox rail = Nodes.column("rail");
        StackPane page = holder();
        BorderPane body = new BorderPane();
        // The head is added first, so that the Tab key reaches it first.
        body.setTop(head);
        body.setCenter(page);
        pages = new Deck(rail, content -> {
            head.setCenter(content.equals(section) ? tabs : null);
            page.getChildren().setAll(content);
        });
        addPage(KEYS, texts.get("page.keys"), Icon.KEY, () -> drawer);
        if (hasClusterPage) {
            addPage(CLUSTER, texts.get("page.cluster"), Icon.CLUSTER, () -> {
                buildOverview();
                return section;
            });
        }

        pages.shown().subscribe(id -> drawer.setPageShown(id.equals(KEYS)));

        body.setMinWidth(0);
        setLeft(rail);
        setCenter(body);
    }

    /**
     * Adds a pane to the drawer of the Keys page. Its button has the node ID {@code "tool-" + id}.
     *
     * @return the button's text, which the caller may change
     */
    public StringProperty add(String id, String title, Icon icon, Supplier<Node> content) {
        offer(id, title);
        return drawer.add(id, title, icon, content);
    }

    /**
     * Adds a full page. Its button in the navigation rail has the node ID {@code "page-" + id}.
     *
     * @return the text of the button's badge, which the caller may set to a count, for example. The badge is hidden
     *     while the text is empty.
     */
    public StringProperty addPage(String id, String title, Icon icon, Supplier<Node> content) {
        Label badge = Nodes.unshrinkable(Nodes.label("", "rail-badge"));
        Nodes.hiddenWhenEmpty(badge);
        StackPane.setAlignment(badge, Pos.TOP_RIGHT);
        ToggleButton button = new ToggleButton(title, new StackPane(new IconView(icon), badge));
        button.setId("page-" + id);
        button.setContentDisplay(ContentDisplay.TOP);
        button.getStyleClass().add("rail-button");
        button.accessibleTextProperty().bind(Bindings.concat(title, " ", badge.textProperty()));
        offer(id, title);
        pages.add(id, button, content);
        return badge.textProperty();
    }

    /** Adds a tab to the Cluster page. Its button has the node ID {@code "section-" + id}. */
    public void addClusterSection(String id, String title, Supplier<Node> content) {
        ToggleButton button = new ToggleButton(title);
        button.setId("section-" + id);
        button.getStyleClass().add("section-tab");
        offer(id, title);
        sections.add(id, button, content);
    }

    /** Adds the section that can be {@linkplain #lendOverview lent}, and returns the node that holds it or a borrowed one. */
    public Node addOverview(String id, String title, Supplier<Node> content) {
        unbuiltOverview = Optional.of(content);
        overviewHolder.getChildren().setAll(overview);
        addClusterSection(id, title, () -> overviewHolder);
        return overviewHolder;
    }

    /** The overview is the selected section from the start, so it waits for its page instead. */
    private void buildOverview() {
        unbuiltOverview.ifPresent(content -> overview.getChildren().add(content.get()));
        unbuiltOverview = Optional.empty();
    }

    /** Whether the overview is the selected content. */
    public ObservableValue<Boolean> overviewShown() {
        return overviewHolder.sceneProperty().map(_ -> true).orElse(false);
    }

    /** Shows this overview in place of that of other panes, which then also open its links. Empty takes it back. */
    public void lendOverview(Optional<ToolPanes> next) {
        if (next.equals(borrower)) {
            return;
        }
        buildOverview();
        borrower.ifPresent(old -> old.overviewHolder.getChildren().setAll(old.overview));
        borrower = next;
        next.orElse(this).overviewHolder.getChildren().setAll(overview);
    }

    /** Whether the other keyspace's page is showing this overview. */
    public boolean isOverviewLent() {
        return borrower.isPresent();
    }

    /** Offers a section of the Cluster page, in the tabs and the palette, only while the condition holds. */
    public void offerSectionWhen(String id, ObservableValue<Boolean> condition) {
        PaletteAction action = Objects.requireNonNull(paletteActions.get(id));
        condition.subscribe(isOffered -> {
            sections.setOffered(id, isOffered);
            if (isOffered) {
                paletteActions.put(id, action);
            } else {
                paletteActions.remove(id);
            }
        });
    }

    /** Puts a node at the top of every page, above the tabs of the Cluster page. */
    public void setStrip(Node strip) {
        head.setTop(strip);
    }

    public void setRailShown(boolean isShown) {
        Nodes.show(getLeft(), isShown);
    }

    public Banners banners() {
        return banners;
    }

    /** Shows a page, a section or a drawer pane. Focuses the content of a pane, or the button of a page or section. */
    public void open(String id) {
        if (borrower.isPresent()) {
            borrower.get().open(id);
        } else if (pages.has(id)) {
            pages.show(id);
            pages.focus();
        } else if (sections.has(id)) {
            sections.show(id);
            pages.show(CLUSTER);
            sections.focus();
        } else {
            showKeys();
            drawer.open(id);
        }
    }

    /** Shows the Keys page. Its controls can take the focus as soon as this method returns. */
    public void showKeys() {
        if (!showsKeys()) {
            pages.show(KEYS);
            // Apply CSS now, so that the page's content can take the focus. A split pane attaches its content only
            // after CSS has created its skin.
            applyCss();
            if (getHeight() > 0) {
                layout();
            }
        }
    }

    public boolean showsKeys() {
        return pages.shown().get().equals(KEYS);
    }

    /**
     * Whether the Keys page is shown. Do not derive this from a node's parent or scene: a control that changes while
     * JavaFX detaches its page leaves that page unstyled.
     */
    public ObservableValue<Boolean> keysShown() {
        return pages.shown().isEqualTo(KEYS);
    }

    /** Selects the same page and section as {@code other}, if they exist here. */
    public void showSameAs(ToolPanes other) {
        sections.show(other.sections.shown().get());
        pages.show(other.pages.shown().get());
    }

    /** Focuses the current page's button in the navigation rail. */
    public void focusRail() {
        pages.focus();
    }

    public Drawer drawer() {
        return drawer;
    }

    /** Returns one action to open each page, section and pane. */
    public List<PaletteAction> paletteActions() {
        return List.copyOf(paletteActions.values());
    }

    /** Opens the link. Does nothing if this cluster has no feature that handles the link. */
    public void follow(Link link) {
        borrower.orElse(this).links.getOrDefault(link.getClass(), _ -> {}).accept(link);
    }

    public <L extends Link> void onLink(Class<L> type, Consumer<L> open) {
        links.put(type, link -> open.accept(type.cast(link)));
    }

    private void offer(String id, String title) {
        paletteActions.put(id, new PaletteAction(paletteGroup, title, () -> open(id)));
    }

    /** Creates a shrinkable container, so that large content cannot push the rail or status line out of the window. */
    private static StackPane holder() {
        StackPane holder = new StackPane();
        holder.setMinSize(0, 0);
        holder.setAlignment(Pos.TOP_LEFT);
        return holder;
    }
}
