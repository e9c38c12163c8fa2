package io.e3fx.app.shell.settings;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.os.OperatingSystem;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javafx.application.Application;
import javafx.application.ColorScheme;
import javafx.application.ConditionalFeature;
import javafx.application.Platform;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.collections.ListChangeListener;
import javafx.scene.Scene;
import javafx.scene.text.Font;
import javafx.stage.Window;

/** The colour theme and zoom level of all windows. Changes apply immediately. Confined to the FX thread. */
public final class Theme implements AutoCloseable {

    public static final int DEFAULT_ZOOM_PERCENT = 100;

    /** The available zoom levels in percent, ascending. */
    public static final List<Integer> ZOOMS = List.of(80, 90, DEFAULT_ZOOM_PERCENT, 110, 125, 150, 175, 200);

    /** Matches pixel lengths in a style sheet, except 1px hairlines, which are not scaled. */
    private static final Pattern LENGTH = Pattern.compile("(?<![\\w.])(?!1px)(\\d+)px");

    private static final String GENERIC_MONOSPACE = "monospace";
    private static final String COMMON_NAME = "app.css";
    private static final String COMMON = sheet(COMMON_NAME);
    private static final String LIGHT = sheet("light.css");
    private static final String DARK = sheet("dark.css");

    /**
     * An extra style sheet for displays without a compositor. Such displays would draw a menu's shadow and rounded
     * corners in white.
     */
    private static final String OPAQUE = sheet("opaque.css");

    private final ObjectProperty<Settings.Appearance> appearance;
    private final ObjectProperty<Integer> zoomPercent = new SimpleObjectProperty<>(DEFAULT_ZOOM_PERCENT);
    private final ObjectProperty<Optional<ColorScheme>> desktopScheme = new SimpleObjectProperty<>(Optional.empty());
    private final String monospace = monospace(
            OperatingSystem.current(), family -> Font.font(family).getFamily().equals(family));
    private String common = commonSheet(DEFAULT_ZOOM_PERCENT, monospace);
    private final Subscriptions subscriptions = new Subscriptions();

    /** Applies the theme to every window that is shown from now on. */
    public Theme(Settings.Appearance initial) {
        this.appearance = new SimpleObjectProperty<>(initial);
        ListChangeListener<Window> onNewWindows = change -> {
            while (change.next()) {
                change.getAddedSubList().forEach(this::applyTo);
            }
        };
        Window.getWindows().addListener(onNewWindows);
        subscriptions.add(() -> Window.getWindows().removeListener(onNewWindows));
        subscriptions.add(appearance.subscribe(_ -> apply()));
        subscriptions.add(desktopScheme.subscribe((_, _) -> apply()));
        subscriptions.add(zoomPercent.subscribe((_, percent) -> {
            common = commonSheet(percent, monospace);
            List.copyOf(Window.getWindows()).forEach(this::applyTo);
        }));
        subscriptions.add(Platform.getPreferences().colorSchemeProperty().subscribe(_ -> apply()));
    }

    public ObjectProperty<Settings.Appearance> appearanceProperty() {
        return appearance;
    }

    public ObjectProperty<Integer> zoomPercentProperty() {
        return zoomPercent;
    }

    /** Sets the desktop's preference, which the system theme follows instead of the scheme that JavaFX detects. */
    public void setDesktopScheme(Optional<ColorScheme> scheme) {
        desktopScheme.set(scheme);
    }

    /** Zooms in by the given number of steps, or out if it is negative. */
    public void zoom(int steps) {
        int now = ZOOMS.indexOf(zoomPercent.get());
        zoomPercent.set(ZOOMS.get(Math.clamp(now + steps, 0, ZOOMS.size() - 1)));
    }

    public boolean isDark() {
        return switch (appearance.get()) {
            case LIGHT -> false;
            case DARK -> true;
            case SYSTEM -> desktopScheme.get().orElseGet(Platform.getPreferences()::getColorScheme) == ColorScheme.DARK;
        };
    }

    /** Switches between the light and dark themes. */
    public void toggle() {
        appearance.set(isDark() ? Settings.Appearance.LIGHT : Settings.Appearance.DARK);
    }

    /** Applies the style sheets to a scene, even before its window is shown. */
    public void applyTo(Scene scene) {
        List<String> sheets = new ArrayList<>(List.of(common, isDark() ? DARK : LIGHT));
        if (!Platform.isSupported(ConditionalFeature.TRANSPARENT_WINDOW)) {
            sheets.add(OPAQUE);
        }
        // Setting the same sheets again would make JavaFX match every node against every rule again.
        if (!scene.getStylesheets().equals(sheets)) {
            scene.getStylesheets().setAll(sheets);
        }
        // Windows and macOS draw the title bar in this scheme.
        scene.getPreferences().setColorScheme(isDark() ? ColorScheme.DARK : ColorScheme.LIGHT);
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private void apply() {
        String base = isDark() ? new PrimerDark().getUserAgentStylesheet() : new PrimerLight().getUserAgentStylesheet();
        if (!base.equals(Application.getUserAgentStylesheet())) {
            Application.setUserAgentStylesheet(base);
        }
        List.copyOf(Window.getWindows()).forEach(this::applyTo);
    }

    private void applyTo(Window window) {
        if (window.getScene() != null) {
            applyTo(window.getScene());
        }
    }

    /**
     * Returns the system's monospace font family. macOS and Windows need an explicit name, because JavaFX maps the
     * generic {@code monospace} family to Courier New there.
     */
    static String monospace(OperatingSystem os, Predicate<String> isInstalled) {
        Optional<String> family = switch (os) {
            case LINUX -> Optional.empty();
            case MAC -> Optional.of("Menlo");
            case WINDOWS -> Optional.of("Consolas");
        };
        return family.filter(isInstalled).orElse(GENERIC_MONOSPACE);
    }

    /**
     * Returns the URL of the common style sheet with scaled lengths and the given monospace font. The font name is
     * substituted in the sheet's text, because JavaFX CSS has neither fallback lists nor variables for fonts.
     */
    static String commonSheet(int percent, String monospace) {
        if (percent == DEFAULT_ZOOM_PERCENT && monospace.equals(GENERIC_MONOSPACE)) {
            return COMMON;
        }
        try (InputStream in = Objects.requireNonNull(Theme.class.getResourceAsStream(COMMON_NAME))) {
            String sheet = new String(in.readAllBytes(), StandardCharsets.UTF_8).replace(GENERIC_MONOSPACE, monospace);
            String larger = LENGTH.matcher(sheet)
                    .replaceAll(length -> Integer.parseInt(length.group(1)) * percent / 100.0 + "px");
            return "data:text/css;base64,"
                    + Base64.getEncoder().encodeToString(larger.getBytes(StandardCharsets.UTF_8));
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot read a bundled style sheet", failure);
        }
    }

    private static String sheet(String name) {
        return Objects.requireNonNull(Theme.class.getResource(name), name).toExternalForm();
    }
}
