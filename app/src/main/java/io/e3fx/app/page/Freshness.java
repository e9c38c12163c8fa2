package io.e3fx.app.page;

/** Whether the loaded directories have been reloaded since the watch last missed events. */
public enum Freshness {
    CURRENT,
    RELOADING,
    /** A reload failed or was cancelled, so a directory may be out of date. */
    OUTDATED
}
