package io.e3fx.app.page;

import static io.e3fx.app.page.Needs.Condition.BOTH_APIS;
import static io.e3fx.app.page.Needs.Condition.CHANGED_DRAFT;
import static io.e3fx.app.page.Needs.Condition.CURRENT_REVISION;
import static io.e3fx.app.page.Needs.Condition.EDITING;
import static io.e3fx.app.page.Needs.Condition.EXPIRABLE;
import static io.e3fx.app.page.Needs.Condition.IN_ORDER_KEYS;
import static io.e3fx.app.page.Needs.Condition.KEYS_SHOWN;
import static io.e3fx.app.page.Needs.Condition.LIVE;
import static io.e3fx.app.page.Needs.Condition.LIVE_TAB;
import static io.e3fx.app.page.Needs.Condition.LOADED_EDITOR;
import static io.e3fx.app.page.Needs.Condition.LOADED_KEY;
import static io.e3fx.app.page.Needs.Condition.LOCAL_OR_EMPTY;
import static io.e3fx.app.page.Needs.Condition.NO_DRAFT;
import static io.e3fx.app.page.Needs.Condition.OTHER_KEY_TAB;
import static io.e3fx.app.page.Needs.Condition.SELECTED_KEYS;
import static io.e3fx.app.page.Needs.Condition.SELECTED_PATH;
import static io.e3fx.app.page.Needs.Condition.SELECTED_VALUE;

import io.e3fx.app.page.Availability.Need;
import io.e3fx.app.page.WritePermissions.Target;
import io.e3fx.app.ui.Shortcuts;
import io.e3fx.icons.Icon;
import java.util.Optional;

/**
 * A menu command. A {@link Feature} declares its own commands as constants.
 *
 * @param name the bundle key of its label, without the {@code menu.} prefix
 * @param shortcut its keys on Linux, which {@link Shortcuts#of(String)} adapts to the current system
 * @param place where it appears in the menu
 * @param needs decides when it is offered and enabled
 * @param isToggle whether menus show it as a check item, with the state from {@link CommandTable#toggle}
 */
public record AppCommand(
        String name, Optional<Icon> icon, Optional<String> shortcut, Place place, Needs needs, boolean isToggle) {

    /** The place of a command in the menu. */
    public enum Place {
        /**
         * The command is placed explicitly by the code that builds the menu bar. It is available without an open
         * cluster.
         */
        WINDOW,
        /**
         * The command is placed explicitly by the code that builds the menu bar. It requires an open cluster, as in
         * every place except {@code WINDOW}.
         */
        PAGE,
        /** The command appears next to the commands that open the pages of the navigation rail. */
        RAIL,
        /** The command appears in the Edit menu, below Undo and Redo. */
        EDIT,
        /** The command is an item of {@link CopyCommands.CopyAs}. */
        COPY_AS,
        /** The command appears next to the search commands, and in the tree's context menu. */
        FIND,
        /** The command appears in the Cluster menu. */
        CLUSTER,
        /** The submenu for the experiments and faults of a local cluster. */
        FAULTS,
        /** The command appears in the File menu, next to import and export. */
        KEYS,
        /** The command appears in the History submenu, both in the Key menu and in the tree's context menu. */
        PAST,
        /** The command appears next to the bookmark and watch commands, in the Key menu and the tree's context menu. */
        MARK
    }

    public static final AppCommand BACK =
            new AppCommand("back", Icon.CHEVRON_LEFT, "Alt+Left", Place.PAGE, Needs.NO_DIALOG);

    public static final AppCommand FORWARD =
            new AppCommand("forward", Icon.CHEVRON_RIGHT, "Alt+Right", Place.PAGE, Needs.NO_DIALOG);
    public static final AppCommand NEW_KEY =
            new AppCommand("newKey", Icon.ADD_KEY, "Shortcut+N", Place.PAGE, Needs.of(Need.PUT, Target.DIRECTORY));
    public static final AppCommand NEW_DIRECTORY = new AppCommand(
            "newDirectory", Icon.ADD_DIRECTORY, "Shortcut+Shift+N", Place.PAGE, Needs.of(Need.PUT, Target.DIRECTORY));
    public static final AppCommand NEW_IN_ORDER =
            new AppCommand("newInOrder", Place.PAGE, Needs.of(Need.PUT, Target.DIRECTORY, IN_ORDER_KEYS));
    public static final AppCommand EXPORT =
            new AppCommand("export", Icon.SAVE, Place.KEYS, Needs.of(Need.READ, KEYS_SHOWN));
    public static final AppCommand IMPORT = new AppCommand("import", Place.KEYS, Needs.of(Need.PUT, Target.ANYWHERE));
    public static final AppCommand COMPARE_WITH =
            new AppCommand("compareWith", Place.KEYS, Needs.of(Need.READ, CURRENT_REVISION, KEYS_SHOWN));
    public static final AppCommand COMPARE_SELECTED =
            new AppCommand("compareSelected", Place.KEYS, Needs.of(Need.READ, KEYS_SHOWN));
    public static final AppCommand START_LOCAL =
            new AppCommand("startLocal", Icon.START, "Shortcut+Shift+L", Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand NEW_LOCAL = new AppCommand("newLocal", Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand CONNECT =
            new AppCommand("connect", Icon.CONNECT, "Shortcut+O", Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand OPEN_SNAPSHOT =
            new AppCommand("openSnapshot", Icon.DIRECTORY_OPEN, "Shortcut+Shift+O", Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand RESTORE_KEYS = new AppCommand(
            "restoreKeys", Icon.REVERT, "Shortcut+R", Place.PAGE, Needs.of(Need.RESTORE, Target.SELECTION));
    public static final AppCommand LOCAL_COPY = new AppCommand("localCopy", Icon.START, Place.PAGE, Needs.NO_DIALOG);
    public static final AppCommand CLOSE_TAB =
            new AppCommand("closeTab", Icon.CLOSE, "Shortcut+W", Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand OPEN_IN_TAB =
            new AppCommand("openInTab", Place.PAGE, Needs.of(KEYS_SHOWN, SELECTED_PATH));
    public static final AppCommand NEXT_TAB =
            new AppCommand("nextTab", "Ctrl+Page Down", Place.PAGE, Needs.of(OTHER_KEY_TAB));
    public static final AppCommand PREVIOUS_TAB =
            new AppCommand("previousTab", "Ctrl+Page Up", Place.PAGE, Needs.of(OTHER_KEY_TAB));
    public static final AppCommand PREFERENCES =
            new AppCommand("preferences", Icon.SETTINGS, "Shortcut+Comma", Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand QUIT = new AppCommand("quit", "Shortcut+Q", Place.WINDOW, Needs.NOTHING);
    public static final AppCommand UNDO = new AppCommand("undoInFocus", "Shortcut+Z", Place.WINDOW, Needs.NOTHING);
    public static final AppCommand REDO = new AppCommand("redoInFocus", "Shortcut+Y", Place.WINDOW, Needs.NOTHING);
    public static final AppCommand CUT = new AppCommand("cut", "Shortcut+X", Place.WINDOW, Needs.NOTHING);
    public static final AppCommand COPY = new AppCommand("copy", "Shortcut+C", Place.WINDOW, Needs.NOTHING);
    public static final AppCommand PASTE = new AppCommand("paste", "Shortcut+V", Place.WINDOW, Needs.NOTHING);
    public static final AppCommand COPY_PATH =
            new AppCommand("copyPath", Icon.COPY, Place.PAGE, Needs.of(KEYS_SHOWN, SELECTED_PATH));
    public static final AppCommand COPY_VALUE = new AppCommand(
            "copyValue", "Shortcut+Shift+C", Place.PAGE, Needs.of(KEYS_SHOWN, SELECTED_VALUE, LOADED_KEY));
    public static final AppCommand SAVE_VALUE =
            new AppCommand("saveValue", Place.PAGE, Needs.of(KEYS_SHOWN, SELECTED_VALUE, LOADED_KEY));
    public static final AppCommand GO_TO =
            new AppCommand("goTo", Icon.SEARCH, "Shortcut+L", Place.PAGE, Needs.NO_DIALOG);
    public static final AppCommand SHOW_ONLY =
            new AppCommand("showOnly", Icon.FILTER, Place.PAGE, Needs.of(KEYS_SHOWN)).asToggle();
    public static final AppCommand FIND =
            new AppCommand("find", Icon.SEARCH, "Shortcut+F", Place.PAGE, Needs.of(LOADED_EDITOR));
    public static final AppCommand REPLACE =
            new AppCommand("replace", "Shortcut+H", Place.PAGE, Needs.of(Need.DRAFT, Target.SELECTION, LOADED_EDITOR));
    public static final AppCommand FIND_NEXT = new AppCommand("findNext", "F3", Place.PAGE, Needs.of(LOADED_KEY));
    public static final AppCommand FIND_PREVIOUS =
            new AppCommand("findPrevious", "Shift+F3", Place.PAGE, Needs.of(LOADED_KEY));
    public static final AppCommand GO_TO_LINE =
            new AppCommand("goToLine", "Shortcut+G", Place.PAGE, Needs.of(LOADED_EDITOR));
    public static final AppCommand WRAP =
            new AppCommand("wrap", Icon.WRAP, "Alt+Z", Place.PAGE, Needs.NO_DIALOG).asToggle();
    public static final AppCommand FORMAT =
            new AppCommand("prettyPrint", Icon.PRETTY_PRINT, "Shift+Alt+F", Place.PAGE, Needs.of(LOADED_KEY));
    public static final AppCommand MINIFY = new AppCommand("minify", Icon.MINIFY, Place.PAGE, Needs.of(LOADED_KEY));
    public static final AppCommand MAXIMIZE_VALUE = new AppCommand(
                    "maximizeValue", Icon.MAXIMIZE, "Shortcut+Shift+M", Place.PAGE, Needs.of(KEYS_SHOWN, LOADED_EDITOR))
            .asToggle();
    public static final AppCommand COMMENT_LINES = new AppCommand(
            "commentLines", "Shortcut+Slash", Place.PAGE, Needs.of(Need.DRAFT, Target.SELECTION, LOADED_EDITOR));
    /** Its shortcut is that of {@link #DUPLICATE}, which the text takes while the user works in it. */
    public static final AppCommand DUPLICATE_LINES =
            new AppCommand("duplicateLines", Place.PAGE, Needs.of(Need.DRAFT, Target.SELECTION, LOADED_EDITOR));

    public static final AppCommand DELETE_LINES = new AppCommand(
            "deleteLines", "Shortcut+Shift+K", Place.PAGE, Needs.of(Need.DRAFT, Target.SELECTION, LOADED_EDITOR));
    public static final AppCommand MOVE_LINES_UP =
            new AppCommand("moveLinesUp", "Alt+Up", Place.PAGE, Needs.of(Need.DRAFT, Target.SELECTION, LOADED_EDITOR));
    public static final AppCommand MOVE_LINES_DOWN = new AppCommand(
            "moveLinesDown", "Alt+Down", Place.PAGE, Needs.of(Need.DRAFT, Target.SELECTION, LOADED_EDITOR));
    public static final AppCommand COPY_SETTING_PATH =
            new AppCommand("copySettingPath", Place.PAGE, Needs.of(LOADED_EDITOR));
    public static final AppCommand DECODE = new AppCommand("decode", Place.PAGE, Needs.of(LOADED_EDITOR));
    public static final AppCommand FOLD =
            new AppCommand("fold", "Shortcut+Shift+Open Bracket", Place.PAGE, Needs.of(LOADED_EDITOR));
    public static final AppCommand UNFOLD =
            new AppCommand("unfold", "Shortcut+Shift+Close Bracket", Place.PAGE, Needs.of(LOADED_EDITOR));
    public static final AppCommand FOLD_ALL =
            new AppCommand("foldAll", "Shift+Alt+Open Bracket", Place.PAGE, Needs.of(LOADED_EDITOR));
    public static final AppCommand UNFOLD_ALL =
            new AppCommand("unfoldAll", "Shift+Alt+Close Bracket", Place.PAGE, Needs.of(LOADED_EDITOR));
    public static final AppCommand FIT_COLUMNS = new AppCommand("fitColumns", Place.PAGE, Needs.NO_DIALOG);
    public static final AppCommand RESET_COLUMNS = new AppCommand("resetColumns", Place.PAGE, Needs.NO_DIALOG);
    public static final AppCommand REFRESH = new AppCommand("refresh", Icon.REFRESH, "F5", Place.PAGE, Needs.NO_DIALOG);
    public static final AppCommand OTHER_API = new AppCommand("otherApi", Place.PAGE, Needs.of(BOTH_APIS));
    public static final AppCommand RECONNECT = new AppCommand("reconnect", Icon.RESTART, Place.PAGE, Needs.of(LIVE));
    public static final AppCommand ZOOM_IN = new AppCommand("zoomIn", "Shortcut+Plus", Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand ZOOM_OUT =
            new AppCommand("zoomOut", "Shortcut+Minus", Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand ZOOM_RESET =
            new AppCommand("zoomReset", "Shortcut+0", Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand KEYS_PAGE =
            new AppCommand("keysPage", Icon.KEY, "Shortcut+1", Place.RAIL, Needs.NO_DIALOG);
    public static final AppCommand CLUSTER_PAGE =
            new AppCommand("clusterPage", Icon.CLUSTER, "Shortcut+2", Place.RAIL, Needs.of(LIVE));
    public static final AppCommand FOCUS_TREE = new AppCommand("focusTree", "Alt+1", Place.PAGE, Needs.NO_DIALOG);
    public static final AppCommand FOCUS_EDITOR =
            new AppCommand("focusEditor", "Alt+2", Place.PAGE, Needs.of(LOADED_EDITOR));
    public static final AppCommand FOCUS_MEMBERS = new AppCommand("focusMembers", "Alt+3", Place.PAGE, Needs.of(LIVE));
    public static final AppCommand FOCUS_TOOLS = new AppCommand("focusTools", "Alt+4", Place.PAGE, Needs.NO_DIALOG);
    public static final AppCommand FOCUS_BANNER = new AppCommand("focusBanner", "Alt+5", Place.PAGE, Needs.NO_DIALOG);
    public static final AppCommand PRODUCTION =
            new AppCommand("production", Icon.WARNING, Place.PAGE, Needs.of(LIVE)).asToggle();
    public static final AppCommand ALLOW_CHANGES =
            new AppCommand("allowChanges", Icon.EDIT, Place.CLUSTER, Needs.of(LIVE));
    public static final AppCommand PROTECT_KEYS = new AppCommand("protectKeys", Place.PAGE, Needs.NO_DIALOG);
    public static final AppCommand RESET_LOCAL =
            new AppCommand("resetLocal", Icon.DELETE, Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand LOCAL_SETTINGS = new AppCommand("localSettings", Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand SHARE_LOCAL =
            new AppCommand("shareLocal", Icon.CONNECT, Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand UNSHARE_LOCAL =
            new AppCommand("unshareLocal", Icon.DISCONNECT, Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand CLIENT_FAULT =
            new AppCommand("clientFault", Icon.WARNING, Place.FAULTS, Needs.NO_DIALOG);
    public static final AppCommand HEAL_ALL = new AppCommand("healAll", Icon.LINK, Place.FAULTS, Needs.NO_DIALOG);
    public static final AppCommand STOP_LOCAL = new AppCommand("stopLocal", Icon.STOP, Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand KEEP_RUNNING =
            new AppCommand("keepRunning", Place.WINDOW, Needs.NO_DIALOG).asToggle();
    public static final AppCommand COPY_ENDPOINTS =
            new AppCommand("copyEndpoints", Icon.COPY, Place.PAGE, Needs.of(LIVE));
    public static final AppCommand TERMINAL = new AppCommand("terminal", Icon.TERMINAL, Place.PAGE, Needs.of(LIVE));
    public static final AppCommand LOAD_SAMPLES =
            new AppCommand("loadSamples", Icon.BOOK, Place.PAGE, Needs.of(Need.PUT, Target.ANYWHERE, LOCAL_OR_EMPTY));
    public static final AppCommand EDIT = new AppCommand(
            "edit",
            Icon.EDIT,
            "F2",
            Place.PAGE,
            Needs.of(Need.DRAFT, Target.SELECTION, KEYS_SHOWN, SELECTED_VALUE, LOADED_EDITOR));
    public static final AppCommand LOAD_VALUE = new AppCommand(
            "loadValue", Place.PAGE, Needs.of(Need.DRAFT, Target.SELECTION, KEYS_SHOWN, SELECTED_VALUE, LOADED_EDITOR));
    public static final AppCommand SAVE = new AppCommand(
            "save", Icon.SAVE, "Shortcut+S", Place.PAGE, Needs.of(Need.PUT, Target.ANYWHERE, CHANGED_DRAFT));
    public static final AppCommand SAVE_ALL =
            new AppCommand("saveAll", Place.PAGE, Needs.of(Need.PUT, Target.ANYWHERE));
    public static final AppCommand REVERT =
            new AppCommand("revert", Icon.REVERT, "Shortcut+Alt+Z", Place.PAGE, Needs.of(LIVE, EDITING));
    public static final AppCommand COMPARE = new AppCommand(
                    "compare", Icon.HISTORY, "Shortcut+Shift+D", Place.PAGE, Needs.of(LIVE, CHANGED_DRAFT))
            .asToggle();
    public static final AppCommand RENAME = new AppCommand(
            "rename", "Shift+F6", Place.PAGE, Needs.of(Need.PUT, Target.SELECTION, KEYS_SHOWN, SELECTED_KEYS));
    public static final AppCommand COPY_TO =
            new AppCommand("copyTo", Place.PAGE, Needs.of(Need.READ, LIVE_TAB, CURRENT_REVISION, KEYS_SHOWN));
    public static final AppCommand DUPLICATE = new AppCommand(
            "duplicate",
            Icon.COPY,
            "Shortcut+D",
            Place.PAGE,
            Needs.of(Need.PUT, Target.ANYWHERE, KEYS_SHOWN, SELECTED_KEYS));
    public static final AppCommand TTL = new AppCommand(
            "ttl", Icon.CLOCK, Place.PAGE, Needs.of(Need.PUT, Target.SELECTION, KEYS_SHOWN, SELECTED_KEYS, EXPIRABLE));
    public static final AppCommand WRITE = new AppCommand(
            "write", Icon.TERMINAL, Place.PAGE, Needs.of(Need.DELETE, Target.ANYWHERE, KEYS_SHOWN, LOADED_KEY));
    public static final AppCommand HISTORY =
            new AppCommand("history", Icon.HISTORY, Place.PAGE, Needs.of(Need.READ, KEYS_SHOWN));
    public static final AppCommand DELETED = new AppCommand("deleted", Place.PAGE, Needs.of(Need.READ));
    public static final AppCommand BROWSE_REVISION = new AppCommand(
                    "browseRevision", Icon.HISTORY, "Shortcut+Shift+H", Place.PAGE, Needs.of(Need.READ))
            .asToggle();
    public static final AppCommand PREVIOUS_CHANGE =
            new AppCommand("previousChange", Icon.CHEVRON_LEFT, "Shift+F7", Place.PAGE, Needs.of(Need.READ));
    public static final AppCommand NEXT_CHANGE =
            new AppCommand("nextChange", Icon.CHEVRON_RIGHT, "F7", Place.PAGE, Needs.of(Need.READ));
    public static final AppCommand DELETE = new AppCommand(
            "delete",
            Icon.DELETE,
            Place.PAGE,
            Needs.of(Need.DELETE, Target.SELECTION, KEYS_SHOWN, SELECTED_KEYS, NO_DRAFT));
    public static final AppCommand PALETTE =
            new AppCommand("palette", Icon.SEARCH, "Shortcut+Shift+P", Place.WINDOW, Needs.NO_DIALOG);
    public static final AppCommand SHORTCUTS =
            new AppCommand("shortcuts", Icon.BOOK, "F1", Place.WINDOW, Needs.NOTHING);
    public static final AppCommand ABOUT = new AppCommand("about", Icon.INFO, Place.WINDOW, Needs.NOTHING);

    public AppCommand {
        if (place == Place.WINDOW && needs.dependsOnCluster()) {
            throw new IllegalArgumentException(name + " belongs to the window, which cannot check a cluster's state");
        }
    }

    public AppCommand(String name, Icon icon, String shortcut, Place place, Needs needs) {
        this(name, Optional.of(icon), Optional.of(shortcut), place, needs, false);
    }

    public AppCommand(String name, Icon icon, Place place, Needs needs) {
        this(name, Optional.of(icon), Optional.empty(), place, needs, false);
    }

    public AppCommand(String name, Place place, Needs needs) {
        this(name, Optional.empty(), Optional.empty(), place, needs, false);
    }

    public AppCommand(String name, String shortcut, Place place, Needs needs) {
        this(name, Optional.empty(), Optional.of(shortcut), place, needs, false);
    }

    /** Returns a copy of this command that menus show as a {@code CheckMenuItem}. */
    public AppCommand asToggle() {
        return new AppCommand(name, icon, shortcut, place, needs, true);
    }

    /** The bundle key of the label. */
    public String textKey() {
        return "menu." + name;
    }

    /** The bundle key of the labels of the commands that were merged into this one, separated by {@code |}. It is optional. */
    public String formerNamesKey() {
        return textKey() + ".formerly";
    }

    /** Whether the command is available only while a cluster is shown. */
    public boolean needsCluster() {
        return place != Place.WINDOW;
    }
}
