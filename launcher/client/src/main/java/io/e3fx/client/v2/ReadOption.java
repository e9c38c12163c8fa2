package io.e3fx.client.v2;

/** Options for {@link V2Client#get}. */
public enum ReadOption {
    /** The whole subtree instead of one level. */
    RECURSIVE("recursive"),
    /** Sorts the children by the bytes of their keys. Without this option, their order is unspecified. */
    SORTED("sorted"),
    /** A linearizable read, which sees all completed writes but requires a leader. */
    QUORUM("quorum");

    private final String parameter;

    ReadOption(String parameter) {
        this.parameter = parameter;
    }

    String parameter() {
        return parameter;
    }
}
