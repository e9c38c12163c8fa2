package io.e3fx.launcher.cli.command;

import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command of {@code e3fx} that runs in a {@link CommandContext} and returns its exit status. */
public abstract class Subcommand implements Callable<Integer> {

    protected final CommandContext context;

    @Spec
    protected CommandSpec spec = CommandSpec.create();

    protected Subcommand(CommandContext context) {
        this.context = context;
    }

    /** Returns the usage error for invalid arguments of this command. */
    protected final ParameterException invalid(String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /** Builds a value from the arguments, and reports an {@link IllegalArgumentException} as a usage error. */
    protected final <T> T fromArguments(Supplier<T> value) {
        try {
            return value.get();
        } catch (IllegalArgumentException e) {
            throw new ParameterException(spec.commandLine(), e.getMessage(), e);
        }
    }
}
