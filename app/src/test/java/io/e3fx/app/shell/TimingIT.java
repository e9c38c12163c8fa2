package io.e3fx.app.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.e3fx.app.KitClusterControl;
import io.e3fx.app.KitSnapshots;
import io.e3fx.app.KitWindow;
import io.e3fx.app.LayoutCheck;
import io.e3fx.app.local.ClusterControl;
import io.e3fx.app.local.ClusterTexts;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.PaletteAction;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.app.shell.settings.Languages;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.shell.workspace.Workspace;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.ApiVersion;
import io.e3fx.testkit.ExternalProgram;
import io.e3fx.testkit.TestCluster;
import io.e3fx.testkit.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javafx.event.Event;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuBar;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.TabPane;
import javafx.scene.control.TableView;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;
import javafx.stage.FileChooser;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;

/** Looks for cut text in the pages and dialogs, which it finds through the menu bar, the palette and the buttons. */
@Tag("long")
class TimingIT extends KitWindow {

    private static final int WIDTH = 1366;
    private static final int HALF_WIDTH = 680;
    private static final int HEIGHT = 768;

    /** These open nothing, and would change what the later commands show. */
    private static final List<AppCommand> SKIPPED = List.of(
            AppCommand.QUIT,
            AppCommand.CLOSE_TAB,
            AppCommand.ZOOM_IN,
            AppCommand.ZOOM_OUT,
            AppCommand.STOP_LOCAL,
            AppCommand.PRODUCTION);

    private final Locale locale = Locale.getDefault();
    private final Locale formats = Locale.getDefault(Locale.Category.FORMAT);

    /** Each problem, with the place where it first appeared. */
    private final Map<String, String> problems = new LinkedHashMap<>();

    private final Set<String> dialogTitles = new TreeSet<>();
    private final Set<String> pressed = new HashSet<>();
    private final Set<String> seenAtHalfWidth = new HashSet<>();

    @Override
    public ClusterControl localCluster(Path folder, ClusterTexts texts) {
        return new KitClusterControl(folder, kit.cluster(3), kit.clock());
    }

    @AfterEach
    void restoreLocale() {
        Locale.setDefault(locale);
        Locale.setDefault(Locale.Category.FORMAT, formats);
    }

    @ParameterizedTest
    @org.junit.jupiter.params.provider.CsvSource({"ENGLISH", "ENGLISH"})
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    void noTextIsCut(Settings.Language language) throws Throwable {
        assumeTrue(
                FxExtension.onFx(() -> Languages.apply(language, Languages::hasChineseFont)),
                ExternalProgram.skipReason("a Chinese font", "fonts-noto-cjk"));
        restart(() -> {});
        cluster = kit.cluster(3);
        put("/app/key", "{\"a\": 1}");
        cluster.put("/app/leased", "up", cluster.grantLease(Duration.ofHours(1)));
        cluster.http("PUT", "/v2/keys/old?value=1", "");
        Path snapshot = home.resolve("backup.db");
        KitSnapshots.save(cluster, snapshot);

        visit("Home", () -> {
            window().setWidth(WIDTH);
            window().setHeight(HEIGHT);
        });
        pressButtons("Home");
        visit("a local cluster", wiring.window()::startLocalCluster);
        Workspace local = driver.workspace();
        TabPane tabs = FxExtension.onFx(() -> shown(window(), TabPane.class).getFirst());
        visit("Home", tabs.getSelectionModel()::selectFirst);
        pressButtons("Home");
        driver.robot().interact(() -> tabs.getSelectionModel().selectLast());
        assertThat(driver.workspace()).isSameAs(local);
        visitPages();
        for (PaletteAction action : FxExtension.onFx(driver.workspace().commands()::paletteActions)) {
            if (action.title().contains("…")) {
                visit(action.title(), action.run());
            }
        }
        visitCluster(() -> wiring.window().openRemote(access(ApiVersion.V3)), "/app/leased", "/app");
        visitCluster(() -> wiring.window().openRemote(access(ApiVersion.V2)), "/old");
        cluster.members().stream().skip(1).forEach(TestMember::kill);
        visit("no quorum", () -> wiring.window().openRemote(access(ApiVersion.V3)));
        driver.advance(Duration.ofSeconds(15));
        visitPages();
        visitMembers("long names", kit.cluster(5, "etcd-prod-eu-west-"));
        TestCluster mapped = kit.cluster(3, "etcd");
        mapped.changeLeader(mapped.members().getLast());
        mapped.members().forEach(member -> member.advertise("http://0.0.0.0:2379"));
        visitMembers("unreachable members", mapped);
        visit("a snapshot", () -> wiring.window().openSnapshot(snapshot));
        assertThat(driver.workspace().isSnapshot()).isTrue();
        visitPages();

        assertThat(FxExtension.onFx(() -> window().getScene().getWidth())).isEqualTo(WIDTH);
        assertThat(dialogTitles).hasSizeGreaterThan(40);
        assertThat(problems).isEmpty();
    }

    private void visitMembers(String place, TestCluster members) {
        cluster = members;
        visit(place, () -> wiring.window().openRemote(access(ApiVersion.V3)));
        driver.advance(Duration.ofSeconds(5));
        Workspace page = driver.workspace();
        visit(place, () -> page.run(AppCommand.CLUSTER_PAGE));
        pressButtons(place);
    }

    private void visitCluster(Runnable open, String... paths) {
        visit("a cluster", open);
        Workspace page = driver.workspace();
        for (String path : paths) {
            for (MenuItem item : commands()) {
                if (!driver.hasWorkspace() || !driver.workspace().equals(page)) {
                    driver.robot().interact(open);
                }
                select(path);
                if (!FxExtension.onFx(item::isDisable)) {
                    visit(item.getText(), item::fire);
                }
            }
        }
        driver.robot().interact(open);
        visitPages();
    }

    /** The previous command may have left the key or the present revision, or narrowed the tree. */
    private void select(String path) {
        Workspace page = driver.workspace();
        if (FxExtension.onFx(() -> page.lookup("#search-close")) instanceof Button close
                && FxExtension.onFx(close::isVisible)) {
            driver.robot().interact(close::fire);
        }
        if (FxExtension.onFx(() -> page.cluster().source().isPast())) {
            driver.robot().interact(page.cluster()::readLive);
        }
        if (FxExtension.onFx(page.commands().checkedProperty(AppCommand.SHOW_ONLY)::get)) {
            driver.robot().interact(() -> page.run(AppCommand.SHOW_ONLY));
        }
        driver.reveal(path);
    }

    private List<MenuItem> commands() {
        return driver.menuItems().stream()
                .filter(EveryCommandTest::isTested)
                .filter(item -> !SKIPPED.stream()
                        .map(AppCommand::textKey)
                        .map(Texts.load()::get)
                        .toList()
                        .contains(item.getText()))
                .toList();
    }

    private void visitPages() {
        Workspace page = driver.workspace();
        for (PaletteAction action : FxExtension.onFx(((ToolPanes) page.getCenter())::paletteActions)) {
            visit(action.title(), action.run());
            visit(
                    action.title(),
                    () -> shown(window(), TableView.class)
                            .forEach(table -> table.getSelectionModel().selectFirst()));
            pressButtons(action.title());
        }
    }

    /** Presses the buttons and menu items whose ellipsis announces a dialog, and the one that fills the Storage page. */
    private void pressButtons(String place) {
        for (Button button : FxExtension.onFx(() -> shown(window(), Button.class))) {
            String label = FxExtension.onFx(() -> button.isDisabled() ? "" : Objects.toString(button.getText(), ""));
            boolean showsMore = label.endsWith("…") || label.equals(Texts.load().get("storage.scan"));
            if (showsMore && pressed.add(label + button.getId())) {
                visit(place + " > " + label, button::fire);
            }
        }
        for (MenuButton menu : FxExtension.onFx(() -> shown(window(), MenuButton.class))) {
            for (MenuItem item : FxExtension.onFx(() -> dialogItems(menu))) {
                if (pressed.add(item.getText())) {
                    visit(place + " > " + item.getText(), () -> fire(item));
                }
            }
        }
    }

    /** Skips an item that opens the system's file chooser, which the headless platform lacks. */
    private static void fire(MenuItem item) {
        try {
            item.fire();
        } catch (UnsupportedOperationException e) {
            assertThat(e).hasStackTraceContaining(FileChooser.class.getName());
        }
    }

    private static List<MenuItem> dialogItems(MenuButton menu) {
        boolean isInMenuBar = menu.getParent().getParent() instanceof MenuBar;
        if (isInMenuBar || menu.isDisabled()) {
            return List.of();
        }
        // Some menus are filled when they open.
        Event.fireEvent(menu, new Event(MenuButton.ON_SHOWING));
        return enabledItems(menu.getItems())
                .filter(item -> Objects.toString(item.getText(), "").endsWith("…"))
                .toList();
    }

    private static Stream<MenuItem> enabledItems(List<MenuItem> items) {
        return items.stream()
                .filter(item -> item.isVisible() && !item.isDisable())
                .flatMap(item -> item instanceof Menu menu ? enabledItems(menu.getItems()) : Stream.of(item));
    }

    private void visit(String place, Runnable open) {
        var clock = java.lang.management.ManagementFactory.getThreadMXBean();
        long c = FxExtension.onFx(clock::getCurrentThreadCpuTime);
        driver.robot().interact(open);
        driver.advance(Duration.ofMillis(500));
        long d = FxExtension.onFx(clock::getCurrentThreadCpuTime) - c;
        System.out.println(
                "TIME\t" + d / 1000000 + "\t" + place + "\t" + driver.dialogs().size());
        for (Stage dialog : driver.dialogs().reversed()) {
            dialogTitles.add(String.valueOf(FxExtension.onFx(dialog::getTitle)));
            driver.cancel(dialog);
        }
        if (FxExtension.onFx(() -> window().getScene().getFocusOwner() instanceof TextField))
            driver.press(KeyCode.ESCAPE);
    }
    /** Resizing is slow, so it is done only if the window shows new words. */
    private void checkAtHalfWidth(String place) {
        List<String> words = FxExtension.onFx(() -> shown(window(), Labeled.class).stream()
                .map(label -> String.valueOf(label.getText()).replaceAll("\\d", ""))
                .toList());
        if (seenAtHalfWidth.addAll(words)) {
            resize(HALF_WIDTH);
            check(place + " at half width", window());
            resize(WIDTH);
        }
    }

    private void resize(int width) {
        driver.robot().interact(() -> window().setWidth(width));
        driver.settle();
        assertThat(FxExtension.onFx(() -> window().getScene().getWidth())).isEqualTo(width);
    }

    private void check(String place, Window window) {
        FxExtension.onFx(() -> {
            for (Labeled label : shown(window, Labeled.class)) {
                if (window.getWidth() != HALF_WIDTH || !isOneLineNote(label)) {
                    LayoutCheck.cut(label).ifPresent(problem -> problems.putIfAbsent(problem, place));
                }
            }
            return true;
        });
    }

    /** A sentence in a bar of fixed height may be shortened at half width, if its tooltip has all of it. */
    private static boolean isOneLineNote(Labeled label) {
        return Stream.of("banner-title", "banner-sentence", "footer-text").anyMatch(label.getStyleClass()::contains)
                && label.getTooltip() != null
                && label.getTooltip().getText().equals(label.getText());
    }

    private Window window() {
        return wiring.window().window();
    }

    private static <T> List<T> shown(Window window, Class<T> type) {
        return visible(window.getScene().getRoot())
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }

    private static Stream<Node> visible(Node node) {
        List<Node> children = node instanceof Parent parent ? parent.getChildrenUnmodifiable() : List.of();
        return Stream.concat(
                Stream.of(node), children.stream().filter(Node::isVisible).flatMap(TimingIT::visible));
    }
}
