package io.e3fx.app.page;

import static io.e3fx.app.page.Needs.Condition.CURRENT_REVISION;
import static io.e3fx.app.page.Needs.Condition.KEYS_SHOWN;
import static io.e3fx.app.page.Needs.Condition.LIVE;
import static io.e3fx.app.page.Needs.Condition.LOADED_KEY;
import static io.e3fx.app.page.Needs.Condition.SELECTED_PATH;

import io.e3fx.app.copyas.ApiRequests;
import io.e3fx.app.copyas.RequestText.Program;
import io.e3fx.app.format.ByteEncoding;
import io.e3fx.app.page.AppCommand.Place;
import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.CopyCommandDialog.Operation;
import io.e3fx.client.Bytes;
import io.e3fx.client.http.Request;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Copies keys, values and equivalent command lines to the clipboard. */
public record CopyCommands(Page page) {

    /** The items of "Copy as", in the order of the menus. */
    public enum CopyAs {
        KEYS(Menus.ANY_SELECTION, new AppCommand("copyKeys", Place.COPY_AS, Needs.of(Need.READ, KEYS_SHOWN))),
        CURL(
                Menus.ONLY_MENU_BAR,
                new AppCommand(
                        "copyCurl",
                        "Shortcut+Alt+C",
                        Place.COPY_AS,
                        Needs.of(LIVE, CURRENT_REVISION, KEYS_SHOWN, SELECTED_PATH))),
        COMMAND(
                Menus.ONE_PATH,
                new AppCommand(
                        "copyCommand",
                        Place.COPY_AS,
                        Needs.of(LIVE, CURRENT_REVISION, KEYS_SHOWN, SELECTED_PATH, LOADED_KEY)));

        private final Menus menus;

        @SuppressWarnings("ImmutableEnumChecker") // A command is immutable, but is not annotated so.
        private final AppCommand command;

        CopyAs(Menus menus, AppCommand command) {
            this.menus = menus;
            this.command = command;
        }

        public AppCommand command() {
            return command;
        }

        /** Returns the commands of the items that are declared for any of these menus. */
        public static List<AppCommand> commands(Menus... menus) {
            return Stream.of(values())
                    .filter(item -> List.of(menus).contains(item.menus))
                    .map(CopyAs::command)
                    .toList();
        }
    }

    /** Which context menus list an item. The menu bar lists every item, and Details those of a key's context menu. */
    public enum Menus {
        ANY_SELECTION,
        ONE_PATH,
        ONLY_MENU_BAR
    }

    public void register(CommandTable table) {
        CopyCommandDialog commandLines = new CopyCommandDialog(page);
        table.on(AppCommand.COPY_PATH, this::copyPath).on(AppCommand.COPY_VALUE, this::copyValue);
        for (CopyAs item : CopyAs.values()) {
            Runnable action = switch (item) {
                case KEYS ->
                    () -> page.host()
                            .follow(
                                    page.cluster(),
                                    new Link.CopyPuts(page.cluster().selection()));
                case CURL -> () -> withSelectedPath(path -> copyAs(read(path), Program.CURL));
                case COMMAND -> () -> withSelectedPath(path -> askForCommand(commandLines, path));
            };
            table.on(item.command, action);
        }
    }

    private void withSelectedPath(Consumer<TreePath> action) {
        page.cluster().keys().selectedProperty().get().ifPresent(action);
    }

    private void askForCommand(CopyCommandDialog dialog, TreePath path) {
        Map<Operation, Optional<Request>> offered = new EnumMap<>(Operation.class);
        offered.put(Operation.READ, Optional.of(read(path)));
        offered.put(
                Operation.WATCH,
                Optional.of(
                        page.cluster().isDirectory(path)
                                ? requests().watchBelow(path)
                                : requests().watch(path)));
        if (!hasSelectedValue()) {
            dialog.show(path, offered);
            return;
        }
        page.withSelectedNode(node -> {
            node.value().ifPresent(value -> {
                // A put refers to no revision or lease, so that it also works in another cluster.
                offered.put(
                        Operation.PUT, requests().of(new Write.Put(node.path().key(), value, Ttl.NONE, Guard.NONE)));
                offered.put(Operation.WRITE, requests().save(node, value));
            });
            dialog.show(path, offered);
        });
    }

    private Request read(TreePath path) {
        return page.cluster().isDirectory(path)
                ? requests().readBelow(path)
                : requests().read(path);
    }

    private boolean hasSelectedValue() {
        ShownCluster cluster = page.cluster();
        return cluster.isSelectionInTable()
                ? cluster.keys()
                        .selectedProperty()
                        .get()
                        .filter(path -> !cluster.isDirectory(path))
                        .isPresent()
                : cluster.editor()
                        .stateProperty()
                        .get()
                        .shown()
                        .flatMap(KeyNode::value)
                        .isPresent();
    }

    private void copyPath() {
        List<TreePath> paths = page.cluster().selection().paths();
        if (paths.size() > 1) {
            copy(paths.stream().map(TreePath::text).collect(Collectors.joining("\n")), "copied.path");
            return;
        }
        withSelectedPath(path -> copy(path.text(), "copied.path"));
    }

    private void copyValue() {
        page.withSelectedNode(node -> node.value().ifPresent(this::copyValue));
    }

    /** Copies a value to the clipboard. Binary data is copied as base64, because it would be corrupted as text. */
    public void copyValue(Bytes value) {
        if (!value.isText()) {
            copy(ByteEncoding.BASE64.encode(value), "copied.value.base64");
        } else {
            copy(value.text(), "copied.value");
        }
    }

    /** Copies the command line that performs the write with the given program. */
    public void copyAs(Write write, Program program) {
        requests()
                .of(write)
                .ifPresentOrElse(
                        request -> copyAs(request, program),
                        () -> page.host().warn(page.text("copied.line.noRequest")));
    }

    private void copyAs(Request request, Program program) {
        page.cluster()
                .withRequestText(text -> text.line(program, request)
                        .ifPresentOrElse(
                                line -> copy(line, "copied.line." + program),
                                () -> page.host().warn(page.text("copied.line.none"))));
    }

    private void copy(String text, String what) {
        page.host().copy(text, page.text(what));
    }

    private ApiRequests requests() {
        return page.cluster().apiRequests();
    }
}
