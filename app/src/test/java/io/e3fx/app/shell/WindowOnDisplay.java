package io.e3fx.app.shell;

import static io.e3fx.testkit.ExternalProgram.SETXKBMAP;
import static io.e3fx.testkit.ExternalProgram.XDOTOOL;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.Frames;
import io.e3fx.app.OneMember;
import io.e3fx.app.ProcessDriver;
import io.e3fx.app.Screenshots;
import io.e3fx.app.Wiring;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.files.TemporaryPath;
import io.e3fx.testkit.Needs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.geometry.Rectangle2D;
import javafx.scene.AccessibleAttribute;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Label;
import javafx.scene.input.Clipboard;
import javafx.scene.input.ClipboardContent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.TransferMode;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;
import org.testfx.framework.junit5.Start;

/**
 * Tests the features that need a real display, because the headless platform has no system clipboard and no real mouse.
 */
@ExtendWith(FxExtension.class)
class WindowOnDisplay {

    private static final int STEPS = 12;

    @TempDir
    Path home;

    private Wiring wiring;
    private ProcessDriver driver;
    private OneMember member;

    @Start
    void start(Stage stage) {
        wiring = new Wiring(stage, Optional.of(home.resolve("app")), Settings.defaults());
        stage.setX(0);
        stage.setY(0);
        wiring.window().show();
    }

    @BeforeEach
    void attach(FxRobot robot) throws Exception {
        driver = new ProcessDriver(robot, wiring);
        member = OneMember.ofOurs(home.resolve("member")).awaitReady();
        driver.put(member.url() + "/v2/keys/from/key", "the value");
        driver.put(member.url() + "/v2/keys/to/other", "1");
        robot.interact(() -> wiring.window().openRemote(List.of(Endpoint.parse(member.url()))));
        driver.await("live", () -> driver.shows("Live"));
        driver.reveal("/from/key");
        driver.await("the key", () -> driver.isUsable("#edit"));
    }

    @AfterEach
    void tearDown() throws InterruptedException {
        driver.close();
        member.close();
    }

    @Test
    void copiesValueToSystemClipboard() {
        driver.click("#key-tree");
        driver.reveal("/from/key");
        driver.press(KeyCode.SHORTCUT, KeyCode.SHIFT, KeyCode.C);
        driver.await(
                "the clipboard",
                () -> "the value".equals(Clipboard.getSystemClipboard().getString()));
        assertThat(driver.showsPartly("copied") || driver.count(".notification") > 0)
                .isTrue();
    }

    @Test
    @Needs(XDOTOOL)
    void keysThatWereQueuedForAClosedDialogReachTheEditor() throws Exception {
        driver.click("#value");
        driver.choose(AppCommand.NEW_KEY);
        driver.await("the dialog", () -> driver.isUsable("#new-path"));
        run(XDOTOOL.path(), "search", "--sync", "--onlyvisible", "--name", "^New key$", "windowfocus", "--sync");

        // The FX thread is blocked until all keys have been sent.
        var _ = FxExtension.onFx(() -> run(XDOTOOL.path(), "key", "Escape", "Return", "1", "2"));

        Node editor = driver.robot().lookup("#value").query();
        driver.await(
                "only the text", () -> "the value12".equals(editor.queryAccessibleAttribute(AccessibleAttribute.TEXT)));
    }

    @Test
    @Needs({SETXKBMAP, XDOTOOL})
    void deadKeysStartAnEditAndStoreAccentedLetters() throws Exception {
        driver.click("#value");
        driver.await("the focus", () -> driver.hasFocus("#value"));
        // The first key makes X switch to the simulated keyboard, which has its own layout.
        run(XDOTOOL.path(), "key", "shift");
        String[] restore = Stream.concat(
                        Stream.of(SETXKBMAP.path()),
                        run(SETXKBMAP.path(), "-query")
                                .lines()
                                .filter(line -> line.startsWith("layout:") || line.startsWith("variant:"))
                                .flatMap(line -> Stream.of(("-" + line).split(": +"))))
                .toArray(String[]::new);
        try {
            run(SETXKBMAP.path(), "de");
            run(XDOTOOL.path(), "key", "End", "dead_acute", "e", "dead_circumflex", "o", "ctrl+z", "ctrl+s");
            driver.await("the save", () -> !driver.value().equals("the value"));
        } finally {
            run(restore);
        }
        assertThat(read("/from/key")).contains("\"value\":\"the valueé\"");
    }

    private static String run(String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
        return output;
    }

    private void confirmPlan() {
        driver.await(
                "the plan is shown",
                () -> driver.isUsable("#differences-summary") && driver.isUsable("#dialog-action"));
        driver.click("#dialog-action");
    }

    @Test
    void movesKeyByDraggingAndUndoesIt() throws Exception {
        drag(driver.label("key"), driver.label("/to"));
        confirmPlan();
        driver.awaitCluster("the target key exists", () -> read("/to/key").contains("\"value\":\"the value\""));
        driver.awaitCluster("the source key is deleted", () -> read("/from/key").contains("\"errorCode\":100"));
        driver.click("#toast-action");
        driver.awaitCluster("the key is restored", () -> read("/from/key").contains("\"value\":\"the value\""));
    }

    @Test
    void controlDragCopiesKey() throws Exception {
        driver.robot().press(KeyCode.CONTROL);
        drag(driver.label("key"), driver.label("/to"));
        driver.robot().release(KeyCode.CONTROL);
        confirmPlan();
        driver.awaitCluster("the target key exists", () -> read("/to/key").contains("\"value\":\"the value\""));
        driver.await("the notification is shown", () -> driver.isUsable("#toast-action"));
        assertThat(read("/from/key")).contains("\"value\":\"the value\"");
    }

    @Test
    void importsFileDraggedFromAnotherWindow() throws Exception {
        Path file = Files.writeString(home.resolve("motd.txt"), "be kind");
        Label source = new Label("a file");
        driver.robot().interact(() -> showSource(source, file));
        drag(source, driver.label("/to"));
        confirmPlan();
        driver.awaitCluster(
                "the file is imported as a key", () -> read("/to/motd.txt").contains("\"value\":\"be kind\""));
    }

    @Test
    void dragsKeyOutAsFile() throws Exception {
        Label target = new Label("drop it here");
        List<String> dropped = new CopyOnWriteArrayList<>();
        target.setOnDragOver(drag -> drag.acceptTransferModes(TransferMode.COPY));
        target.setOnDragDropped(drag -> {
            drag.getDragboard().getFiles().forEach(file -> dropped.add(read(file.toPath())));
            drag.setDropCompleted(true);
        });
        driver.robot().interact(() -> showBeside(target));
        drag(driver.label("key"), target);
        driver.await("its value", () -> dropped.equals(List.of("key: the value")));
        assertThat(read("/from/key")).as("the source key is unchanged").contains("the value");
    }

    @Test
    void dragInsideTheTreeWritesNoFile() throws Exception {
        List<Path> before = dragFolders();
        Point2D row = middle(driver.label("key"));
        drag(row, row.add(60, 0));
        // Give the app time to write a file by mistake. The app could confuse this rejected drop with a drag out of the
        // window, because the operating system reports both in the same way.
        Frames.await(90);
        assertThat(dragFolders()).isSubsetOf(before);
    }

    private static List<Path> dragFolders() throws IOException {
        try (Stream<Path> files = Files.list(TemporaryPath.root())) {
            return files.filter(file -> file.getFileName().toString().matches("e3fx-drag-[0-9a-f-]+"))
                    .toList();
        }
    }

    /**
     * The menu must fill its popup window, because a transparent margin appears white on a display without a
     * compositor, such as the test display.
     */
    @Test
    void menuPopupIsOpaque() {
        driver.robot().clickOn("File");
        ContextMenu menu = Window.getWindows().stream()
                .filter(ContextMenu.class::isInstance)
                .map(ContextMenu.class::cast)
                .findFirst()
                .orElseThrow();
        assertThat(menu.getScene().lookup(".context-menu").getLayoutBounds().getWidth())
                .isEqualTo(menu.getScene().getWidth());
    }

    /** As with a click on the title bar, the window keeps the focus, so only a pointer grab reports the click. */
    @Test
    void clickOutsideTheContentClosesMenu() {
        Window window = driver.robot().window(driver.label("key"));
        driver.robot().interact(() -> window.setY(60));
        driver.robot().clickOn("File");
        driver.await("the menu opens", WindowOnDisplay::showsMenu);
        driver.robot().clickOn(new Point2D(400, 20));
        driver.await("the menu closes", () -> !showsMenu());
    }

    private static boolean showsMenu() {
        return Window.getWindows().stream().anyMatch(ContextMenu.class::isInstance);
    }

    private static String read(Path file) {
        try {
            return file.getFileName() + ": " + Files.readString(file);
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void showSource(Label source, Path file) {
        source.setOnDragDetected(drag -> {
            ClipboardContent content = new ClipboardContent();
            content.putFiles(List.of(file.toFile()));
            source.startDragAndDrop(TransferMode.COPY).setContent(content);
            drag.consume();
        });
        showBeside(source);
    }

    /** Shows the label in a corner, on top of the main window, which may fill the screen. */
    private static void showBeside(Label label) {
        label.setMinSize(150, 80);
        Stage window = new Stage();
        window.setScene(new Scene(label));
        Rectangle2D screen = Screen.getPrimary().getBounds();
        window.setX(screen.getMaxX() - 250);
        window.setY(screen.getMaxY() - 150);
        window.show();
    }

    /** Moves in small steps, because a drag starts only after the mouse has moved a little. */
    private void drag(Node from, Node to) throws InterruptedException {
        drag(middle(from), middle(to));
    }

    private void drag(Point2D start, Point2D tearDown) throws InterruptedException {
        driver.robot().moveTo(start).press(MouseButton.PRIMARY);
        Frames.await(20);
        for (int step = 1; step <= STEPS; step++) {
            driver.robot().moveTo(start.interpolate(tearDown, (double) step / STEPS));
            Frames.await(2);
        }
        Frames.await(10);
        driver.robot().release(MouseButton.PRIMARY);
    }

    private static Point2D middle(Node node) {
        return FxExtension.onFx(() -> {
            Bounds bounds = node.localToScreen(node.getBoundsInLocal());
            return new Point2D(bounds.getCenterX(), bounds.getCenterY());
        });
    }

    private String read(String key) {
        return driver.get(member.url() + "/v2/keys" + key);
    }

    /**
     * Opens the dialog repeatedly, because a new window's size is negotiated with the display and can vary between
     * attempts.
     */
    @Test
    void preferencesAlwaysOpenAtTheirFullSize() throws Exception {
        for (int i = 0; i < 8; i++) {
            driver.choose(AppCommand.PREFERENCES);
            driver.await("the dialog", () -> driver.isUsable("#preferences-language"));
            Frames.await(10);
            Stage dialog = Screenshots.windows().getLast();
            driver.await("its full size, opening " + i, () -> {
                Parent pane = dialog.getScene().getRoot();
                Scene scene = dialog.getScene();
                return scene.getWidth() >= 460
                        && scene.getHeight() >= Math.max(300, pane.prefHeight(scene.getWidth()) - 2);
            });
            driver.robot().interact(dialog::close);
        }
    }
}
