package io.e3fx.app.page;

import io.e3fx.app.session.changes.ChangeLogs;
import io.e3fx.app.session.connection.FailureMessages;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.Texts;
import io.e3fx.app.ui.diff.ChangeSummaries;
import io.e3fx.app.ui.value.ValueChoices;
import io.e3fx.app.ui.value.ValueContext;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.transport.Environment;
import io.e3fx.client.transport.Scheduler;
import io.e3fx.keyspace.run.JournalFolder;

/**
 * The services that every page needs. Immutable.
 *
 * @param background runs blocking work
 * @param failureMessages describes problems
 * @param environment provides the clock, threads and network
 * @param journals the old values of tasks, for undo
 * @param changeLogs what the user has changed through each connection
 * @param choices the display options for values
 */
public record PageContext(
        Background background,
        Texts texts,
        FailureMessages failureMessages,
        Environment environment,
        JournalFolder journals,
        ChangeLogs changeLogs,
        ValueChoices choices) {

    /** Returns a copy that uses a {@linkplain Texts#variant variant} of the texts. */
    public PageContext variant(String name) {
        Texts variant = texts.variant(name);
        return new PageContext(
                background, variant, new FailureMessages(variant), environment, journals, changeLogs, choices);
    }

    /** Returns a copy with the services that belong to one cluster. */
    public PageContext with(Background ownBackground, FailureMessages ownMessages) {
        return new PageContext(ownBackground, texts, ownMessages, environment, journals, changeLogs, choices);
    }

    /** Returns the two values of a key as a diff shows them. Call it on the FX thread. */
    public ChangeSummaries.Values decrypted(Key key, Bytes before, Bytes after) {
        return new ChangeSummaries.Values(key, before, after).decrypted(choices.encryption());
    }

    public Scheduler clock() {
        return environment.scheduler();
    }

    /** Returns the subset of these services that value views need. */
    public ValueContext values() {
        return new ValueContext(texts, background, choices);
    }
}
