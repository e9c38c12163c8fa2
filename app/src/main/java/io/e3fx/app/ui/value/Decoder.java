package io.e3fx.app.ui.value;

import io.e3fx.app.ui.Dialogs;
import io.e3fx.app.ui.Latest;
import io.e3fx.app.ui.Lazy;
import io.e3fx.app.ui.Nodes;
import io.e3fx.app.ui.Subscriptions;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.text.TextBuffer;
import io.e3fx.app.ui.text.TextNames;
import io.e3fx.app.ui.text.TextView;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.syntax.Format;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javafx.geometry.Point2D;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.ScrollEvent;

/** Shows what is {@link Decoded} under a resting pointer, or at the cursor on request. Confined to the FX thread. */
final class Decoder implements AutoCloseable {

    private static final Duration REST = Duration.ofMillis(600);
    private static final int MAX_TIP_LINES = 16;
    private static final int MAX_TIP_COLUMNS = 80;

    /** Keeps a tooltip from covering the pointer. */
    private static final double GAP = 16;

    private final TextView view;
    private final TextBuffer buffer;
    private final Supplier<OutlinedText> outlined;
    private final Texts texts;
    private final Latest decoding;
    private final Latest colouring;
    private final Lazy<Tooltip> tip = new Lazy<>(this::newTip);
    private final Subscriptions subscriptions = new Subscriptions();
    private Optional<Decoded> shown = Optional.empty();
    private int pointedOffset = -1;

    /** Whether the command's result is awaited or shown. The pointer moves on after a menu, and must not dismiss it. */
    private boolean isRequested;

    Decoder(TextView view, TextBuffer buffer, Supplier<OutlinedText> outlined, ValueContext context) {
        this.view = view;
        this.buffer = buffer;
        this.outlined = outlined;
        texts = context.texts();
        decoding = new Latest(context.background());
        colouring = new Latest(context.background());
        view.addEventFilter(MouseEvent.MOUSE_MOVED, this::pointed);
        view.addEventHandler(MouseEvent.MOUSE_EXITED, _ -> {
            if (pointedOffset >= 0) {
                hide();
            }
        });
        List.of(MouseEvent.MOUSE_PRESSED, ScrollEvent.SCROLL, KeyEvent.KEY_PRESSED)
                .forEach(type -> view.addEventFilter(type, _ -> hide()));
        view.focusedProperty().subscribe((_, isFocused) -> {
            if (!isFocused) {
                hide();
            }
        });
        subscriptions.add(buffer.stateProperty().subscribe((_, _) -> hide()));
        view.setMenuItems(this::menuItems);
    }

    private Tooltip newTip() {
        Tooltip tooltip = new Tooltip();
        tooltip.setId("decoded-tip");
        tooltip.setAutoHide(true);
        // A click goes on to do its own work, but Escape must not also close a dialog.
        tooltip.setConsumeAutoHidingEvents(false);
        tooltip.addEventFilter(KeyEvent.KEY_PRESSED, press -> {
            if (press.getCode() == KeyCode.ESCAPE) {
                hide();
                press.consume();
            }
        });
        tooltip.setOnHidden(_ -> isRequested = false);
        return tooltip;
    }

    private Callable<Optional<Decoded>> decodingAt(int offset) {
        String text = buffer.text();
        OutlinedText parsed = outlined.get();
        return () -> Decoded.at(text, offset, parsed::outline);
    }

    private void pointed(MouseEvent move) {
        if (isRequested) {
            return;
        }
        int offset = view.offsetAt(move.getX(), move.getY());
        if (offset == pointedOffset
                || shown.filter(decoded -> isInside(offset, decoded)).isPresent()) {
            return;
        }
        hide();
        pointedOffset = offset;
        Point2D at = new Point2D(move.getScreenX() + GAP, move.getScreenY() + GAP);
        decoding.run(REST, decodingAt(offset), found -> {
            shown = found.filter(decoded -> isInside(offset, decoded));
            shown.ifPresent(decoded -> showTip(tipText(decoded), at));
        });
    }

    /** The ends do not count, because they are also nearest to the empty space around the text. */
    private static boolean isInside(int offset, Decoded decoded) {
        return decoded.from() < offset && offset < decoded.to();
    }

    /** A large text is not parsed for a menu, and so always has the item. */
    private List<MenuItem> menuItems() {
        OutlinedText parsed = outlined.get();
        boolean isOffered = !parsed.isSmall()
                || Decoded.at(buffer.text(), cursor(), parsed::outline).isPresent();
        return isOffered ? List.of(Nodes.menuItem(texts.get("menu.decode"), this::showAtCursor)) : List.of();
    }

    private int cursor() {
        TextBuffer.State now = buffer.stateProperty().get();
        return (now.from() + now.to()) / 2;
    }

    /** Shows a time in a tooltip, and JSON in a dialog, which has room for all of it. */
    void showAtCursor() {
        hide();
        isRequested = true;
        decoding.run(decodingAt(cursor()), found -> {
            if (found.orElse(null) instanceof Decoded.Json json) {
                isRequested = false;
                open(json);
            } else {
                showTip(found.map(this::tipText).orElse(texts.get("value.decode.none")), view.caretOnScreen());
            }
        });
    }

    private String tipText(Decoded decoded) {
        return switch (decoded) {
            case Decoded.Time found -> found.time().describe(texts, ZoneId.systemDefault());
            case Decoded.Json json -> {
                String start = json.formatted()
                        .lines()
                        .limit(MAX_TIP_LINES)
                        .map(line -> Texts.truncated(line, MAX_TIP_COLUMNS))
                        .collect(Collectors.joining("\n"));
                boolean isWhole = start.equals(json.formatted().replace("\r\n", "\n"));
                yield isWhole ? start : start + "\n\n" + texts.get("value.decode.more", texts.get("menu.decode"));
            }
        };
    }

    private void showTip(String text, Point2D at) {
        if (Nodes.isHidden(view) || view.getScene() == null) {
            isRequested = false;
            return;
        }
        tip.get().setText(text);
        tip.get().show(view.getScene().getWindow(), at.getX(), at.getY());
    }

    private void open(Decoded.Json json) {
        if (view.getScene() == null) {
            return;
        }
        String title = json.path().isEmpty()
                ? texts.get("value.decode.whole")
                : texts.get("value.decode.title", Texts.truncated(json.path(), MAX_TIP_COLUMNS));
        TextBuffer text = new TextBuffer();
        text.show(json.formatted());
        TextView reader = new TextView(text, Colours.PSEUDO_CLASSES, TextNames.of(title, texts::get));
        reader.setId("decoded-json");
        reader.keys().setFormat(() -> Format.JSON);
        // Not with decoding, which is cancelled when the dialog takes the focus.
        colouring.run(() -> Colours.of(Format.JSON, json.formatted()), reader::colour);
        Dialogs.show(view.getScene().getWindow(), Icon.PRETTY_PRINT, title, Nodes.grow(reader));
        reader.getScene().getWindow().showingProperty().subscribe((_, _) -> reader.close());
        reader.requestFocus();
    }

    private void hide() {
        decoding.cancel();
        shown = Optional.empty();
        pointedOffset = -1;
        isRequested = false;
        tip.ifBuilt().ifPresent(Tooltip::hide);
    }

    @Override
    public void close() {
        hide();
        colouring.cancel();
        subscriptions.close();
    }
}
