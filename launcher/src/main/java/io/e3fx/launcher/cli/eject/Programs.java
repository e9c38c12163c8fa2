package io.e3fx.launcher.cli.eject;

import io.e3fx.os.OperatingSystem;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Names the programs in a command that the user pastes into a shell on this computer.
 *
 * @param script how a shell calls this installation; empty if it has no start script, as in an IDE
 */
public record Programs(Optional<String> script) {
    /** For a computer about which nothing is known. */
    public static final Programs UNKNOWN = new Programs(Optional.empty());

    /** Returns the programs of this installation. Reads no files. */
    public static Programs current() {
        return new Programs(Optional.ofNullable(System.getProperty("e3fx.command"))
                .or(() -> Optional.ofNullable(System.getProperty("jpackage.app-path"))
                        .map(Programs::scriptBeside)));
    }

    /** An installed app that is started from the desktop does not pass through its script. */
    private static String scriptBeside(String launcher) {
        OperatingSystem os = OperatingSystem.current();
        if (os == OperatingSystem.LINUX) {
            return "e3fx";
        }
        return Path.of(launcher)
                .resolveSibling(os.isWindows() ? "bin/e3fx.cmd" : "../bin/e3fx")
                .normalize()
                .toString();
    }

    public List<String> e3fx(String... arguments) {
        return Stream.concat(Stream.of(script.orElse("e3fx")), Stream.of(arguments))
                .toList();
    }

    /** Prefers {@code e3fx etcdctl}: etcd's own may not be installed, and rejects a flag whose variable is set. */
    public List<String> etcdctl() {
        return script.isPresent() ? e3fx("etcdctl") : List.of("etcdctl");
    }
}
