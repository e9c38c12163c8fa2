package io.e3fx.node.config;

import org.jspecify.annotations.Nullable;

/**
 * The definition of a flag.
 *
 * @param name the name without leading dashes
 * @param defaultText the default value, which {@code type} must be able to parse
 * @param treatment whether the flag is used, ignored or rejected
 * @param <T> the value type
 */
record Flag<T>(String name, FlagType<T> type, String defaultText, Treatment treatment) {

    /** Compares only the names, which are unique. */
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Flag<?> flag && flag.name.equals(name);
    }

    @Override
    public int hashCode() {
        return name.hashCode();
    }

    /** How the node handles a flag. */
    sealed interface Treatment {
        /**
         * The flag is supported and listed in its help group. If its default depends on other flags, the help text says
         * so.
         */
        record Used(Group group, String help) implements Treatment {}

        /** The flag configures a feature that e3fx lacks, and is safe to ignore. Accepted with a warning. */
        record WithoutEffect(String reason) implements Treatment {}

        /**
         * The flag exists in some etcd releases, but not in 3.4. It is accepted with a warning, and omitted from the
         * help.
         */
        record OtherVersion() implements Treatment {}

        /**
         * The flag configures a feature that e3fx lacks, and is not safe to ignore. Rejected unless set to its default.
         */
        record Rejected(String reason) implements Treatment {}
    }

    /** The sections of the help, in order. */
    enum Group {
        MEMBER("Member"),
        CLUSTER("Clustering"),
        ACCESS("Access"),
        V3("v3 API"),
        SECURITY("Security"),
        PROCESS("Process");

        private final String title;

        Group(String title) {
            this.title = title;
        }

        String title() {
            return title;
        }
    }
}
