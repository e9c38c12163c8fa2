package io.e3fx.launcher.cli.completion;

import io.e3fx.launcher.cli.completion.Completion.CommandNode;
import io.e3fx.launcher.cli.completion.Completion.CommandOption;
import io.e3fx.launcher.cli.completion.Completion.Value;
import io.e3fx.launcher.cli.eject.Quoting;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The completion script for zsh. It can be sourced after {@code compinit}, or installed in {@code fpath}. */
record ZshScript(Completion completion) {

    List<String> lines() {
        String program = completion.program();
        List<String> lines = new ArrayList<>();
        lines.add("#compdef " + program);
        lines.add("# zsh completion for " + program + "; try: source <(" + program + " completion zsh)");
        lines.addAll(completion.names().posix(program));
        lines.addAll(List.of(
                "_" + program + "() {",
                "    local at= before= word cluster=${E3FX_CLUSTER:-default} takes=",
                "    local -a choices options",
                "    for word in \"${(@)words[2,CURRENT-1]}\"; do",
                "        case $before in " + String.join("|", Completion.CLUSTER_OPTIONS) + ") cluster=$word ;; esac",
                "        [[ $word == --cluster=* ]] && cluster=${word#*=}",
                "        case \"${at:+$at }$word\" in"));
        lines.addAll(Completion.wrapped(completion.paths(), "            "));
        lines.addAll(List.of(
                "                at=${at:+$at }$word ;;",
                "        esac",
                "        before=$word",
                "    done",
                "    if [[ $PREFIX == --*=* ]]; then",
                "        before=${PREFIX%%=*}",
                "        compset -P '*='",
                "    fi",
                "    case $at in"));
        completion.nodes().forEach(node -> lines.addAll(node(node)));
        lines.add("    esac");
        lines.add("    case \"$at $before\" in");
        lines.addAll(completion.valueCases(value -> "choices=() options=() " + takes(value)));
        lines.addAll(end(program));
        return lines;
    }

    private static List<String> end(String program) {
        return List.of(
                "    esac",
                "    if [[ $PREFIX == -* ]]; then",
                "        _describe -o option options",
                "        return",
                "    fi",
                "    case $takes in",
                "        clusters) choices=(${(f)\"$(_" + program + "_clusters)\"}) ;;",
                "        members) choices=(${(f)\"$(_" + program + "_members \"$cluster\")\"}) ;;",
                "        files) _files ;;",
                "    esac",
                "    (( $#choices )) && _describe '" + program + "' choices",
                "}",
                "# When autoloaded from fpath, this file is the function body on the first call.",
                "if [[ $funcstack[1] == _" + program + " ]]; then",
                "    _" + program + " \"$@\"",
                "else",
                "    compdef _" + program + " " + program,
                "fi");
    }

    private static List<String> node(CommandNode node) {
        List<String> lines = new ArrayList<>();
        lines.add("        '" + node.path() + "')");
        lines.add("            " + takes(node.operand()));
        node.commands()
                .forEach((word, description) ->
                        lines.add("            choices+=(" + describeEntry(word, description) + ")"));
        for (CommandOption option : node.options()) {
            for (String name : option.names()) {
                lines.add("            options+=(" + describeEntry(name, option.description()) + ")");
            }
        }
        lines.add("            ;;");
        return lines;
    }

    private static String takes(Value value) {
        return switch (value) {
            case Value.Nothing() -> "takes=";
            case Value.Files() -> "takes=files";
            case Value.Clusters() -> "takes=clusters";
            case Value.Members() -> "takes=members";
            case Value.OneOf(var words) ->
                "takes= choices=(" + words.stream().map(Quoting::sh).collect(Collectors.joining(" ")) + ")";
        };
    }

    private static String describeEntry(String word, String description) {
        return Quoting.sh(word.replace(":", "\\:") + ":" + description);
    }
}
