package io.e3fx.launcher.cli.cluster;

import io.e3fx.client.admin.SpaceQuota;
import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cli.terminal.AnsiColours;
import io.e3fx.launcher.cluster.MachineFinding;
import io.e3fx.launcher.cluster.StorageStatus;
import io.e3fx.text.Sizes;
import java.util.ArrayList;
import java.util.List;

/** Formats quota usage, alarms and full-disk warnings for {@code up}, {@code status} and {@code ps}. */
final class StorageReport {

    private StorageReport() {}

    /** Returns a line for each problem, followed by a line with its remedy. */
    static List<String> problems(StorageStatus storage, AnsiColours colours) {
        List<String> lines = new ArrayList<>();
        for (MachineFinding problem : storage.problems()) {
            lines.add(colours.paint(AnsiColours.Tone.BAD, problem.message()));
            problem.remedy().ifPresent(remedy -> lines.add("  " + remedy));
        }
        return lines;
    }

    static String usage(SpaceQuota quota) {
        return Sizes.text(quota.usedBytes()) + " of " + Sizes.text(quota.quotaBytes()) + ", including history";
    }

    static JsonObject json(StorageStatus storage) {
        return JsonObject.EMPTY
                .with("alarms", storage.alarms().isEmpty() ? JsonObject.NULL : storage.alarms())
                .with("diskFull", storage.isDiskFull());
    }
}
