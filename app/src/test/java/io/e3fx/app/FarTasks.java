package io.e3fx.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.browser.LinesPane;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.ToolPanes;
import io.e3fx.client.tree.TreePath;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.TableRow;

/**
 * What a user waits for in the window on a distant cluster. The cluster has many directories of equal size in
 * {@code /fleet}, and many keys in {@code /services}, each with its own lease. Each task checks its result, and returns
 * its duration in round trips.
 */
public final class FarTasks {

    public static final Duration ROUND_TRIP = Duration.ofMillis(150);

    public interface Stopwatch {
        /** Runs the action on the FX thread, and returns the time until the condition holds there. */
        Duration time(String what, Runnable action, Callable<Boolean> condition);
    }

    private final Driver driver;
    private final Stopwatch stopwatch;

    public FarTasks(Driver driver, Stopwatch stopwatch) {
        this.driver = driver;
        this.stopwatch = stopwatch;
    }

    public static String fleetKey(int directory, int number) {
        return "/fleet/kind%02d/team%02d/item%04d".formatted(directory, number % 20, number);
    }

    public static String serviceKey(int number) {
        return "/services/instance%04d".formatted(number);
    }

    /** Expands {@code /fleet}, until its directories fill the tree. */
    public double listDirectories() {
        await("the directory", () -> driver.isInTree("/fleet"));
        return roundTrips(
                "the rows",
                () -> driver.workspace().keys().open(TreePath.of("/fleet")),
                () -> rows().getLast().contains("kind"));
    }

    /** Waits until the directories that {@link #listDirectories} has just shown have their counts. */
    public double countVisibleDirectories(int keysPerDirectory) {
        String count = String.format(Locale.ROOT, " %,d keys", keysPerDirectory);
        return roundTrips(
                "the counts",
                () -> {},
                () -> rows().stream().filter(row -> row.contains("kind")).allMatch(row -> row.contains(count)));
    }

    private List<String> rows() {
        LinesPane tree = driver.robot().lookup("#key-tree").query();
        List<? extends Node> cells = tree.cells();
        return cells.stream().map(Node::getAccessibleText).toList();
    }

    /** Opens Leases, until every visible row shows its key. */
    public double showLeases() {
        double roundTrips =
                roundTrips("the leases", () -> ((ToolPanes) driver.workspace().getCenter()).open("leases"), () -> {
                    List<Node> rows = driver.robot().lookup("#leases-table .table-row-cell").queryAll().stream()
                            .filter(row -> Driver.isShown(row) && !((TableRow<?>) row).isEmpty())
                            .toList();
                    return !rows.isEmpty() && rows.stream().allMatch(FarTasks::showsService);
                });
        driver.open("keys");
        return roundTrips;
    }

    private static boolean showsService(Node row) {
        return row.lookupAll(".table-cell").stream()
                .anyMatch(cell -> String.valueOf(((Labeled) cell).getText()).startsWith("/services/"));
    }

    public double previewDelete(int services) {
        selectServices();
        double roundTrips = roundTrips(
                "the count", () -> driver.workspace().run(AppCommand.DELETE), () -> driver.isUsable("#dialog-action"));
        closeDialog(String.format(Locale.ROOT, "Delete %,d keys", services));
        return roundTrips;
    }

    public double previewCopy(int services) {
        selectServices();
        driver.robot().interact(() -> driver.workspace().run(AppCommand.COPY_TO));
        await("the dialog", () -> driver.isUsable("#transfer-place"));
        double roundTrips = roundTrips(
                "the plan",
                () -> {
                    driver.robot()
                            .lookup("#transfer-place")
                            .queryTextInputControl()
                            .setText("/copy");
                    driver.robot().lookup("#dialog-action").queryButton().fire();
                },
                () -> driver.isUsable("#dialog-action"));
        closeDialog(String.format(Locale.ROOT, "Copy %,d keys", services));
        return roundTrips;
    }

    private void selectServices() {
        await("the directory", () -> driver.isInTree("/services"));
        driver.reveal("/services");
        await(
                "the selection",
                () -> driver.workspace().keys().selectedKeys().equals(List.of(TreePath.of("/services"))));
    }

    private void closeDialog(String expectedText) {
        assertThat(driver.showsPartly(expectedText))
                .as("%s in %s", expectedText, driver.texts())
                .isTrue();
        driver.robot()
                .interact(() ->
                        driver.robot().lookup("#dialog-cancel").queryButton().fire());
    }

    private void await(String what, Callable<Boolean> condition) {
        var _ = stopwatch.time(what, () -> {}, condition);
    }

    private double roundTrips(String what, Runnable action, Callable<Boolean> condition) {
        return (double) stopwatch.time(what, action, condition).toNanos() / ROUND_TRIP.toNanos();
    }
}
