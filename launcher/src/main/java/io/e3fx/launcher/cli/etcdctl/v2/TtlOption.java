package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.kv.Ttl;
import io.e3fx.launcher.cli.etcdctl.GoTypes;
import picocli.CommandLine.Option;

/** The {@code --ttl} option of the write commands. As in etcdctl, zero or less means no expiry. */
final class TtlOption {

    @Option(
            names = "--ttl",
            paramLabel = "SECONDS",
            converter = GoTypes.Int.class,
            description = "TTL in seconds (default: no expiry).")
    private long seconds;

    Ttl ttl() {
        return seconds > 0 ? new Ttl.Seconds(seconds) : Ttl.NONE;
    }
}
