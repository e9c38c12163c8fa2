package io.e3fx.app.cluster.members;

import io.e3fx.app.ui.Banner;
import io.e3fx.icons.Icon;

/** Why no member of a local cluster is running. */
public enum Downtime {
    STOPPED("badge.stopped"),
    CRASHED("badge.crashed"),
    DELETED("badge.deleted");

    private final String labelKey;

    Downtime(String labelKey) {
        this.labelKey = labelKey;
    }

    public String labelKey() {
        return labelKey;
    }

    public Icon icon() {
        return this == CRASHED ? Icon.ERROR : Icon.STOP;
    }

    public Banner.Tone tone() {
        return this == CRASHED ? Banner.Tone.DANGER : Banner.Tone.INFO;
    }
}
