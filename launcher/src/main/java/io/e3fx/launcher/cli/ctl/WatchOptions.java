package io.e3fx.launcher.cli.ctl;

import io.e3fx.launcher.client.Key;
import io.e3fx.launcher.client.Watch;
import picocli.CommandLine.Option;

/** The options of both commands that watch. */
final class WatchOptions {

    @Option(
            names = "--after-index",
            paramLabel = "INDEX",
            converter = GoTypes.Int.class,
            description = "Begin with what came after this index, also in the past (default: from now on).")
    private long afterIndex;

    @Option(
            names = {"-r", "--recursive"},
            description = "Also all keys below it.")
    private boolean recursive;

    boolean isRecursive() {
        return recursive;
    }

    Watch watch(String key) throws CtlException {
        if (afterIndex < 0) {
            throw CtlException.arguments("an index is not negative: " + afterIndex);
        }
        Watch watch = recursive ? Watch.subtree(Key.of(key)) : Watch.key(Key.of(key));
        return afterIndex == 0 ? watch : watch.from(afterIndex + 1);
    }
}
