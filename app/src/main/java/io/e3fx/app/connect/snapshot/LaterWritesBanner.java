package io.e3fx.app.connect.snapshot;

import io.e3fx.app.ui.Banner;
import io.e3fx.app.ui.Texts;
import io.e3fx.snapshot.LaterWrites;

/** Warns that a member's WAL has, or may have, writes that are missing from its database. */
public final class LaterWritesBanner {

    private LaterWritesBanner() {}

    /** Shows the warning in {@code banner}, or hides the banner if no warning applies. */
    public static void show(Banner banner, LaterWrites writes, Texts texts) {
        switch (writes) {
            case LaterWrites.None _ -> banner.hide();
            case LaterWrites.InWal(long count) -> warn(banner, texts.get("snapshot.wal.later", count), texts);
            case LaterWrites.Unknown _ -> warn(banner, texts.get("snapshot.wal.unknown"), texts);
        }
    }

    private static void warn(Banner banner, String title, Texts texts) {
        banner.display(Banner.Tone.WARNING, title, texts.get("snapshot.wal.sentence"));
    }
}
