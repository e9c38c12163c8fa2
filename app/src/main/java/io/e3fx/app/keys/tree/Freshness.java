package io.e3fx.app.keys.tree;

/** Whether the loaded directories have been reloaded since the last gap in the watch. */
public enum Freshness {
    CURRENT,
    RELOADING,
    /** A reload failed or was cancelled, so a directory may lack changes. */
    OUTDATED
}
