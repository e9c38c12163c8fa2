package io.e3fx.app.keys.operations;

import io.e3fx.app.ui.TtlText;
import io.e3fx.app.v2.V2Writes;
import io.e3fx.client.Bytes;
import io.e3fx.client.kv.Guard;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;
import io.e3fx.client.tree.CreateInOrder;
import io.e3fx.client.tree.TreePath;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/**
 * The v2 parameters of a write, as the user typed them. Immutable.
 *
 * @param value ignored for a refresh, a directory or a delete
 * @param ttl a duration in {@link TtlText} syntax, or blank
 * @param prevIndex the expected modifiedIndex, or blank
 * @param prevValue the expected value, or empty
 */
public record WriteForm(
        Method method,
        TreePath key,
        Bytes value,
        String ttl,
        String prevIndex,
        String prevValue,
        PrevExist prevExist,
        Set<Flag> flags) {

    public enum Method {
        PUT,
        POST,
        DELETE
    }

    /** Whether the key must already exist. */
    public enum PrevExist {
        ANY,
        TRUE,
        FALSE
    }

    public enum Flag {
        DIR,
        REFRESH,
        RECURSIVE
    }

    /** The reason why the form is invalid. */
    public enum Fault {
        ROOT,
        TTL,
        PREV_INDEX,
        REFRESH_WITHOUT_TTL,
        /** v2 ignores other conditions when {@code prevExist=false}, so combining them is a mistake. */
        CONDITIONS_IGNORED,
        /** v2 does not support conditions on directories. */
        DIRECTORY_COMPARED
    }

    public sealed interface Parsed {
        record Ready(Write write) implements Parsed {}

        record Invalid(Fault fault) implements Parsed {}
    }

    public WriteForm {
        flags = Set.copyOf(flags);
    }

    /** Validates the form and converts it to a write. */
    public Parsed read() {
        if (key.isRoot() && method != Method.POST) {
            return new Parsed.Invalid(Fault.ROOT);
        }
        Optional<Ttl> parsedTtl = parseTtl();
        if (parsedTtl.isEmpty() && method != Method.DELETE) {
            return new Parsed.Invalid(Fault.TTL);
        }
        if (!prevIndex.isBlank() && !prevIndex.strip().matches("[1-9]\\d{0,17}")) {
            return new Parsed.Invalid(Fault.PREV_INDEX);
        }
        return switch (method) {
            case PUT -> put(parsedTtl.orElse(Ttl.NONE));
            case POST -> new Parsed.Ready(new CreateInOrder(key.key(), value, parsedTtl.orElse(Ttl.NONE)));
            case DELETE -> new Parsed.Ready(delete());
        };
    }

    private Parsed put(Ttl parsedTtl) {
        Optional<Guard> condition = condition();
        boolean isDirectory = flags.contains(Flag.DIR);
        if (condition.isPresent() && prevExist == PrevExist.FALSE) {
            return new Parsed.Invalid(Fault.CONDITIONS_IGNORED);
        }
        if (condition.isPresent() && isDirectory) {
            return new Parsed.Invalid(Fault.DIRECTORY_COMPARED);
        }
        if (flags.contains(Flag.REFRESH)) {
            return parsedTtl instanceof Ttl.Seconds seconds
                    ? new Parsed.Ready(new Write.SetTtl(key.key(), seconds, condition.orElse(Guard.PRESENT)))
                    : new Parsed.Invalid(Fault.REFRESH_WITHOUT_TTL);
        }
        Guard.Existence existence = switch (prevExist) {
            case FALSE -> Guard.Existence.MUST_NOT_EXIST;
            case TRUE -> Guard.Existence.MUST_EXIST;
            case ANY -> Guard.Existence.ANY;
        };
        return new Parsed.Ready(
                isDirectory
                        ? V2Writes.putDirectory(key, parsedTtl, existence)
                        : new Write.Put(key.key(), value, parsedTtl, condition.orElse(existence)));
    }

    private Write delete() {
        Optional<Guard> condition = condition();
        if (condition.isPresent()) {
            return new Write.Delete(key.key(), condition.get());
        }
        if (flags.contains(Flag.RECURSIVE)) {
            return key.deleteAll();
        }
        return flags.contains(Flag.DIR) ? V2Writes.deleteDirectory(key) : Write.delete(key.key());
    }

    private Optional<Guard> condition() {
        boolean hasIndex = !prevIndex.isBlank();
        if (!hasIndex && prevValue.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(new Guard.Matches(
                hasIndex ? OptionalLong.of(Long.parseLong(prevIndex.strip())) : OptionalLong.empty(),
                prevValue.isEmpty() ? Optional.empty() : Optional.of(Bytes.of(prevValue))));
    }

    private Optional<Ttl> parseTtl() {
        return ttl.isBlank() ? Optional.of(Ttl.NONE) : TtlText.parse(ttl).map(Ttl::of);
    }
}
