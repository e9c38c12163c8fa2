package io.e3fx.node.config;

import java.util.List;

/**
 * The settings read from a source.
 *
 * @param warnings a log message for each problem in the source that is not an error
 */
record LoadedSettings(FlagValues settings, List<String> warnings) {
    LoadedSettings {
        warnings = List.copyOf(warnings);
    }
}
