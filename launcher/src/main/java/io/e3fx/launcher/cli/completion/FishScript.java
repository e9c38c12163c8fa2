package io.e3fx.launcher.cli.completion;

import io.e3fx.launcher.cli.completion.Completion.CommandNode;
import io.e3fx.launcher.cli.completion.Completion.CommandOption;
import io.e3fx.launcher.cli.completion.Completion.Value;
import io.e3fx.launcher.cli.eject.Quoting;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The completion script for fish. */
record FishScript(Completion completion) {

    List<String> lines() {
        String program = completion.program();
        List<String> lines = new ArrayList<>();
        lines.add("# fish completion for " + program + "; try: " + program + " completion fish | source");
        lines.addAll(completion.names().fish(program));
        lines.addAll(path(program));
        lines.addAll(cluster(program));
        lines.add("complete -c " + program + " -f");
        for (CommandNode node : completion.nodes()) {
            node.commands()
                    .forEach((word, description) -> lines.add(
                            completePrefix(node) + " -a " + Quoting.fish(word) + descriptionFlag(description)));
            String operand = candidatesFlag(node.operand());
            if (!operand.isEmpty()) {
                lines.add(completePrefix(node) + operand);
            }
            for (CommandOption option : node.options()) {
                lines.add(completePrefix(node) + names(option) + value(option) + descriptionFlag(option));
            }
        }
        return lines;
    }

    private List<String> path(String program) {
        return List.of(
                "function __" + program + "_path",
                "    set -l path",
                "    for word in (commandline -opc)[2..-1]",
                "        switch \"$path $word\"",
                "            case "
                        + completion.paths().stream()
                                .map(path -> Quoting.fish(" " + path))
                                .collect(Collectors.joining(" ")),
                "                set path \"$path $word\"",
                "        end",
                "    end",
                "    test \"$path\" = \"$argv[1]\"",
                "end");
    }

    private static List<String> cluster(String program) {
        return List.of(
                "function __" + program + "_cluster",
                "    set -l cluster default",
                "    test -n \"$E3FX_CLUSTER\"; and set cluster $E3FX_CLUSTER",
                "    set -l before",
                "    for word in (commandline -opc)[2..-1]",
                "        contains -- \"$before\" "
                        + String.join(" ", Completion.CLUSTER_OPTIONS)
                        + "; and set cluster $word",
                "        string match -q -- '--cluster=*' $word; and set cluster (string replace -- '--cluster=' '' $word)",
                "        set before $word",
                "    end",
                "    echo $cluster",
                "end");
    }

    private String completePrefix(CommandNode node) {
        String program = completion.program();
        String path = node.path().isEmpty() ? "" : " " + node.path();
        return "complete -c " + program + " -n " + Quoting.fish("__" + program + "_path '" + path + "'");
    }

    private static String descriptionFlag(CommandOption option) {
        return descriptionFlag(option.description());
    }

    private static String descriptionFlag(String description) {
        return description.isEmpty() ? "" : " -d " + Quoting.fish(description);
    }

    private String value(CommandOption option) {
        return option.value()
                .map(value -> " -r" + (isFile(value) ? "" : " -f") + candidatesFlag(value))
                .orElse("");
    }

    private static boolean isFile(Value value) {
        return value instanceof Value.Files;
    }

    private String candidatesFlag(Value value) {
        String program = completion.program();
        return switch (value) {
            case Value.Nothing() -> "";
            case Value.Files() -> " -F";
            case Value.Clusters() -> " -a '(__" + program + "_clusters)'";
            case Value.Members() -> " -a '(__" + program + "_members (__" + program + "_cluster))'";
            case Value.OneOf(var words) -> " -a " + Quoting.fish(String.join(" ", words));
        };
    }

    private static String names(CommandOption option) {
        return option.names().stream().map(FishScript::name).collect(Collectors.joining());
    }

    private static String name(String name) {
        if (name.startsWith("--")) {
            return " -l " + Quoting.fish(name.substring(2));
        }
        return (name.length() == 2 ? " -s " : " -o ") + Quoting.fish(name.substring(1));
    }
}
