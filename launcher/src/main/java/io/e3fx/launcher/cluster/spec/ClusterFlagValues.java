package io.e3fx.launcher.cluster.spec;

import io.e3fx.json.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The values of some {@link ClusterFlag}s. Immutable. */
public final class ClusterFlagValues {

    public static final ClusterFlagValues NONE = new ClusterFlagValues(Map.of());

    private final Map<ClusterFlag<?>, Object> values;

    private ClusterFlagValues(Map<ClusterFlag<?>, Object> values) {
        this.values = Map.copyOf(values);
    }

    @SuppressWarnings("unchecked") // Only 'with' adds a value.
    public <T> Optional<T> get(ClusterFlag<T> flag) {
        return Optional.ofNullable((T) values.get(flag));
    }

    /** Returns a copy in which the flag has this value, or none. */
    public <T> ClusterFlagValues with(ClusterFlag<T> flag, Optional<T> value) {
        Map<ClusterFlag<?>, Object> next = new HashMap<>(values);
        next.remove(flag);
        value.ifPresent(present -> next.put(flag, present));
        return new ClusterFlagValues(next);
    }

    /** Returns a copy with the requested values applied. */
    ClusterFlagValues changedBy(ClusterFlagValues requested) {
        ClusterFlagValues next = this;
        for (ClusterFlag<?> flag : ClusterFlag.ALL) {
            next = next.changedBy(flag, requested);
        }
        return next;
    }

    private <T> ClusterFlagValues changedBy(ClusterFlag<T> flag, ClusterFlagValues requested) {
        Optional<T> wanted = requested.get(flag);
        if (wanted.isEmpty()) {
            return this;
        }
        return with(
                flag, get(flag).map(stored -> flag.change(stored, wanted.get())).or(() -> wanted));
    }

    /** Returns a copy without the values that select a default. */
    ClusterFlagValues withoutDefaults() {
        ClusterFlagValues next = this;
        for (ClusterFlag<?> flag : ClusterFlag.ALL) {
            next = next.withoutDefault(flag);
        }
        return next;
    }

    private <T> ClusterFlagValues withoutDefault(ClusterFlag<T> flag) {
        return with(flag, get(flag).filter(value -> !flag.isDefault(value)));
    }

    /**
     * Reads the flags' fields of {@code cluster.json}.
     *
     * @throws IllegalArgumentException if one is malformed
     */
    public static ClusterFlagValues fromJson(JsonObject json) {
        ClusterFlagValues read = NONE;
        for (ClusterFlag<?> flag : ClusterFlag.ALL) {
            read = read.withStored(flag, json);
        }
        return read;
    }

    private <T> ClusterFlagValues withStored(ClusterFlag<T> flag, JsonObject json) {
        return with(flag, flag.read(json));
    }

    /** Returns the flags' fields of {@code cluster.json}. */
    public JsonObject toJson() {
        JsonObject json = JsonObject.EMPTY;
        for (ClusterFlag<?> flag : ClusterFlag.ALL) {
            json = json.withAll(fields(flag));
        }
        return json;
    }

    private <T> JsonObject fields(ClusterFlag<T> flag) {
        return get(flag).map(flag::write).orElse(JsonObject.EMPTY);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ClusterFlagValues that && values.equals(that.values);
    }

    @Override
    public int hashCode() {
        return values.hashCode();
    }

    @Override
    public String toString() {
        return values.toString();
    }
}
