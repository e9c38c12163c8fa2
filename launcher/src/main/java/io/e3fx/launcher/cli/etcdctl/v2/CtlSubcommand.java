package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import java.util.concurrent.Callable;

/** A command of {@code e3fx ctl}, which connects and prints as the global options of {@link CtlCommand} specify. */
abstract class CtlSubcommand implements Callable<Integer> {

    final CtlCommand ctl;

    CtlSubcommand(CtlCommand ctl) {
        this.ctl = ctl;
    }
}
