package io.e3fx.app.shell.workspace;

import io.e3fx.app.keys.editor.EditState;
import io.e3fx.app.keys.operations.TtlCommands;
import io.e3fx.app.keys.tree.KeyTreeViewModel;
import io.e3fx.app.keys.tree.Selection;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CommandTable;
import io.e3fx.app.page.Needs;
import io.e3fx.app.page.Needs.Condition;
import io.e3fx.app.page.Page;
import io.e3fx.app.page.WritePermissions;
import io.e3fx.app.session.KeyCounts;
import io.e3fx.app.session.connection.Trait;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.client.kv.KeyCount;
import io.e3fx.client.tree.KeyNode;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.value.ObservableValue;

/** Offers and enables the commands of a page according to their {@link Needs}. Confined to the FX thread. */
final class CommandRules {

    private final Page page;
    private final Subscriptions scope;
    private final ClusterViewModel cluster;
    private final CommandTable commands;
    private final WritePermissions permissions;
    private final ObservableValue<Integer> liveTabs;
    private final ObservableValue<Boolean> showsKeys;
    private final TypeAhead typeAhead;
    private final boolean isLive;

    /** While Find looks for the key to open, the selection and the draft are still those of the previous key. */
    private final ObservableValue<Boolean> isFinding;

    /** Each condition is computed once for all commands that need it. */
    private final Map<Condition, Consumer<AppCommand>> rules = new EnumMap<>(Condition.class);

    CommandRules(
            Page page,
            ClusterViewModel cluster,
            CommandTable commands,
            WritePermissions permissions,
            ObservableValue<Integer> liveTabs,
            ObservableValue<Boolean> showsKeys,
            TypeAhead typeAhead) {
        this.page = page;
        scope = page.scope();
        this.typeAhead = typeAhead;
        this.isFinding = typeAhead.findingProperty();
        this.cluster = cluster;
        this.commands = commands;
        this.permissions = permissions;
        this.liveTabs = liveTabs;
        this.showsKeys = showsKeys;
        this.isLive = !cluster.session().isSnapshot();
    }

    void apply(AppCommand command) {
        Needs needs = command.needs();
        needs.conditions().forEach(condition -> require(command, condition));
        if (needs.usesSelection()) {
            boolean isForEditor = needs.conditions().contains(Condition.LOADED_EDITOR);
            commands.deferWhen(command, isFinding, isForEditor ? typeAhead::holdInEditor : typeAhead::hold);
        }
        if (!isLive && needs.target().isPresent()) {
            // A snapshot cannot change, but its keys can be restored to a cluster.
            boolean restores = needs.operation().equals(Optional.of(Need.RESTORE));
            require(command, restores ? Condition.LIVE_TAB : Condition.LIVE);
            return;
        }
        needs.operation().ifPresent(operation -> commands.denyWhen(command, unavailable(command, operation)));
        needs.target().ifPresent(target -> commands.denyWhen(command, forbidden(target)));
    }

    /** A toggle can always be turned off, so that the user can leave a past revision during an outage. */
    private ObservableValue<Optional<String>> unavailable(AppCommand command, Need operation) {
        return commands.checkedProperty(command)
                .flatMap(isOn -> isOn ? null : page.availability().denial(operation))
                .orElse(Optional.empty());
    }

    private ObservableValue<Optional<String>> forbidden(WritePermissions.Target target) {
        return isFinding
                .flatMap(finds ->
                        finds && target != WritePermissions.Target.ANYWHERE ? null : permissions.deniedProperty())
                .map(denied -> Optional.ofNullable(denied.get(target)).map(path -> page.text("readOnly.denied", path)))
                .orElse(Optional.empty());
    }

    private void require(AppCommand command, Condition condition) {
        rules.computeIfAbsent(condition, this::rule).accept(command);
    }

    private Consumer<AppCommand> rule(Condition condition) {
        KeyTreeViewModel keys = cluster.keys();
        ObservableValue<KeyCounts> counts = page.counts();
        ObservableValue<EditState> state = cluster.editor().stateProperty();
        ObservableValue<Selection> selection = keys.selectionProperty();
        return switch (condition) {
            case LIVE -> offerWhen(new SimpleBooleanProperty(isLive));
            case BOTH_APIS -> offerWhen(scope.computed(() -> isLive && servesOtherApi(counts.getValue()), counts));
            case IN_ORDER_KEYS ->
                offerWhen(new SimpleBooleanProperty(cluster.session().has(Trait.IN_ORDER_KEYS)));
            case LOCAL_OR_EMPTY ->
                offerWhen(
                        scope.computed(() -> cluster.memberActions().isLocal() || isEmpty(counts.getValue()), counts));
            case LIVE_TAB -> denyWhen(scope.computed(this::missingDestination, liveTabs));
            case CURRENT_REVISION -> enableWhen(cluster.sourceProperty().map(source -> !source.isPast()));
            case KEYS_SHOWN -> enableWhen(showsKeys);
            case SELECTED_PATH -> enableWhen(keys.selectedProperty().map(Optional::isPresent));
            case SELECTED_KEYS ->
                enableWhen(scope.computed(
                        this::hasSelectedKeys, selection, keys.selectedProperty(), state, keys.treeProperty()));
            case SELECTED_VALUE -> enableWhen(scope.computed(() -> hasValue(state.getValue()), state, selection));
            case LOADED_KEY -> deferWhileLoading(typeAhead::hold);
            case LOADED_EDITOR -> deferWhileLoading(typeAhead::holdInEditor);
            case EXPIRABLE -> enableWhen(scope.computed(this::canExpire, state, selection, keys.treeProperty()));
            case OTHER_KEY_TAB ->
                enableWhen(cluster.tabs()
                        .tabsProperty()
                        .map(tabs ->
                                cluster.tabs().paths().size() > (tabs.shown().isPresent() ? 1 : 0)));
            case EDITING -> enableForDraft(_ -> true);
            case CHANGED_DRAFT -> enableForDraft(EditState.Editing::isChanged);
            case NO_DRAFT ->
                enableWhen(scope.computed(
                        () -> state.getValue().typed().isEmpty()
                                || selection.getValue().keys().size() > 1,
                        state,
                        selection));
        };
    }

    private Consumer<AppCommand> offerWhen(ObservableValue<Boolean> condition) {
        return command -> commands.offerWhen(command, condition);
    }

    private Consumer<AppCommand> enableWhen(ObservableValue<Boolean> condition) {
        return command -> commands.enableWhen(command, condition);
    }

    /** Such a command never waits, because it would save or discard a value that the user has not seen. */
    private Consumer<AppCommand> enableForDraft(Predicate<EditState.Editing> condition) {
        ObservableValue<EditState> state = cluster.editor().stateProperty();
        return enableWhen(scope.computed(
                () -> !isFinding.getValue()
                        && state.getValue() instanceof EditState.Editing editing
                        && condition.test(editing),
                state,
                isFinding));
    }

    private Consumer<AppCommand> denyWhen(ObservableValue<Optional<String>> reason) {
        return command -> commands.denyWhen(command, reason);
    }

    private Consumer<AppCommand> deferWhileLoading(Consumer<Runnable> queue) {
        ObservableValue<Boolean> condition =
                scope.computed(this::showsLoadingKey, cluster.editor().stateProperty(), showsKeys);
        return command -> commands.deferWhen(command, condition, queue);
    }

    private boolean showsLoadingKey() {
        return showsKeys.getValue()
                && cluster.editor().stateProperty().get() instanceof EditState.Loading loading
                && !cluster.isDirectory(loading.key());
    }

    private Optional<String> missingDestination() {
        return isLive || liveTabs.getValue() > 0 ? Optional.empty() : Optional.of(page.text("destination.none"));
    }

    private boolean servesOtherApi(KeyCounts counts) {
        return counts.serves(cluster.session().access().api().other());
    }

    /** Whether the whole cluster is known to have no keys. A connection that sees only a part of it cannot tell. */
    private boolean isEmpty(KeyCounts counts) {
        Optional<KeyCount> none = Optional.of(new KeyCount(0, KeyCount.Precision.EXACT));
        return cluster.keys().top().isRoot()
                && counts.serves(cluster.session().access().api())
                && counts.served().values().stream().allMatch(none::equals);
    }

    private boolean hasSelectedKeys() {
        return cluster.keys().selection().count() > 1
                || cluster.selection().paths().stream().anyMatch(key -> !key.isRoot());
    }

    private boolean hasValue(EditState state) {
        return state.shown().flatMap(KeyNode::value).isPresent() || cluster.isKeyRowSelected();
    }

    private boolean canExpire() {
        KeyTreeViewModel keys = cluster.keys();
        return keys.selectionProperty().get().keys().stream().anyMatch(path -> TtlCommands.canExpire(cluster, path))
                || (cluster.openKey().isPresent() && keys.selection().count() == 0);
    }
}
