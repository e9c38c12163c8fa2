package io.e3fx.app.members;

import io.e3fx.app.fx.Texts;

/** Formats the size of a database. */
public final class ByteSizes {

    private static final int MEGABYTE = 1_000_000;

    private ByteSizes() {}

    /** In kB or MB, whichever fits. */
    public static String text(long bytes, Texts texts) {
        return bytes < MEGABYTE
                ? texts.get("maintenance.kilobytes", bytes / 1000.0)
                : texts.get("maintenance.megabytes", (double) bytes / MEGABYTE);
    }
}
