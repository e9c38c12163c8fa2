package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.editor.EditState;
import io.e3fx.app.keys.events.EventsTool;
import io.e3fx.app.keys.operations.TtlCommands;
import io.e3fx.app.keys.search.SearchTool;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.Selection;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.CopyCommands;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.WritePermissions;
import io.e3fx.app.session.KeyCounts;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.tree.KeyNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;

/** The rules that decide which key commands of a page can run. Confined to the FX thread. */
final class CommandRules {

    private static final List<AppCommand> PUTS = List.of(
            AppCommand.NEW_KEY,
            AppCommand.NEW_DIRECTORY,
            AppCommand.NEW_IN_ORDER,
            AppCommand.FILES,
            AppCommand.LOAD_SAMPLES,
            AppCommand.SAVE,
            AppCommand.RENAME,
            AppCommand.MOVE_TO,
            AppCommand.COPY_TO,
            AppCommand.DUPLICATE,
            AppCommand.TTL,
            AppCommand.IMPORT,
            AppCommand.IMPORT_HERE);
    private static final List<AppCommand> DELETES = List.of(AppCommand.DELETE, AppCommand.WRITE);
    private static final List<AppCommand> DRAFTS = List.of(AppCommand.EDIT, AppCommand.REPLACE);
    private static final List<AppCommand> READS = List.of(
            AppCommand.HISTORY,
            AppCommand.DELETED,
            AppCommand.PREVIOUS_CHANGE,
            AppCommand.NEXT_CHANGE,
            AppCommand.COPY_TO_CLUSTER,
            AppCommand.COPY_TO_OTHER_API,
            AppCommand.EXPORT,
            AppCommand.COMPARE_WITH);
    private static final List<AppCommand> NOT_FOR_SNAPSHOTS = List.of(
            AppCommand.REVERT,
            AppCommand.COMPARE,
            AppCommand.RECONNECT,
            AppCommand.PRODUCTION,
            AppCommand.ALLOW_CHANGES,
            AppCommand.CLUSTER_PAGE,
            AppCommand.FOCUS_MEMBERS,
            SearchTool.EXPIRING);
    private static final List<AppCommand> REQUESTS =
            CopyCommands.groups().stream().flatMap(List::stream).toList();

    private final Page page;
    private final ClusterViewModel cluster;
    private final CommandTable commands;

    CommandRules(Page page, ClusterViewModel cluster, CommandTable commands) {
        this.page = page;
        this.cluster = cluster;
        this.commands = commands;
    }

    void install(ObservableValue<KeyCounts> counts, WritePermissions permissions, ObservableValue<Integer> liveTabs) {
        boolean isLive = !cluster.session().isSnapshot();
        ObservableValue<Boolean> live = new SimpleBooleanProperty(isLive);
        Stream.of(PUTS, DELETES, DRAFTS, NOT_FOR_SNAPSHOTS, REQUESTS)
                .flatMap(List::stream)
                .forEach(command -> commands.offerWhen(command, live));
        ObservableValue<Boolean> hasOtherApi = computed(
                () -> isLive
                        && counts.getValue()
                                .serves(cluster.session().access().api().other()),
                counts);
        commands.offerWhen(
                AppCommand.LOAD_SAMPLES,
                computed(() -> cluster.memberActions().isLocal() || isEmpty(counts.getValue()), counts));
        commands.offerWhen(
                AppCommand.NEW_IN_ORDER,
                new SimpleBooleanProperty(cluster.session().has(Trait.IN_ORDER_KEYS)));
        commands.offerWhen(AppCommand.OTHER_API, hasOtherApi);
        commands.offerWhen(AppCommand.COPY_TO_OTHER_API, hasOtherApi);
        ObservableValue<Optional<String>> noDestination = computed(
                () -> Optional.of(page.text("copyToCluster.none")).filter(_ -> liveTabs.getValue() <= (isLive ? 1 : 0)),
                liveTabs);
        commands.denyWhen(AppCommand.COPY_TO_CLUSTER, noDestination);
        Availability availability = page.availability();
        commands.denyWhen(AppCommand.RESTORE_KEYS, isLive ? availability.denial(Need.RESTORE) : noDestination);
        Map.of(Need.PUT, PUTS, Need.DELETE, DELETES, Need.DRAFT, DRAFTS, Need.READ, READS)
                .forEach((need, group) ->
                        group.forEach(command -> commands.denyWhen(command, availability.denial(need))));
        // While a past revision is shown, keep this toggle enabled, so that the user can always return to the current
        // keys.
        commands.denyWhen(
                AppCommand.BROWSE_REVISION,
                cluster.sourceProperty()
                        .flatMap(source -> source.isPast() ? null : availability.denial(Need.READ))
                        .orElse(Optional.empty()));
        for (AppCommand command : WritePermissions.commands()) {
            commands.denyWhen(
                    command,
                    permissions
                            .deniedProperty()
                            .map(denied -> Optional.ofNullable(denied.get(command))
                                    .map(path -> page.text("readOnly.denied", path))));
        }
        // These commands always use the current keys, so disable them while a past revision is shown.
        ObservableValue<Boolean> isPresent = cluster.sourceProperty().map(source -> !source.isPast());
        require(
                isPresent,
                AppCommand.COMPARE_WITH,
                AppCommand.COPY_TO_CLUSTER,
                AppCommand.COPY_TO_OTHER_API,
                SearchTool.EXPIRING);
        REQUESTS.forEach(command -> require(isPresent, command));
        followSelection();
        followEditor();
    }

    /** Disables the commands that act on the selection while another page hides it. */
    void requireKeysPage(ObservableValue<Boolean> isShown) {
        require(
                isShown,
                AppCommand.DELETE,
                AppCommand.RENAME,
                AppCommand.MOVE_TO,
                AppCommand.COPY_TO,
                AppCommand.DUPLICATE,
                AppCommand.TTL,
                AppCommand.WRITE,
                AppCommand.EDIT,
                AppCommand.HISTORY,
                AppCommand.OPEN_IN_TAB,
                AppCommand.COPY_PATH,
                AppCommand.COPY_VALUE,
                AppCommand.EXPORT,
                AppCommand.COMPARE_WITH,
                AppCommand.COPY_TO_CLUSTER,
                AppCommand.COPY_TO_OTHER_API,
                SearchTool.BOOKMARK,
                EventsTool.WATCH);
        REQUESTS.forEach(command -> require(isShown, command));
    }

    /** Whether the whole cluster is known to have no keys. A connection that sees only a part of it cannot tell. */
    private boolean isEmpty(KeyCounts counts) {
        Optional<KeyCount> none = Optional.of(new KeyCount(0, KeyCount.Precision.EXACT));
        return cluster.keys().top().isRoot()
                && counts.serves(cluster.session().access().api())
                && counts.served().values().stream().allMatch(none::equals);
    }

    private void followSelection() {
        KeyTreeViewModel keys = cluster.keys();
        require(
                keys.selectedProperty().map(Optional::isPresent),
                AppCommand.OPEN_IN_TAB,
                AppCommand.COPY_PATH,
                AppCommand.COPY_CURL,
                AppCommand.COPY_ETCDCTL,
                AppCommand.COPY_HTTPIE,
                SearchTool.BOOKMARK);
        require(
                computed(
                        () -> keys.selection().count() > 1
                                || cluster.selection().paths().stream().anyMatch(key -> !key.isRoot()),
                        keys.selectionProperty(),
                        keys.selectedProperty(),
                        cluster.editor().stateProperty(),
                        keys.treeProperty()),
                AppCommand.RENAME,
                AppCommand.MOVE_TO,
                AppCommand.COPY_TO,
                AppCommand.DUPLICATE,
                AppCommand.TTL,
                AppCommand.DELETE);
        require(
                computed(
                        () -> keys.selectionProperty().get().keys().stream()
                                        .anyMatch(path -> TtlCommands.canExpire(cluster, path))
                                || (cluster.openKey().isPresent()
                                        && keys.selection().count() == 0),
                        cluster.editor().stateProperty(),
                        keys.selectionProperty(),
                        keys.treeProperty()),
                AppCommand.TTL);
        require(
                cluster.tabs()
                        .tabsProperty()
                        .map(tabs ->
                                cluster.tabs().paths().size() > (tabs.shown().isPresent() ? 1 : 0)),
                AppCommand.NEXT_TAB,
                AppCommand.PREVIOUS_TAB);
    }

    private void followEditor() {
        ObservableValue<EditState> state = cluster.editor().stateProperty();
        ObservableValue<Selection> selection = cluster.keys().selectionProperty();
        require(
                computed(
                        () -> state.getValue().shown().flatMap(KeyNode::value).isPresent()
                                || cluster.isKeyRowSelected(),
                        state,
                        selection),
                AppCommand.EDIT,
                AppCommand.COPY_VALUE);
        require(
                computed(
                        () -> state.getValue().typed().isEmpty()
                                || selection.getValue().keys().size() > 1,
                        state,
                        selection),
                AppCommand.DELETE);
        require(state.map(now -> now instanceof EditState.Editing), AppCommand.REVERT);
        require(
                state.map(now -> now instanceof EditState.Editing editing && editing.isChanged()),
                AppCommand.COMPARE,
                AppCommand.SAVE);
    }

    private void require(ObservableValue<Boolean> condition, AppCommand... affected) {
        Stream.of(affected).forEach(command -> commands.enableWhen(command, condition));
    }

    /** Returns a value derived from the inputs. Stops observing them when the page closes, as they may outlive it. */
    private <T> ObservableValue<T> computed(Supplier<T> value, ObservableValue<?>... inputs) {
        ObjectProperty<T> result = new SimpleObjectProperty<>();
        page.scope().onChange(() -> result.set(value.get()), inputs);
        return result;
    }
}
