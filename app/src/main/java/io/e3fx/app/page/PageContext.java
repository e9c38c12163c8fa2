package io.e3fx.app.page;

import io.e3fx.app.editor.Drafts;
import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.Texts;
import io.e3fx.app.session.FailureMessages;
import io.e3fx.app.value.ValueChoices;
import io.e3fx.app.value.ValueContext;
import io.e3fx.launcher.client.Environment;
import io.e3fx.launcher.client.Scheduler;

/**
 * The services that every page needs. Immutable.
 *
 * @param background runs blocking work
 * @param failureMessages describes problems
 * @param environment the time, threads and network
 * @param drafts the unsaved edits
 * @param choices the display options for values
 */
public record PageContext(
        Background background,
        Texts texts,
        FailureMessages failureMessages,
        Environment environment,
        Drafts drafts,
        ValueChoices choices) {

    /** Returns a copy that uses a {@linkplain Texts#variant variant} of the texts. */
    public PageContext variant(String name) {
        Texts variant = texts.variant(name);
        return new PageContext(background, variant, new FailureMessages(variant::get), environment, drafts, choices);
    }

    public Scheduler clock() {
        return environment.scheduler();
    }

    /** The subset that value views need. */
    public ValueContext values() {
        return new ValueContext(texts, background, choices);
    }
}
