package io.e3fx.launcher.cli.diagnostics;

import io.e3fx.client.members.ObservedMember;
import io.e3fx.launcher.cli.eject.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Formats etcdctl commands for the shell that has this environment.
 *
 * @param options the connection options of every command, without {@code --endpoints}
 */
record EtcdctlLines(Map<String, String> environment, List<String> options) {

    /** Uses {@code e3fx etcdctl}, because etcd's own may not be installed, and rejects a flag whose variable is set. */
    String of(List<ObservedMember> members, String... arguments) {
        return line(List.of("e3fx", "etcdctl"), members, arguments);
    }

    /** Uses etcd's own program, for a command that e3fx lacks. Empty if the connection needs a TLS server name, which that program lacks. */
    Optional<String> ofOriginal(List<ObservedMember> members, String... arguments) {
        if (options.stream().anyMatch(option -> option.startsWith("--tls-server-name="))) {
            return Optional.empty();
        }
        return Optional.of(line(List.of("etcdctl"), members, arguments));
    }

    private String line(List<String> program, List<ObservedMember> members, String... arguments) {
        List<String> words = new ArrayList<>(program);
        words.addAll(List.of(arguments));
        words.add(members.stream()
                .map(member -> member.clientUrl().orElseThrow().toString())
                .distinct()
                .collect(Collectors.joining(",", "--endpoints=", "")));
        words.addAll(options);
        Shell shell = Shell.detect(environment);
        String line = shell.line(words);
        return "2".equals(environment.get("ETCDCTL_API")) ? shell.withVariable("ETCDCTL_API", "3", line) : line;
    }
}
