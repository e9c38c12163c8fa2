package io.e3fx.launcher.cli.etcdctl.v3;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a command line has that only v2 knows, up to the command's name. It is read without v2's parser, because building
 * that would slow down every v3 command.
 *
 * @param hasPeersFlag whether it has {@code -C} or {@code --peers}. v2's other flags are easily typed for those of v3, as
 *     {@code -u} is for {@code --user}, so they must not select another keyspace.
 * @param command the command, if only v2 has it
 * @param hasHelpFlag whether it asks for help, before or after the command
 */
public record V2Words(boolean hasPeersFlag, Optional<String> command, boolean hasHelpFlag) {

    static final Set<String> COMMANDS = Set.of(
            "backup",
            "cluster-health",
            "exec-watch",
            "ls",
            "mk",
            "mkdir",
            "rm",
            "rmdir",
            "set",
            "setdir",
            "update",
            "updatedir");

    static final Set<String> OPTIONS = Set.of(
            "-C",
            "--endpoint",
            "--peers",
            "--no-sync",
            "-u",
            "--username",
            "--ca-file",
            "--cert-file",
            "--key-file",
            "-o",
            "--output",
            "--timeout",
            "--total-timeout");

    private static final Set<String> PEERS_FLAGS = Set.of("C", "peers");

    private static final Set<String> SWITCHES =
            Set.of("no-sync", "debug", "insecure-discovery", "h", "help", "v", "version");

    /** Reads the arguments after the program's name. */
    public static V2Words in(List<String> arguments) {
        boolean hasPeersFlag = false;
        int next = 0;
        while (next < arguments.size() && arguments.get(next).startsWith("-")) {
            String[] nameAndValue = arguments.get(next).replaceFirst("^--?", "").split("=", 2);
            hasPeersFlag |= PEERS_FLAGS.contains(nameAndValue[0]);
            boolean isValueNext = nameAndValue.length == 1 && takesValue(nameAndValue[0]);
            next += isValueNext ? 2 : 1;
        }
        boolean hasHelpFlag =
                arguments.stream().takeWhile(word -> !word.equals("--")).anyMatch(word -> word.matches("--?h(elp)?"));
        return new V2Words(
                hasPeersFlag, arguments.stream().skip(next).findFirst().filter(COMMANDS::contains), hasHelpFlag);
    }

    /** Says how to run a command that only v2 has, while v3 is selected. */
    public static String advice(String command) {
        return command + " is a v2 command; to select v2, set ETCDCTL_API=2, or use 'e3fx env --api 2'";
    }

    private static boolean takesValue(String name) {
        for (V3Flag flag : V3Flag.values()) {
            if (flag.option().equals("--" + name)) {
                return !flag.isSwitch();
            }
        }
        boolean isAttachedFormat = name.length() > 1 && name.startsWith("w");
        return !isAttachedFormat && !SWITCHES.contains(name);
    }
}
