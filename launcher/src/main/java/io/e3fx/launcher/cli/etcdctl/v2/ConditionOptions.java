package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Guard;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlException;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The conditions of {@code set} and {@code rm}. */
final class ConditionOptions {

    private ConditionOptions() {}

    /** Returns the condition, if any. As in etcdctl, an empty value and index 0 are treated as not set. */
    static Optional<Guard.Matches> condition(@Nullable String prevValue, long prevIndex) throws CtlException {
        if (prevIndex < 0) {
            throw CtlException.badArguments("the index must not be negative: " + prevIndex);
        }
        Optional<String> value = Optional.ofNullable(prevValue).filter(text -> !text.isEmpty());
        OptionalLong index = prevIndex > 0 ? OptionalLong.of(prevIndex) : OptionalLong.empty();
        return value.isEmpty() && index.isEmpty()
                ? Optional.empty()
                : Optional.of(new Guard.Matches(index, value.map(Bytes::of)));
    }
}
