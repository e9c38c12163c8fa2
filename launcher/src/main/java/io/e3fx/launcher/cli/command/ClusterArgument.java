package io.e3fx.launcher.cli.command;

import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The name of the cluster that a command acts on. The user gives it as an argument or with {@code --cluster}. */
public final class ClusterArgument {

    @Parameters(
            arity = "0..1",
            paramLabel = "NAME",
            description = "Cluster name (default: $" + CommandContext.CLUSTER_VARIABLE + ", or 'default').")
    private Optional<String> argument = Optional.empty();

    @Option(
            names = {"-c", "--cluster"},
            paramLabel = "NAME",
            description = "Cluster name, as an alternative to the argument.")
    private Optional<String> option = Optional.empty();

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command = CommandSpec.create();

    /**
     * Returns the cluster name, if one was given.
     *
     * @throws ParameterException if the NAME argument and {@code --cluster} name different clusters
     */
    public Optional<String> name() {
        if (argument.isPresent() && option.isPresent() && !argument.equals(option)) {
            throw new ParameterException(
                    command.commandLine(),
                    "conflicting cluster names '" + argument.get() + "' and '" + option.get() + "': specify only one");
        }
        return argument.or(() -> option);
    }
}
