package io.e3fx.app.ui;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import javafx.event.EventHandler;
import javafx.scene.Node;
import javafx.scene.control.TextField;
import javafx.scene.input.InputEvent;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.stage.Window;
import javafx.util.Subscription;

/**
 * Opens the prompts of background work one at a time, and only when they cannot receive keys that were meant for something
 * else: no dialog is open, the user has stopped typing, and no other sign-in is about to ask again. Confined to the FX thread.
 */
public final class PromptQueue implements AutoCloseable {

    private static final Duration TYPING_PAUSE = Duration.ofSeconds(3);
    private static final Duration CHECK_INTERVAL = Duration.ofMillis(250);

    private record Prompt(Object signIn, Predicate<Window> mayCover, Consumer<Window> show) {}

    private record Keystroke(Node target, long timeNanos) {}

    private final Window main;
    private final FxMailbox mailbox;
    private final Ticker checking;
    private final List<Prompt> waiting = new ArrayList<>();
    private final List<Set<?>> signIns = new ArrayList<>();
    private final EventHandler<InputEvent> inputFilter = this::noteInput;
    private final Subscription following;
    private Window top;
    private Optional<Keystroke> lastTyped = Optional.empty();

    public PromptQueue(Window main, FxMailbox mailbox) {
        this.main = main;
        this.mailbox = mailbox;
        checking = new Ticker(mailbox.scheduler(), CHECK_INTERVAL, this::showNext);
        top = Dialogs.topmost(main);
        top.addEventFilter(InputEvent.ANY, inputFilter);
        following = Window.getWindows().subscribe(this::followTop);
    }

    /**
     * Shows a prompt as soon as that is safe. Unsubscribing withdraws it if it still waits.
     *
     * @param signIn identifies who asks, for {@link #reserve}
     * @param mayCover whether an open dialog needs the reply, so that the prompt must not wait for it to close
     * @param show opens the prompt with the given owner
     */
    public Subscription add(Object signIn, Predicate<Window> mayCover, Consumer<Window> show) {
        Prompt prompt = new Prompt(signIn, mayCover, show);
        waiting.add(prompt);
        showNext();
        return () -> waiting.remove(prompt);
    }

    /**
     * Admits only the prompts of one sign-in, until unsubscribed. Whoever has mistyped a password expects its prompt
     * again, and would type it into any other.
     *
     * @param members the sign-in, and those that it waits for
     */
    public Subscription reserve(Set<?> members) {
        signIns.add(members);
        return () -> {
            if (signIns.remove(members) && !waiting.isEmpty()) {
                mailbox.post(this::showNext);
            }
        };
    }

    @Override
    public void close() {
        waiting.clear();
        checking.stop();
        following.unsubscribe();
        top.removeEventFilter(InputEvent.ANY, inputFilter);
    }

    private void followTop() {
        Window now = Dialogs.topmost(main);
        if (now.equals(top)) {
            return;
        }
        top.removeEventFilter(InputEvent.ANY, inputFilter);
        top = now;
        top.addEventFilter(InputEvent.ANY, inputFilter);
        lastTyped = Optional.empty();
        if (!waiting.isEmpty()) {
            // A dialog may open another as it closes.
            mailbox.post(this::showNext);
        }
    }

    private void showNext() {
        for (Prompt prompt : List.copyOf(waiting)) {
            if (mayShow(prompt) && waiting.remove(prompt)) {
                prompt.show().accept(top);
            }
        }
        checking.setPlaying(main.isShowing() && !waiting.isEmpty());
    }

    private boolean mayShow(Prompt prompt) {
        if (!main.isShowing() || isTyping()) {
            return false;
        }
        if (!top.equals(main)) {
            return prompt.mayCover().test(top);
        }
        // A later reservation is that of a tunnel or a dialog, and does not wait for an earlier one.
        return signIns.isEmpty() || signIns.getLast().contains(prompt.signIn());
    }

    /** Whether a dialog that opened now might receive keys that were meant for something else. */
    public boolean isTyping() {
        return lastTyped
                .filter(key -> Nodes.onScreen(key.target()).getValue())
                .filter(key -> mailbox.scheduler().since(key.timeNanos()).compareTo(TYPING_PAUSE) < 0)
                .isPresent();
    }

    private void noteInput(InputEvent event) {
        if (endsTyping(event)) {
            lastTyped = Optional.empty();
        } else if (TextInput.isTyping(event) && event.getTarget() instanceof Node target) {
            lastTyped = Optional.of(new Keystroke(target, mailbox.scheduler().nanoTime()));
        }
    }

    /** A click or a submitted field may be what has asked for the prompt. */
    private static boolean endsTyping(InputEvent event) {
        if (event instanceof KeyEvent key) {
            return key.getCode() == KeyCode.ENTER && key.getTarget() instanceof TextField;
        }
        return event.getEventType().equals(MouseEvent.MOUSE_PRESSED);
    }
}
