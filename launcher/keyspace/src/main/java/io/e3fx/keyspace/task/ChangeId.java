package io.e3fx.keyspace.task;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Retries;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/** Identifies one change of the user in its task, its journal entry and its record in the log. Immutable. */
public record ChangeId(UUID value) {

    private static final ScopedValue<ChangeId> CURRENT = ScopedValue.newInstance();

    public static ChangeId random() {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        return new ChangeId(new UUID(random.nextLong(), random.nextLong()));
    }

    /** Returns the same ID each time for a change that an earlier release has stored without one. */
    public static ChangeId derivedFrom(String stored) {
        return new ChangeId(UUID.nameUUIDFromBytes(stored.getBytes(StandardCharsets.UTF_8)));
    }

    /** Reads what {@link #toString} returns, or throws {@link IllegalArgumentException}. */
    public static ChangeId parse(String text) {
        return new ChangeId(UUID.fromString(text));
    }

    /** Returns the change whose work this thread is {@linkplain #call running}. */
    public static Optional<ChangeId> current() {
        return CURRENT.isBound() ? Optional.of(CURRENT.get()) : Optional.empty();
    }

    /** Runs the work of this change, so that the journal gives this ID to what it writes, through whichever feature. */
    public <T> T call(Retries.Call<T> work) throws EtcdException, InterruptedException {
        try {
            return ScopedValue.where(CURRENT, this).<T, Exception>call(work::call);
        } catch (EtcdException | InterruptedException | RuntimeException thrown) {
            throw thrown;
        } catch (Exception undeclared) {
            throw new IllegalStateException(undeclared);
        }
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
