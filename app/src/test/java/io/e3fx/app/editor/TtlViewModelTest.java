package io.e3fx.app.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.editor.TtlViewModel.Notice;
import io.e3fx.app.editor.TtlViewModel.Outcome;
import io.e3fx.app.fx.Background;
import io.e3fx.app.fx.FxMailbox;
import io.e3fx.app.session.FakeKeys;
import io.e3fx.app.session.WriteResult;
import io.e3fx.launcher.client.Bytes;
import io.e3fx.launcher.client.Condition;
import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.Scheduler;
import io.e3fx.launcher.client.Ttl;
import io.e3fx.launcher.client.Write;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class TtlViewModelTest {

    private final FakeKeys keys = new FakeKeys();
    private final AtomicInteger reads = new AtomicInteger();
    private final List<Runnable> unconfirmed = new ArrayList<>();
    private final TtlViewModel model = new TtlViewModel(
            keys,
            new Background(Runnable::run, new FxMailbox(Scheduler.SYSTEM, Runnable::run)),
            () -> Instant.EPOCH.plusSeconds(20),
            reads::incrementAndGet,
            (_, change) -> unconfirmed.add(change));

    @Test
    void aTimeIsSetByComparingAndWithTheValue() {
        KeyNode node = show("/k", Ttl.NONE);
        model.set(Duration.ofSeconds(60), Notice.TELL);
        assertThat(last())
                .isEqualTo(new Write.Swap(
                        Key.of("/k"), Bytes.of("v"), new Ttl.Seconds(60), Condition.prevIndex(node.modRevision())));
        assertThat(model.outcomeProperty().get()).isEqualTo(new Outcome.Fine());
    }

    @Test
    void aQuietChangeSendsNoValue() {
        KeyNode node = show("/k", new Ttl.Seconds(60));
        model.extend(Duration.ofSeconds(30), Notice.QUIET);
        assertThat(last())
                .isEqualTo(new Write.Refresh(
                        Key.of("/k"), new Ttl.Seconds(70), Optional.of(Condition.prevIndex(node.modRevision()))));
    }

    @Test
    void theTimeIsTakenAwayByComparing() {
        KeyNode node = show("/k", new Ttl.Seconds(60));
        model.remove();
        assertThat(last())
                .isEqualTo(
                        new Write.Swap(Key.of("/k"), Bytes.of("v"), Ttl.NONE, Condition.prevIndex(node.modRevision())));
    }

    @Test
    void ofADirectoryNothingIsCompared() {
        keys.mkdir("/d");
        model.show(keys.node("/d").orElseThrow());
        model.set(Duration.ofSeconds(60), Notice.TELL);
        assertThat(last()).isEqualTo(new Write.UpdateDirectory(Key.of("/d"), new Ttl.Seconds(60)));
        model.set(Duration.ofSeconds(5), Notice.QUIET);
        assertThat(last()).isEqualTo(new Write.Refresh(Key.of("/d"), new Ttl.Seconds(5), Optional.empty()));
        model.remove();
        assertThat(last()).isEqualTo(new Write.UpdateDirectory(Key.of("/d"), Ttl.NONE));
    }

    @Test
    void aChangeMeanwhileIsToldAndReadAgain() {
        show("/k", Ttl.NONE);
        keys.put("/k", "theirs");
        model.set(Duration.ofSeconds(60), Notice.TELL);
        assertThat(model.outcomeProperty().get())
                .isInstanceOfSatisfying(
                        Outcome.Wrong.class,
                        wrong -> assertThat(wrong.result()).isInstanceOf(WriteResult.Conflict.class));
        assertThat(reads).hasValue(1);
        assertThat(keys.node("/k").flatMap(KeyNode::ttl)).isEmpty();
    }

    @Test
    void aValueWithLostBytesIsNotSentAgain() {
        keys.put("/k", "\uFFFD");
        model.show(keys.node("/k").orElseThrow());
        model.set(Duration.ofSeconds(60), Notice.TELL);
        assertThat(model.outcomeProperty().get()).isEqualTo(new Outcome.LostBytes());
        model.remove();
        assertThat(keys.takeWrites()).isEmpty();
        model.set(Duration.ofSeconds(60), Notice.QUIET);
        assertThat(last()).isInstanceOf(Write.Refresh.class);
    }

    @Test
    void aPermanentKeyIsNotExtended() {
        show("/k", Ttl.NONE);
        keys.takeWrites();
        model.extend(Duration.ofMinutes(1), Notice.QUIET);
        assertThat(keys.takeWrites()).isEmpty();
    }

    @Test
    void aLeasedKeyIsExtendedFromItsLastRenewalAfterAConfirmation() {
        model.show(new KeyNode(
                Key.of("/k"),
                Optional.of(Bytes.of("v")),
                false,
                Optional.of(Instant.EPOCH),
                Optional.empty(),
                List.of(),
                1,
                1,
                7,
                1));
        model.renewed(Instant.EPOCH.plusSeconds(120));
        model.extend(Duration.ofSeconds(60), Notice.QUIET);
        model.set(Duration.ofSeconds(60), Notice.QUIET);
        model.putOn(8);
        model.remove();
        assertThat(keys.takeWrites()).isEmpty();
        assertThat(unconfirmed).hasSize(4);
        unconfirmed.getFirst().run();
        assertThat(((Write.Refresh) last()).ttl()).isEqualTo(new Ttl.Seconds(160));
    }

    private KeyNode show(String key, Ttl ttl) {
        keys.write(new Write.Create(Key.of(key), Bytes.of("v"), ttl));
        KeyNode node = keys.node(key).orElseThrow();
        model.show(node);
        return node;
    }

    private Write last() {
        return keys.takeWrites().getLast();
    }
}
