package io.e3fx.app.keys.editor;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.keys.editor.TtlViewModel.State;
import io.e3fx.app.ui.Background;
import io.e3fx.app.ui.FxMailbox;
import io.e3fx.app.v2.ConflictText;
import io.e3fx.client.ApiVersion;
import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.kv.WriteOutcome;
import io.e3fx.client.tree.KeyNode;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v2.DirectoryWrite;
import io.e3fx.keyspace.tree.TtlRun.Notice;
import io.e3fx.testkit.KitKeys;
import io.e3fx.testkit.TestKit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class TtlViewModelTest {

    @AutoClose
    private final TestKit kit = new TestKit();

    private final KitKeys keys = new KitKeys(kit, ApiVersion.V3);
    private final AtomicInteger reads = new AtomicInteger();
    private final List<Runnable> unconfirmed = new ArrayList<>();
    private final TtlViewModel model = new TtlViewModel(
            keys,
            new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run)),
            kit.clock(),
            reads::incrementAndGet,
            (node, _, change) -> {
                if (node.lease() == 0) {
                    change.run();
                } else {
                    unconfirmed.add(change);
                }
            });

    @ParameterizedTest
    @EnumSource
    void setsTtlWithCompareAndSwap(ApiVersion api) {
        keys.use(api);
        KeyNode node = show("/k", Ttl.NONE);
        model.set(Duration.ofSeconds(60), Notice.NOTIFY);
        assertThat(last())
                .isEqualTo(new Write.Put(
                        Key.of("/k"), Bytes.of("v"), new Ttl.Seconds(60), Guard.modRevision(node.modRevision())));
        assertThat(model.stateProperty().get()).isEqualTo(new State.Idle());
    }

    @Test
    void silentTtlRefreshDoesNotResendValue() {
        keys.use(ApiVersion.V2);
        KeyNode node = show("/k", new Ttl.Seconds(60));
        kit.clock().advance(Duration.ofSeconds(20));
        model.extend(Duration.ofSeconds(30), Notice.QUIET);
        assertThat(last())
                .isEqualTo(new Write.SetTtl(Key.of("/k"), new Ttl.Seconds(70), Guard.modRevision(node.modRevision())));
    }

    @ParameterizedTest
    @ValueSource(ints = {-300, 300})
    void extendsV2TtlIfTheClocksDiffer(int skewSeconds) {
        keys.use(ApiVersion.V2);
        TtlViewModel skewed = new TtlViewModel(
                keys,
                new Background(Runnable::run, new FxMailbox(kit.clock(), Runnable::run)),
                () -> kit.clock().instant().plusSeconds(skewSeconds),
                () -> {},
                (_, _, change) -> change.run());
        skewed.show(show("/k", new Ttl.Seconds(100)));
        kit.clock().advance(Duration.ofSeconds(40));

        skewed.extend(Duration.ofSeconds(10), Notice.QUIET);

        assertThat(last().ttl()).isEqualTo(new Ttl.Seconds(70));
    }

    @Test
    void doesNotExtendV2DirectoryThatHasBecomePermanent() {
        keys.use(ApiVersion.V2);
        keys.mkdir("/d");
        keys.write(new DirectoryWrite.Update(Key.of("/d"), new Ttl.Seconds(60)));
        model.show(keys.node("/d").orElseThrow());
        keys.write(new DirectoryWrite.Update(Key.of("/d"), Ttl.NONE));

        model.extend(Duration.ofSeconds(10), Notice.NOTIFY);

        assertThat(keys.node("/d").orElseThrow().expires()).isFalse();
        assertThat(reads).hasValue(1);
    }

    @Test
    void removesTtlWithCompareAndSwap() {
        keys.use(ApiVersion.V2);
        KeyNode node = show("/k", new Ttl.Seconds(60));
        model.remove();
        assertThat(last())
                .isEqualTo(new Write.Put(Key.of("/k"), Bytes.of("v"), Ttl.NONE, Guard.modRevision(node.modRevision())));
    }

    @Test
    void setsDirectoryTtlWithoutCompareAndSwap() {
        keys.use(ApiVersion.V2);
        keys.mkdir("/d");
        model.show(keys.node("/d").orElseThrow());
        model.set(Duration.ofSeconds(60), Notice.NOTIFY);
        assertThat(last()).isEqualTo(new DirectoryWrite.Update(Key.of("/d"), new Ttl.Seconds(60)));
        model.set(Duration.ofSeconds(5), Notice.QUIET);
        assertThat(last()).isEqualTo(new Write.SetTtl(Key.of("/d"), new Ttl.Seconds(5), Guard.NONE));
        model.remove();
        assertThat(last()).isEqualTo(new DirectoryWrite.Update(Key.of("/d"), Ttl.NONE));
    }

    @ParameterizedTest
    @EnumSource
    void reportsConflictAndReloads(ApiVersion api) {
        keys.use(api);
        show("/k", Ttl.NONE);
        keys.put("/k", "theirs");
        model.set(Duration.ofSeconds(60), Notice.NOTIFY);
        assertThat(model.stateProperty().get())
                .isInstanceOfSatisfying(
                        State.Failed.class,
                        failed -> assertThat(failed.result()).isInstanceOf(WriteOutcome.Conflict.class));
        assertThat(reads).hasValue(1);
        assertThat(keys.node("/k").flatMap(KeyNode::ttl)).isEmpty();
    }

    @Test
    void lateFailureIsShownWithItsOwnKey() {
        KeyNode leased = show("/k", new Ttl.Seconds(60));
        model.remove();
        keys.put("/k", "theirs");
        show("/other", Ttl.NONE);

        unconfirmed.getFirst().run();

        assertThat(model.stateProperty().get()).isEqualTo(new State.Idle());
        model.show(leased);
        assertThat(model.stateProperty().get()).isInstanceOf(State.Failed.class);
    }

    @ParameterizedTest
    @EnumSource
    void missingKeyIsConflictAndOnlyV2AddsNotFoundMessage(ApiVersion api) {
        keys.use(api);
        show("/k", Ttl.NONE);
        keys.delete("/k");
        model.set(Duration.ofSeconds(60), Notice.NOTIFY);
        assertThat(model.stateProperty().get())
                .isEqualTo(new State.Failed(
                        new WriteOutcome.Conflict(Key.of("/k"), Optional.empty()),
                        Optional.of(new ConflictText("problem.notFound", TreePath.of("/k")))
                                .filter(_ -> api == ApiVersion.V2)));
    }

    @Test
    void doesNotResendV2ValueThatContainsReplacementCharacter() {
        keys.use(ApiVersion.V2);
        keys.put("/k", "\uFFFD");
        model.show(keys.node("/k").orElseThrow());
        model.set(Duration.ofSeconds(60), Notice.NOTIFY);
        assertThat(model.stateProperty().get()).isEqualTo(new State.LostBytes());
        model.remove();
        assertThat(keys.takeWrites()).isEmpty();
        model.set(Duration.ofSeconds(60), Notice.QUIET);
        assertThat(last()).isInstanceOf(Write.SetTtl.class);
    }

    @Test
    void doesNotExtendPermanentKey() {
        show("/k", Ttl.NONE);
        keys.takeWrites();
        model.extend(Duration.ofMinutes(1), Notice.QUIET);
        assertThat(keys.takeWrites()).isEmpty();
    }

    @Test
    void changingLeasedKeyNeedsConfirmationAndExtendingAddsToRemainingTtl() {
        show("/k", new Ttl.Seconds(60));
        keys.takeWrites();
        model.renewed(kit.clock().instant().plusSeconds(120));
        kit.clock().advance(Duration.ofSeconds(20));
        model.extend(Duration.ofSeconds(60), Notice.QUIET);
        model.set(Duration.ofSeconds(60), Notice.QUIET);
        model.attachTo(8);
        model.remove();
        assertThat(keys.takeWrites()).isEmpty();
        assertThat(unconfirmed).hasSize(4);
        unconfirmed.getFirst().run();
        assertThat(((Write.SetTtl) last()).ttl()).isEqualTo(new Ttl.Seconds(160));
    }

    private KeyNode show(String key, Ttl ttl) {
        keys.write(Write.create(TreePath.of(key).key(), Bytes.of("v"), ttl));
        KeyNode node = keys.node(key).orElseThrow();
        model.show(node);
        return node;
    }

    private Write last() {
        return keys.takeWrites().getLast();
    }
}
