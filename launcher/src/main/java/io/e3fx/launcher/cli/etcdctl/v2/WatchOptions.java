package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.tree.TreePath;
import io.e3fx.client.tree.Watch;
import io.e3fx.launcher.cli.etcdctl.GoTypes;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlException;
import picocli.CommandLine.Option;

/** The options shared by {@code watch} and {@code exec-watch}. */
final class WatchOptions {

    @Option(
            names = "--after-index",
            paramLabel = "INDEX",
            converter = GoTypes.Int.class,
            description = "Start with the events after this index, including past ones (default: from now on).")
    private long afterIndex;

    @Option(
            names = {"-r", "--recursive"},
            description = "Also watch all keys under the directory.")
    private boolean recursive;

    boolean isRecursive() {
        return recursive;
    }

    Watch watch(String key) throws CtlException {
        if (afterIndex < 0) {
            throw CtlException.badArguments("the index must not be negative: " + afterIndex);
        }
        Watch watch = recursive ? Watch.subtree(TreePath.of(key)) : Watch.key(TreePath.of(key));
        return afterIndex == 0 ? watch : watch.from(afterIndex + 1);
    }
}
