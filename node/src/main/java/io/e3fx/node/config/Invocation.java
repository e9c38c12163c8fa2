package io.e3fx.node.config;

import io.e3fx.node.config.Flag.Treatment.OtherVersion;
import io.e3fx.node.config.Flag.Treatment.Rejected;
import io.e3fx.node.config.Flag.Treatment.Used;
import io.e3fx.node.config.Flag.Treatment.WithoutEffect;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The action that the command line requests. */
public sealed interface Invocation {

    /**
     * Run a member.
     *
     * @param warnings a log message for each setting that has no effect or needs attention
     */
    record Run(NodeConfig config, List<String> warnings) implements Invocation {
        public Run {
            warnings = List.copyOf(warnings);
        }
    }

    /** Print {@link Usage#help()} to standard output and exit with status 0. */
    record Help() implements Invocation {}

    /** Print {@link Usage#version} to standard output and exit with status 0. */
    record Version() implements Invocation {}

    /**
     * Reads the settings from the command line and the environment, or only from the configuration file if one is
     * given.
     *
     * @param arguments the arguments after the program name
     * @param environment all variables; only those starting with {@code ETCD_} are used
     * @throws ConfigException if the settings are invalid or conflict
     */
    static Invocation of(List<String> arguments, Map<String, String> environment) throws ConfigException {
        FlagValues commandLine = CommandLine.read(arguments);
        if (commandLine.value(Flags.HELP)) {
            return new Help();
        }
        if (commandLine.value(Flags.VERSION)) {
            return new Version();
        }
        LoadedSettings loaded = read(commandLine, new Environment(environment));
        var warnings = new ArrayList<>(loaded.warnings());
        warnings.addAll(loaded.settings().warnings());
        warnings.addAll(ignoredFlagWarnings(loaded.settings()));
        warnings.addAll(TlsAssembly.warnings(loaded.settings()));
        warnings.addAll(ClusterFlags.warnings(loaded.settings()));
        warnings.addAll(V3Flags.warnings(loaded.settings()));
        warnings.addAll(ConfigAssembly.warnings(loaded.settings()));
        return new Run(ConfigAssembly.assemble(loaded.settings()), warnings);
    }

    /** Checks that each argument is a complete flag, such as {@code --name=x}, and needs no separate value argument. */
    static void requireSelfContained(List<String> arguments) throws ConfigException {
        for (String word : arguments) {
            var _ = CommandLine.read(List.of(word));
        }
    }

    private static LoadedSettings read(FlagValues commandLine, Environment environment) throws ConfigException {
        Path onCommandLine = commandLine.value(Flags.CONFIG_FILE);
        Optional<Path> file =
                onCommandLine.toString().isEmpty() ? environment.configFile() : Optional.of(onCommandLine);
        if (file.isEmpty()) {
            return environment.addedTo(commandLine);
        }
        LoadedSettings loaded = ConfigFile.read(YamlNodes.read(file.get()));
        var ignored = new ArrayList<String>();
        commandLine.flags().forEach(flag -> ignored.add("--" + flag.name()));
        ignored.addAll(environment.used());
        ignored.removeAll(List.of("--config-file", "ETCD_CONFIG_FILE"));
        var warnings = new ArrayList<>(loaded.warnings());
        if (!ignored.isEmpty()) {
            warnings.add("All settings come from " + file.get() + "; ignoring " + String.join(", ", ignored) + ".");
        }
        return new LoadedSettings(loaded.settings(), warnings);
    }

    private static List<String> ignoredFlagWarnings(FlagValues settings) throws ConfigException {
        var warnings = new ArrayList<String>();
        for (Flag<?> flag : settings.flags()) {
            switch (flag.treatment()) {
                case Used _ -> {}
                case WithoutEffect treatment ->
                    warnings.add("--" + flag.name() + " has no effect: " + treatment.reason() + ".");
                case OtherVersion _ ->
                    warnings.add("--" + flag.name()
                            + " has no effect: it configures an etcd feature that this member does not have.");
                case Rejected _
                when flag.equals(OtherFlags.DISCOVERY_ENDPOINTS) && !settings.isDefault(Flags.INITIAL_CLUSTER) ->
                    warnings.add("--" + flag.name() + " has no effect: --initial-cluster specifies the members.");
                case Rejected treatment -> {
                    if (!settings.isDefault(flag)) {
                        throw ConfigException.invalid(
                                "--" + flag.name() + " cannot be used: " + treatment.reason() + ".");
                    }
                }
            }
        }
        return warnings;
    }
}
