package io.e3fx.app.ui;

import io.e3fx.app.session.changes.ChangeKind;
import io.e3fx.app.session.changes.OpenChange;
import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.icons.Icon;
import io.e3fx.keyspace.task.ChangeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.value.ObservableValue;
import javafx.stage.Window;

/**
 * Makes every write to production say so once, before it is sent. Other clusters pass without a question. On every cluster, it adds the write to the connection's {@link Log}.
 *
 * <p>An action declares its {@link Impact} in its own dialog ({@link RequestDialog#writesThrough}, {@link Form#writing}),
 * or else with {@link #confirm}. The user's consent holds only while the confirmed code runs, so a step that follows a
 * background read needs {@link #carry}. A page's {@link Background#change} starts nothing without consent: if the action
 * has declared nothing, the gate asks a general question. Confined to the FX thread.
 */
public final class WriteGate {

    /**
     * A cluster that is treated as production.
     *
     * @param name the title of its tab
     * @param doubt if it is not marked but may be production, a sentence that says so
     */
    public record Production(Supplier<String> name, Optional<String> doubt, Supplier<Window> window, Texts texts) {

        String line() {
            return doubt.orElseGet(() -> words().get("production.line", name.get()));
        }

        private Texts words() {
            return saysProduction(name.get(), texts) ? texts.variant("named") : texts;
        }
    }

    /** Whether a cluster's name already says what it is, so that a text need not add it. */
    public static boolean saysProduction(String name, Texts texts) {
        String word = texts.get("production.mark");
        return name.regionMatches(/* ignoreCase= */ true, 0, word, 0, word.length());
    }

    private static final String SAVE = "review";

    private final ObjectProperty<Optional<Production>> production = new SimpleObjectProperty<>(Optional.empty());
    private Impact confirmed = Impact.NONE;
    private Log log = (_, _, _) -> OpenChange.unstored(_ -> {});

    /** Keeps a record of each change. */
    public interface Log {
        /** Begins the record of a change, or begins it again for a task that is continued. Neither blocks nor fails. */
        OpenChange begin(ChangeId id, ChangeKind kind, String subject);
    }

    public void setLog(Log connectionLog) {
        log = connectionLog;
    }

    /** Creates the ID that a change has in its task, its journal entry and its record. */
    public ChangeId newChange() {
        return ChangeId.random();
    }

    /** Logs a confirmed write that does not go through {@link Background#change}. */
    public OpenChange log(ChangeKind kind, String subject) {
        return log(newChange(), kind, subject);
    }

    public OpenChange log(ChangeId id, ChangeKind kind, String subject) {
        return log.begin(id, kind, subject);
    }

    public void setProduction(Optional<Production> now) {
        production.set(now);
    }

    public boolean isProduction() {
        return production.get().isPresent();
    }

    ObservableValue<Optional<Production>> productionProperty() {
        return production;
    }

    /** Runs a change, after a question if the cluster is production and no dialog of this action has said so. */
    public void confirm(Impact impact, String what, Runnable change) {
        confirm(impact, SAVE, what, List.of(), 0, change);
    }

    /**
     * Like {@link #confirm(Impact, String, Runnable)}, and lists the first of the keys.
     *
     * @param name names the texts of the question about one key, whose button says what it does
     */
    public void confirm(Impact impact, String name, String what, List<String> keys, int keyCount, Runnable change) {
        confirm(
                impact,
                name,
                form -> {
                    form.add(Nodes.paragraph(what, "dialog-path"));
                    if (!keys.isEmpty()) {
                        Texts texts = production.get().orElseThrow().texts();
                        form.add(RequestDialog.paths(keys, keyCount, texts));
                    }
                    // Enter may have started the action, and must not confirm it too.
                    form.focusingCancel().withoutDefaultButton();
                },
                change);
    }

    /** Like {@link #confirm(Impact, String, Runnable)}. {@code describe} adds the change to the question, if one is asked. */
    public void confirm(Impact impact, Consumer<Form> describe, Runnable change) {
        confirm(impact, SAVE, describe, change);
    }

    /** Like {@link #confirm(Impact, Consumer, Runnable)}. {@code name} names the texts of the question about one key. */
    public void confirm(Impact impact, String name, Consumer<Form> describe, Runnable change) {
        if (!asks(impact, confirmed)) {
            change.run();
            return;
        }
        Form question = question(impact, name);
        describe.accept(question);
        question.confirm(() -> runConfirmed(impact, change));
    }

    private Form question(Impact impact, String oneKeyName) {
        Production cluster = production.get().orElseThrow();
        Window owner = cluster.window().get();
        if (impact == Impact.ONE_KEY) {
            // The title names production, so this question needs no line.
            String name = cluster.doubt().isPresent() ? oneKeyName + ".possible" : oneKeyName;
            Form review = new Form(
                    owner, Icon.SAVE, cluster.words(), name, cluster.name().get());
            review.widen();
            return review;
        }
        return new Form(owner, Icon.WARNING, cluster.texts(), "production")
                .destructive()
                .writing(this, impact);
    }

    /** Returns an executor that runs later steps of the current action with the consent that it has now. */
    public Executor consent() {
        Impact given = confirmed;
        return step -> runConfirmed(given, step);
    }

    /** Lets the callback of a background read continue the current action, without another question. */
    public <T> Consumer<T> carry(Consumer<T> step) {
        Executor consent = consent();
        return result -> consent.execute(() -> step.accept(result));
    }

    /** Starts a write if its action has consent, and otherwise asks. */
    void admit(Runnable write, Consumer<? super EtcdException> cancelled) {
        if (!asks(Impact.NO_KEY, confirmed)) {
            write.run();
            return;
        }
        Texts texts = production.get().orElseThrow().texts();
        question(Impact.NO_KEY, SAVE)
                .paragraph(texts.get("production.undeclared"))
                .ask(
                        () -> write,
                        answer -> answer.ifPresentOrElse(
                                Runnable::run,
                                () -> cancelled.accept(new ClientException(
                                        EtcdException.Reason.REJECTED, texts.get("production.cancelled")))));
    }

    boolean asks(Impact impact, Impact given) {
        return isProduction() && impact.compareTo(given) > 0;
    }

    Impact confirmed() {
        return confirmed;
    }

    void runConfirmed(Impact impact, Runnable step) {
        Impact outer = confirmed;
        confirmed = impact;
        try {
            step.run();
        } finally {
            confirmed = outer;
        }
    }
}
