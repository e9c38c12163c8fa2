package io.e3fx.app.cluster.timeline;

/** A chart colour, defined by the fill of the style class {@code ink-NAME}. */
enum Ink {
    TEXT,
    MUTED,
    GRID,
    SURFACE,
    LEADER,
    ON_LEADER,
    FOLLOWER,
    WARNING,
    WARNING_FILL,
    DANGER,
    DANGER_FILL,
    WRITES,
    LINE,
    AREA,
    SECOND_LINE
}
