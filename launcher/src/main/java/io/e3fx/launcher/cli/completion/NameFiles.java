package io.e3fx.launcher.cli.completion;

import io.e3fx.launcher.cli.eject.Quoting;
import java.nio.file.Path;
import java.util.List;

/**
 * Shell functions that read cluster and member names directly from the clusters' files. Starting a JVM for each
 * completion would be too slow.
 *
 * @param home the data directory to use if {@code E3FX_HOME} is not set
 */
record NameFiles(Path home) {

    /** A filter that adds the words {@code leader} and {@code follower} to a list of members, unless that is empty. */
    private static final String WITH_ROLES = "sed '${p;s/.*/leader/p;s/.*/follower/;}' | sort -u";

    /**
     * Returns the bash and zsh functions that list cluster names ({@code _PROGRAM_clusters}) and member names
     * ({@code _PROGRAM_members CLUSTER}).
     */
    List<String> posix(String program) {
        return List.of(
                "_" + program + "_home() {",
                "    local home=" + Quoting.sh(home.toString()),
                "    printf '%s/clusters' \"${E3FX_HOME:-$home}\"",
                "}",
                "_" + program + "_clusters() {",
                "    local folder=$(_" + program + "_home)",
                "    [ -d \"$folder\" ] || return 0",
                "    find \"$folder\" -mindepth 2 -maxdepth 2 -name cluster.json 2>/dev/null |",
                "        sed 's|/cluster.json$||; s|.*/||' | sort",
                "}",
                "_" + program + "_members() {",
                "    grep -o '\"name\" *: *\"[^\"]*\"' \"$(_"
                        + program
                        + "_home)/$1/cluster.json\" 2>/dev/null | cut -d '\"' -f 4 | " + WITH_ROLES,
                "}");
    }

    /**
     * Returns the fish functions that list cluster names ({@code __PROGRAM_clusters}) and member names
     * ({@code __PROGRAM_members CLUSTER}).
     */
    List<String> fish(String program) {
        return List.of(
                "function __" + program + "_home",
                "    set -l home " + Quoting.fish(home.toString()),
                "    test -n \"$E3FX_HOME\"; and set home $E3FX_HOME",
                "    echo $home/clusters",
                "end",
                "function __" + program + "_clusters",
                "    for file in (__" + program + "_home)/*/cluster.json",
                "        basename (dirname $file)",
                "    end",
                "end",
                "function __" + program + "_members",
                "    grep -o '\"name\" *: *\"[^\"]*\"' (__"
                        + program
                        + "_home)/$argv[1]/cluster.json 2>/dev/null | cut -d '\"' -f 4 | " + WITH_ROLES,
                "end");
    }
}
