package io.e3fx.app.ui.value;

import atlantafx.base.theme.Styles;
import io.e3fx.app.format.ByteKind;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.icons.Icon;
import io.e3fx.icons.IconView;
import io.e3fx.keyspace.syntax.Format;
import io.e3fx.keyspace.syntax.FormatCheck;
import io.e3fx.keyspace.syntax.Formats;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.ToggleGroup;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.StackPane;

/** The menus for a value's format, display mode and charset, and the mark of a valid value. */
final class ValueMenus implements AutoCloseable {

    private static final List<Charset> CHARSETS = Stream.of(
                    "UTF-8",
                    "GB18030",
                    "GBK",
                    "Big5",
                    "Shift_JIS",
                    "windows-31j",
                    "EUC-KR",
                    "windows-1251",
                    "windows-1252",
                    "ISO-8859-1",
                    "UTF-16LE",
                    "UTF-16BE",
                    "US-ASCII")
            .filter(Charset::isSupported)
            .map(Charset::forName)
            .toList();

    private final ValueViewModel model;
    private final Texts texts;
    private final Runnable focusValue;
    private final MenuButton format = new MenuButton();
    private final MenuButton display = new MenuButton();
    private final MenuButton charset = new MenuButton();
    private final Label valid;
    private final Subscriptions subscriptions = new Subscriptions();
    private Optional<Offer> shown = Optional.empty();

    ValueMenus(ValueViewModel model, Texts texts, Side side, Runnable focusValue) {
        this.focusValue = focusValue;
        this.model = model;
        this.texts = texts;
        menu(format, "value-format", "value.format", side);
        menu(display, "value-display", "value.display", side);
        menu(charset, "value-charset", "value.charset", side);
        valid = Nodes.label(texts.get("value.valid"), "value-valid");
        valid.setGraphic(new IconView(Icon.CHECK));
        valid.setContentDisplay(ContentDisplay.GRAPHIC_ONLY);
        valid.setTooltip(new Tooltip(valid.getText()));
        subscriptions.onChange(() -> show(model.stateProperty().get()), model.stateProperty(), model.contentProperty());
    }

    ValuePane.Parts parts(Node size, Node place) {
        HBox view = new HBox();
        Nodes.addLazily(view, display, charset);
        return new ValuePane.Parts(format, view, new StackPane(valid), size, place);
    }

    List<MenuButton> buttons() {
        return List.of(format, display, charset);
    }

    @Override
    public void close() {
        subscriptions.close();
    }

    private void show(ValueState now) {
        // The label keeps its place, so that checking each value does not lay out the window twice.
        valid.setVisible(
                now.check().filter(check -> check instanceof FormatCheck.Valid).isPresent());
        Offer offer = new Offer(now.display(), charsetOf(now), now.selected(), now.facts());
        if (shown.filter(offer::equals).isEmpty()) {
            shown = Optional.of(offer);
            offer(now);
        }
    }

    private void offer(ValueState now) {
        // Disable the format menu while a Kubernetes object or protobuf message is shown as YAML, because the selected
        // format applies only to the stored text.
        boolean isDecoded = now.display() == Display.OBJECT || now.display() == Display.PROTOBUF;
        boolean isBinary = !now.facts().bytes().isText()
                && (now.display() == Display.BYTES || now.display().encoding().isPresent());
        format.setText(texts.get(isBinary ? "format.binary" : "format." + (isDecoded ? Format.YAML : now.format())));
        format.setDisable(isDecoded || isBinary);

        display.setText(texts.get("display." + now.display()));

        boolean isUnknown = now.facts().bytes() == ByteKind.OTHER;
        boolean isUsual = now.display() != Display.DECODED && charsetOf(now).equals(StandardCharsets.UTF_8);
        Nodes.show(charset, isUnknown || !isUsual);
        charset.setText(isUnknown ? texts.get("value.charset") : charsetOf(now).name());
        if (Stream.of(format, display, charset).anyMatch(MenuButton::isShowing)) {
            fillMenus();
        }
    }

    /** The menus are filled when one opens, because each key that is selected would change them twice. */
    private void fillMenus() {
        ValueState now = model.stateProperty().get();
        format.getItems().setAll(formats(now));
        display.getItems().setAll(displays(now));
        Menu submenu = new Menu(texts.get("value.charset"));
        submenu.getItems().setAll(charsets(now));
        display.getItems().addAll(new SeparatorMenuItem(), submenu);
        charset.getItems().setAll(charsets(now));
    }

    /** The charset of the text on the screen: that of the value, or of what its base64 holds. */
    private Charset charsetOf(ValueState now) {
        return now.display() == Display.DECODED
                ? now.charset()
                : model.contentProperty().get().charset();
    }

    private void select(Charset wanted) {
        if (model.stateProperty().get().display() == Display.DECODED) {
            model.decode(wanted);
        } else {
            model.selectCharset(wanted);
        }
    }

    /** The state that the menus depend on. An open menu is rebuilt only when it changes. */
    private record Offer(Display display, Charset charset, Optional<Format> selected, ValueState.Facts facts) {}

    private List<RadioMenuItem> charsets(ValueState now) {
        ToggleGroup group = new ToggleGroup();
        return CHARSETS.stream()
                .map(one -> item(group, one.name(), one.equals(charsetOf(now)), () -> select(one)))
                .toList();
    }

    private List<MenuItem> formats(ValueState now) {
        ToggleGroup group = new ToggleGroup();
        List<MenuItem> items = new ArrayList<>();
        items.add(item(
                group,
                texts.get(
                        "value.format.detected",
                        texts.get("format." + now.facts().detected())),
                now.selected().isEmpty(),
                () -> model.selectFormat(Optional.empty())));
        items.add(new SeparatorMenuItem());
        for (Format one : Format.values()) {
            items.add(item(
                    group,
                    texts.get("format." + one),
                    now.selected().filter(one::equals).isPresent(),
                    () -> model.selectFormat(Optional.of(one))));
        }
        return items;
    }

    private List<RadioMenuItem> displays(ValueState now) {
        ToggleGroup group = new ToggleGroup();
        return Arrays.stream(Display.values())
                .filter(one -> isOffered(one, now))
                .map(one -> item(group, texts.get("display." + one), one == now.display(), () -> model.showAs(one)))
                .toList();
    }

    private static boolean isOffered(Display display, ValueState now) {
        return switch (display) {
            case AS_IS, BYTES -> true;
            case EXPANDED, UNESCAPED -> display == now.expansion();
            case FORMATTED -> Formats.hasRules(now.format()) && !now.isExpandable();
            case MINIFIED -> Formats.hasRules(now.format());
            case DECODED, DECODED_BYTES -> now.facts().isBase64();
            case HEX, BASE64 -> !now.facts().bytes().isText() || display == now.display();
            case UNPACKED -> now.facts().bytes() == ByteKind.GZIP;
            case OBJECT -> now.facts().bytes().isObject();
            case PROTOBUF -> now.facts().bytes() == ByteKind.PROTOBUF;
        };
    }

    private RadioMenuItem item(ToggleGroup group, String text, boolean isSelected, Runnable action) {
        RadioMenuItem item = new RadioMenuItem(text);
        item.setMnemonicParsing(false);
        item.setToggleGroup(group);
        item.setSelected(isSelected);
        item.setOnAction(_ -> {
            action.run();
            focusValue.run();
        });
        return item;
    }

    private void menu(MenuButton menu, String id, String name, Side side) {
        menu.setPopupSide(side);
        menu.setId(id);
        menu.setOnShowing(_ -> fillMenus());
        menu.setMnemonicParsing(false);
        menu.getStyleClass().addAll(Styles.SMALL, Styles.FLAT);

        menu.setTooltip(new Tooltip(texts.get(name)));
        // The accessible text is the control's name followed by its current value.
        subscriptions.add(menu.textProperty()
                .subscribe(now -> menu.setAccessibleText(
                        "%s: %s".formatted(texts.get(name), now).strip())));
    }
}
