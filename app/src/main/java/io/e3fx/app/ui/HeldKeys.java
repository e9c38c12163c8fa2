package io.e3fx.app.ui;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import javafx.event.EventTarget;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import org.jspecify.annotations.Nullable;

/**
 * Makes a held key run its command once. A key repeats only if it moves, types, or edits the text in which it was first
 * pressed. JavaFX does not mark repeats, so a repeat is a press without a release before it.
 *
 * <p>On macOS, a shortcut that is held together with Command may still run twice.
 */
final class HeldKeys {

    /** Longer than the systems' usual delay before the first repeat. A release is lost if another program gets it. */
    private static final Duration MAX_REPEAT_DELAY = Duration.ofMillis(1200);

    /** On macOS, JavaFX invents a release after each press with Command. Only their rate then reveals the repeats. */
    private static final Duration MAX_REPEAT_INTERVAL = Duration.ofMillis(110);

    private static final Set<KeyCode> NEXT_MATCH = Set.of(KeyCode.F3, KeyCode.F7);

    private final LongSupplier nanoTime;
    private @Nullable KeyEvent first;
    private @Nullable KeyEvent dropped;
    private long heldUntilNanos;
    private boolean typesCharacter;

    HeldKeys(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** Whether the app receives the event. */
    boolean admits(KeyEvent event) {
        if (event.getEventType().equals(KeyEvent.KEY_PRESSED)) {
            dropped = admitsPress(event) ? null : event;
            return dropped == null;
        }
        if (event.getEventType().equals(KeyEvent.KEY_RELEASED)) {
            dropped = null;
            return true;
        }
        if (dropped != null && isCharacterOf(dropped, event)) {
            return false;
        }
        typesCharacter |= Shortcuts.isText(event) && !event.getCharacter().isBlank();
        return true;
    }

    /** Call this after the app has handled or dropped an event, so that a slow command does not end the hold. */
    void passed(KeyEvent event) {
        if (first == null || event.getCode() != first.getCode()) {
            return;
        }
        if (event.getEventType().equals(KeyEvent.KEY_PRESSED)) {
            heldUntilNanos = nanoTime.getAsLong() + MAX_REPEAT_DELAY.toNanos();
        } else if (Shortcuts.IS_MAC && event.isMetaDown()) {
            heldUntilNanos = nanoTime.getAsLong() + MAX_REPEAT_INTERVAL.toNanos();
        } else {
            first = null;
        }
    }

    private boolean admitsPress(KeyEvent press) {
        KeyCode code = press.getCode();
        if (first != null && first.getCode() == code && nanoTime.getAsLong() - heldUntilNanos < 0) {
            return repeats(first, press.getTarget());
        }
        first = code.isModifierKey() || code == KeyCode.UNDEFINED ? null : press;
        typesCharacter = false;
        return true;
    }

    private boolean repeats(KeyEvent press, EventTarget target) {
        if (typesCharacter || moves(press)) {
            return true;
        }
        boolean isText = isArea(target) || target instanceof TextInputControl;
        if (isText && target.equals(press.getTarget())) {
            return editsText(press, target);
        }
        // Tab moves the focus, until it arrives where it would indent.
        return press.getCode() == KeyCode.TAB && !isArea(target);
    }

    private static boolean editsText(KeyEvent press, EventTarget text) {
        if (press.getCode() == KeyCode.SPACE) {
            return true;
        }
        Optional<TextAction> action = TextAction.of(press);
        if (action.equals(Optional.of(TextAction.NEW_LINE))) {
            // In a field or a form, Enter submits.
            return isArea(text) && !(text instanceof FormArea);
        }
        return action.isPresent();
    }

    private static boolean isCharacterOf(KeyEvent press, KeyEvent typed) {
        return typed.getCharacter().equalsIgnoreCase(press.getText())
                && typed.isShortcutDown() == press.isShortcutDown();
    }

    private static boolean moves(KeyEvent press) {
        if (NEXT_MATCH.contains(press.getCode())) {
            return true;
        }
        if (press.getCode().isNavigationKey() && !press.isAltDown()) {
            return true;
        }
        return TextAction.of(press).map(TextAction::kind).equals(Optional.of(TextAction.Kind.MOVE));
    }

    private static boolean isArea(EventTarget target) {
        return target instanceof Node node && node.getAccessibleRole() == AccessibleRole.TEXT_AREA;
    }
}
