package io.e3fx.client.v2;

import io.e3fx.client.kv.EventType;
import java.util.Arrays;
import java.util.Optional;

/** An operation on a key, as the v2 API names it. */
public enum Action {
    GET("get"),
    SET("set"),
    CREATE("create"),
    UPDATE("update"),
    COMPARE_AND_SWAP("compareAndSwap"),
    DELETE("delete"),
    COMPARE_AND_DELETE("compareAndDelete"),
    EXPIRE("expire");

    private final String wireName;

    Action(String wireName) {
        this.wireName = wireName;
    }

    /** Returns the name used in responses, such as {@code compareAndSwap}. */
    public String wireName() {
        return wireName;
    }

    EventType type() {
        return switch (this) {
            case DELETE, COMPARE_AND_DELETE, EXPIRE -> EventType.DELETE;
            case GET, SET, CREATE, UPDATE, COMPARE_AND_SWAP -> EventType.PUT;
        };
    }

    /** The action with this name in the v2 API; absent for an unknown name. */
    static Optional<Action> ofWireName(String name) {
        return Arrays.stream(values())
                .filter(action -> action.wireName.equals(name))
                .findFirst();
    }
}
