package io.e3fx.node.v2;

import static io.e3fx.node.v2.Expiry.NEVER;
import static io.e3fx.node.v2.V2StoreRun.NOW;
import static io.e3fx.node.v2.V2StoreRun.in;
import static io.e3fx.node.v2.V2StoreRun.key;
import static io.e3fx.node.v2.V2StoreRun.same;
import static io.e3fx.node.v2.V2StoreRun.value;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

/**
 * Checks that no operation recurses once per level of a key. That could overflow the stack, because a 4 KB request line
 * can hold a key 2,000 levels deep.
 */
class DeepKeyTest {
    private static final int DEPTH = 3000;
    private static final long SMALL_STACK_BYTES = 192 * 1024;

    private final KeyPath deep = key("/d".repeat(DEPTH));

    @Test
    void operationsOnVeryDeepKeyDoNotOverflowSmallStack() throws Exception {
        FutureTask<V2Store> work = new FutureTask<>(this::everyOperation);
        Thread thread = new Thread(null, work, "small stack", SMALL_STACK_BYTES);
        thread.start();

        V2Store last = work.get();

        assertThat(last.etcdIndex()).isEqualTo(8);
        assertThat(last.root().children()).isEmpty();
    }

    private V2Store everyOperation() {
        V2Condition hasValue = new V2Condition(Optional.of(Bytes.of("2")), 0);
        V2Store store = V2Store.EMPTY;
        store = next(store.set(deep, value("1"), in(5), NOW));
        store = next(store.set(deep, value("2"), in(6), NOW));
        store = next(store.compareAndSwap(deep, hasValue, same(), in(7), NOW));
        store = next(store.update(KeyPaths.parent(deep), value(""), in(20), NOW));
        store = next(store.createInOrder(KeyPaths.parent(deep), value("3"), NEVER, NOW));
        store = V2Store.restored(store.root(), store.history());
        store = store.expire(NOW.plusSeconds(7)).next();
        store = next(store.create(deep, value("4"), in(30), NOW));
        KeyChange.Done removal = (KeyChange.Done) store.delete(key("/d"), Deletion.RECURSIVE, NOW);
        assertThat(removal.applied().removedDescendant(deep)).isTrue();
        assertThat(removal.next().expiringKeys()).isEmpty();
        return removal.next();
    }

    private static V2Store next(KeyChange change) {
        assertThat(change instanceof KeyChange.Done).isTrue();
        return ((KeyChange.Done) change).next();
    }
}
