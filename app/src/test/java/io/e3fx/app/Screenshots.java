package io.e3fx.app;

import io.e3fx.app.shell.settings.Settings;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.app.ui.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Rectangle2D;
import javafx.scene.image.WritableImage;
import javafx.scene.layout.Pane;
import javafx.scene.robot.Robot;
import javafx.stage.Screen;
import javafx.stage.Stage;
import javafx.stage.Window;
import org.testfx.api.FxRobot;

/**
 * Takes screenshots of the window in the light and dark themes, and checks them for unreadable text.
 *
 * <p>The property {@code e3fx.pictures} names another folder than {@code target/pictures}. The checks cannot detect
 * overlaps, so look at the pictures too.
 */
public final class Screenshots {

    public static final double WIDTH = Integer.getInteger("e3fx.pictures.width", 1920);
    public static final double HEIGHT = Integer.getInteger("e3fx.pictures.height", 1200);

    /** The number of frames to wait before a screenshot, so that CSS, layout and the fade-in of popups can finish. */
    private static final int FRAMES = 30;

    private static final int EDGE = 2;
    private static final int EDGE_ARGB = 0xff808890;

    private final FxRobot robot;
    private final Wiring wiring;
    private final List<String> problems = new ArrayList<>();

    public Screenshots(FxRobot robot, Wiring wiring) {
        this.robot = robot;
        this.wiring = wiring;
    }

    /** Shows the app in the size and language of the pictures, for a user with this home directory. */
    public static Wiring showApp(Stage stage, Path home) {
        Locale.setDefault(Locale.forLanguageTag(System.getProperty("e3fx.pictures.language", "en")));
        System.setProperty("user.home", home.toString());
        Path folder = home.resolve(".local").resolve("share").resolve("e3fx");
        Wiring wiring = new Wiring(stage, Optional.of(folder), Settings.defaults());
        stage.setX(0);
        stage.setY(0);
        stage.setWidth(WIDTH);
        stage.setHeight(HEIGHT);
        wiring.window().show();
        return wiring;
    }

    /** The readability problems found so far. */
    public List<String> problems() {
        return List.copyOf(problems);
    }

    public void take(String name) throws Exception {
        take(name, () -> {});
    }

    /** Takes screenshots without toasts, and with the pointer outside the window, so that no tooltip opens. */
    public void takeUncovered(String name) throws Exception {
        robot.moveTo(WIDTH + 1, HEIGHT + 1);
        take(
                name,
                () -> robot.lookup(".toasts")
                        .queryAllAs(Pane.class)
                        .forEach(toasts -> toasts.getChildren().clear()));
    }

    /** Returns the longest part between the placeholders of a message, by which a picture can await it. */
    public static String fixedText(String name) {
        return Stream.of(Texts.load().get(name).split("\\{[^}]*}"))
                .max(Comparator.comparingInt(String::length))
                .orElseThrow();
    }

    /** Takes screenshots of a menu. Reopens it for each theme, because an open menu keeps its original colours. */
    public void take(String name, Runnable open) throws Exception {
        for (Settings.Appearance appearance : List.of(Settings.Appearance.LIGHT, Settings.Appearance.DARK)) {
            robot.interact(() -> wiring.theme().appearanceProperty().set(appearance));
            robot.interact(this::centerDialogs);
            robot.interact(open);
            Frames.await(FRAMES);
            String full = name + "-" + appearance.name().toLowerCase(Locale.ROOT);
            FxExtension.onFx(LayoutCheck::problemsOfAllWindows).stream()
                    .map(problem -> full + ": " + problem)
                    .peek(System.out::println)
                    .forEach(problems::add);
            PalettePng.write(FxExtension.onFx(this::capture), file(full));
        }
    }

    /** Centres the dialogs, because the test display has no window manager to do so. */
    private void centerDialogs() {
        for (Stage dialog : windows()) {
            if (dialog.getOwner() != null) {
                dialog.setX(Math.round((WIDTH - dialog.getWidth()) / 2));
                dialog.setY(Math.round((HEIGHT - dialog.getHeight()) / 2));
            }
        }
    }

    private WritableImage capture() {
        WritableImage image = new Robot().getScreenCapture(null, 0, 0, WIDTH, HEIGHT, false);
        double scale = Screen.getPrimary().getOutputScaleX();
        for (Stage dialog : windows()) {
            if (dialog.getOwner() != null) {
                frame(
                        image,
                        new Rectangle2D(
                                dialog.getX() * scale,
                                dialog.getY() * scale,
                                dialog.getWidth() * scale,
                                dialog.getHeight() * scale));
            }
        }
        return image;
    }

    /** Draws the border that a window manager would add, clipped to the screen. */
    private static void frame(WritableImage image, Rectangle2D bounds) {
        Rectangle2D outer = new Rectangle2D(
                bounds.getMinX() - EDGE,
                bounds.getMinY() - EDGE,
                bounds.getWidth() + 2 * EDGE,
                bounds.getHeight() + 2 * EDGE);
        for (int y = 0; y < image.getHeight(); y++) {
            for (int x = 0; x < image.getWidth(); x++) {
                if (outer.contains(x, y) && !bounds.contains(x, y)) {
                    image.getPixelWriter().setArgb(x, y, EDGE_ARGB);
                }
            }
        }
    }

    private static Path file(String name) throws IOException {
        Path folder = Path.of(System.getProperty("e3fx.pictures", "target/pictures"));
        double scale = Screen.getPrimary().getOutputScaleX();
        Path scaled = scale == 1 ? folder : folder.resolve(Math.round(scale * 100) + "-percent");
        return Files.createDirectories(scaled).resolve(name + ".png");
    }

    /** The main window and its dialogs. */
    public static List<Stage> windows() {
        return FxExtension.onFx(() -> Window.getWindows().stream()
                .filter(window -> window instanceof Stage)
                .map(window -> (Stage) window)
                .toList());
    }
}
