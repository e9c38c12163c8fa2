package io.e3fx.node.config;

import io.e3fx.node.config.Flag.Group;
import io.e3fx.node.config.Flag.Treatment.Used;
import java.util.ArrayList;
import java.util.List;

/** Collects the supported flags that one class defines while it is initialized. */
final class FlagTable {

    private final List<Flag<?>> flags = new ArrayList<>();

    <T> Flag<T> define(String name, FlagType<T> type, String defaultText, Group group, String help) {
        Flag<T> flag = new Flag<>(name, type, defaultText, new Used(group, help));
        flags.add(flag);
        return flag;
    }

    /** Returns the flags in the order of their definitions, which is their order in the help. */
    List<Flag<?>> flags() {
        return List.copyOf(flags);
    }
}
