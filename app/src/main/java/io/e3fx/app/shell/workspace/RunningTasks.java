package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.changes.ChangeTexts;
import io.e3fx.app.keys.changes.Task;
import io.e3fx.app.page.PageContext;
import io.e3fx.app.page.ShownCluster;
import io.e3fx.app.ui.Form;
import io.e3fx.app.ui.RequestDialog;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javafx.stage.Window;

/** Asks before an action interrupts the running tasks of some tabs. Confined to the FX thread. */
public record RunningTasks(Window owner, Function<ShownCluster, String> title, PageContext context) {

    public void beforeQuitting(List<ClusterPages> tabs, Runnable quit) {
        confirm("tasks.quit", tabs, quit);
    }

    public void beforeClosing(ClusterPages tab, Runnable close) {
        confirm("tasks.closeTab", List.of(tab), close);
    }

    public void beforeReconnecting(ClusterPages tab, Runnable reconnect) {
        confirm("tasks.reconnect", List.of(tab), reconnect);
    }

    /** The clusters of these tabs in which a task is running. */
    public static List<ClusterViewModel> busyClusters(List<ClusterPages> tabs) {
        return tabs.stream()
                .flatMap(tab -> tab.all().stream())
                .map(Workspace::cluster)
                .filter(cluster -> cluster.tasks().runningCountProperty().get() > 0)
                .toList();
    }

    private void confirm(String name, List<ClusterPages> tabs, Runnable action) {
        List<ClusterViewModel> busy = busyClusters(tabs);
        if (busy.isEmpty()) {
            action.run();
            return;
        }
        Texts texts = context.texts();
        Form form = new Form(owner, Icon.WARNING, texts, name)
                .destructive()
                .add(RequestDialog.paths(busy.stream().flatMap(this::describe).toList(), texts))
                .paragraph(texts.get("tasks.interrupt"));
        busy.stream()
                .map(cluster -> cluster.access().revisions().isPresent() ? "tasks.resumable" : "tasks.notResumable")
                .distinct()
                .map(texts::get)
                .forEach(form::paragraph);
        form.confirm(action);
    }

    private Stream<String> describe(ClusterViewModel cluster) {
        ChangeTexts changes = new ChangeTexts(context, cluster.session());
        return cluster.tasks().tasks().stream()
                .filter(Task::isRunning)
                .map(task -> context.texts().get("tasks.inCluster", title.apply(cluster), changes.task(task.label())));
    }
}
