package io.e3fx.app.shell;

import io.e3fx.app.shell.workspace.Workspace;

/** Shows the clusters' state in the selected page, the status bar and the tabs. Confined to the FX thread. */
record WindowStatus(ClusterTabs tabs, StatusLine line) {

    void show() {
        tabs.workspace().ifPresent(Workspace::tick);
        line.show(
                tabs.workspace().filter(page -> !page.isCovered()),
                tabs.localProperty().getValue());
        tabs.showProblems();
    }
}
