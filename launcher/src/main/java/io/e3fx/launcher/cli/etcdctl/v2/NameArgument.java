package io.e3fx.launcher.cli.etcdctl.v2;

import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Parameters;

/** The positional argument that names a user or role. */
final class NameArgument {
    @Parameters(
            paramLabel = "NAME",
            hideParamSyntax = true,
            arity = "0..*",
            description = "The ${PARENT-COMMAND-NAME}.")
    private List<String> words = new ArrayList<>();

    /** Returns all positional arguments. A valid command has exactly one. */
    List<String> words() {
        return words;
    }
}
