package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.formats.FormatDefinition.Trait;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The import and export formats. */
// The formats have no state.
@SuppressWarnings("ImmutableEnumChecker")
public enum FileFormat {
    /** Directories are nested objects. */
    NESTED_JSON(new JsonFile.Tree()),
    /** A single object with one property per key path. */
    FLAT_JSON(new JsonFile.Flat()),
    YAML(new YamlFile()),
    ENV(new EnvFile()),
    PROPERTIES(new PropertiesFile()),
    CSV(new CsvFile()),
    /** The output format of {@code etcdctl get --prefix -w json}. */
    ETCDCTL(new JsonFile.Etcdctl()),
    FOLDER(new KeyFolder()),
    KUBERNETES(new ManifestFile());

    private final FormatDefinition definition;

    FileFormat(FormatDefinition definition) {
        this.definition = definition;
    }

    FormatDefinition definition() {
        return definition;
    }

    /** Returns the file extension without the dot; empty for a folder. */
    public String extension() {
        return definition.extensions().stream().findFirst().orElse("");
    }

    /** Returns the format that a file's name indicates. Every {@code .json} file counts as {@code NESTED_JSON}. */
    public static Optional<FileFormat> ofName(String fileName) {
        String name = fileName.toLowerCase(Locale.ROOT);
        String extension = name.substring(name.lastIndexOf('.') + 1);
        return Stream.concat(
                        Stream.of(values())
                                .filter(format -> format.definition.extensions().contains(extension)),
                        Stream.of(values()).filter(format -> format.definition.isUsualName(name)))
                .findFirst();
    }

    /** The value of {@code --format}. */
    public String optionName() {
        return definition.name();
    }

    public static Optional<FileFormat> ofOption(String name) {
        return Stream.of(values())
                .filter(format -> format.optionName().equalsIgnoreCase(name))
                .findFirst();
    }

    /** Whether an import can read a file in this format. */
    public boolean isReadable() {
        return !has(Trait.NOT_READABLE);
    }

    public boolean supportsTtl() {
        return has(Trait.TTLS);
    }

    /** Whether an export can have either full or relative names. */
    public boolean offersFullNames() {
        return has(Trait.OFFERS_FULL_NAMES);
    }

    public boolean writesFullNames(KeyNames wanted) {
        return has(Trait.ONLY_FULL_NAMES) || (wanted == KeyNames.FULL && offersFullNames());
    }

    public boolean supportsLists() {
        return has(Trait.LISTS);
    }

    boolean has(Trait trait) {
        return definition.traits().contains(trait);
    }
}
