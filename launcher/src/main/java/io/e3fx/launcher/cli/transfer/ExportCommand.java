package io.e3fx.launcher.cli.transfer;

import static io.e3fx.launcher.transfer.TransferTexts.ENGLISH;

import io.e3fx.client.Bytes;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.EtcdException;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.keyspace.formats.Export;
import io.e3fx.keyspace.formats.ExportAdapter;
import io.e3fx.keyspace.formats.ExportLists;
import io.e3fx.keyspace.formats.ExportSource;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.KeyNames;
import io.e3fx.keyspace.formats.KeyNaming;
import io.e3fx.keyspace.formats.LeasedKeys;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.SelectedKeys;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import io.e3fx.keyspace.kubernetes.ExportReport;
import io.e3fx.keyspace.kubernetes.LostNamespace;
import io.e3fx.keyspace.kubernetes.ObjectExport;
import io.e3fx.launcher.cli.command.BackupFile;
import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.Interruption;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.command.TargetOptions;
import io.e3fx.launcher.cli.command.TargetOptions.Target;
import io.e3fx.launcher.cli.command.YesOption;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.launcher.cli.terminal.ProgressLine;
import io.e3fx.launcher.cli.terminal.TerminalText;
import io.e3fx.launcher.cluster.OmittedKeys;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.recovery.Backup;
import io.e3fx.snapshot.SnapshotFile;
import io.e3fx.snapshot.SnapshotIndex;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx export}: writes the keys of one revision to a file. */
@Command(
        name = "export",
        description = {
            "Export the v3 keys of a cluster or a backup to a file or folder.",
            "All keys are read at one revision. The file appears only when it is complete."
        },
        footer = {
            "",
            "Examples:",
            "  e3fx export config.yaml --prefix /app",
            "  e3fx export keys.json --endpoints 10.0.0.1:2379 --user root",
            "  e3fx export - --prefix /app --endpoints 10.0.0.1:2379 | e3fx import -",
            "  e3fx export config.yaml --file backup.db --prefix /app",
            "  e3fx export shop.yaml --file backup.db --format kubernetes --namespace shop"
        })
public final class ExportCommand extends Subcommand {

    private static final List<Loss> OMITTED_KEYS =
            List.of(Loss.UNREADABLE, Loss.BYTES, Loss.UNQUOTABLE, Loss.NAME_TAKEN, Loss.OWN_VALUE);
    private static final String FORMATS =
            "nested-json, flat-json, yaml, env, properties, csv, etcdctl, folder or kubernetes";

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description = "Output file, or - for standard output; prompts before overwriting.")
    private Path file = Path.of("");

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Mixin
    private final TargetOptions options;

    @Mixin
    private final YesOption yes = new YesOption();

    @Option(
            names = {"-f", "--file"},
            paramLabel = "BACKUP",
            description = "Snapshot, archive or folder to read instead of a cluster.")
    private Optional<Path> backup = Optional.empty();

    @Option(
            names = "--prefix",
            paramLabel = "PREFIX",
            description = "Directory to export, with names relative to it (default: all keys, with whole names).")
    private String prefix = "";

    @Option(
            names = "--full-names",
            description = "Keep --prefix in the names of a JSON, YAML or CSV file, as the app does.")
    private boolean writesFullNames;

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = {
                "One of " + FORMATS + ".",
                "The default follows the file's name; for .json, it is the first that keeps every key.",
                "For standard output, it is etcdctl."
            })
    private Optional<String> format = Optional.empty();

    @Option(names = "--partial", description = "Write the file even if keys are unreadable or do not fit the format.")
    private boolean mayOmit;

    @Option(
            names = "--include-leased",
            description = "Include keys with a lease, without expiry, in formats other than CSV (default: skip them).")
    private boolean includesLeased;

    @Option(
            names = "--no-lists",
            description = "Write NAME/0, NAME/1 as a mapping in YAML and nested JSON, not as a list.")
    private boolean avoidsLists;

    @Option(
            names = "--namespace",
            paramLabel = "NAME",
            description = "With --format kubernetes: the namespace to export, with its volumes and definitions.")
    private Optional<String> namespace = Optional.empty();

    @Mixin
    private final EncryptionOption configs = new EncryptionOption();

    @Option(
            names = "--revision",
            paramLabel = "N",
            description = "With --format kubernetes: the revision to read, which must not be compacted.")
    private Optional<Long> pastRevision = Optional.empty();

    private EncryptionKeys encryption = EncryptionKeys.NONE;

    public ExportCommand(CommandContext context) {
        super(context);
        options = new TargetOptions(context);
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, IOException, InterruptedException {
        FileFormat wanted = wantedFormat();
        if (writesFullNames && !wanted.writesFullNames(KeyNames.FULL)) {
            throw invalid("--full-names needs JSON, YAML or CSV");
        }
        readKubernetesOptions(wanted);
        if (backup.isPresent()) {
            exportBackup(backup.get(), wanted);
        } else {
            Target target = options.resolve(cluster.name());
            checkFile(wanted);
            try (V3Client client = target.connect()) {
                OmittedKeys.warning(context.environment(), target.members()).ifPresent(context::warn);
                export(client, target.name(), wanted);
            }
        }
        return ExitCode.OK;
    }

    private void readKubernetesOptions(FileFormat wanted) throws CommandFailure, IOException {
        if (wanted != FileFormat.KUBERNETES
                && (namespace.isPresent() || !configs.files().isEmpty())) {
            throw invalid("--namespace and --encryption-config need --format kubernetes");
        }
        if (namespace.filter(String::isBlank).isPresent()) {
            throw invalid("--namespace is empty; omit it to export all objects");
        }
        if (pastRevision.isPresent() && (wanted != FileFormat.KUBERNETES || pastRevision.get() < 1)) {
            throw invalid("--revision must be positive, and needs --format kubernetes");
        }
        if (spec.findOption("--namespace").originalStringValues().size() > 1) {
            context.warn("--namespace is repeated, and only the last one counts: "
                    + TerminalText.cell(namespace.orElseThrow()));
        }
        encryption = configs.read();
        for (Path config : configs.files()) {
            if (Files.exists(file) && Files.isSameFile(file, config)) {
                throw failed(file + " is the encryption configuration: specify another output file");
            }
        }
    }

    private void exportObjects(V3Client client, String origin) throws CommandFailure, InterruptedException {
        TreePath path = TreePath.parse(prefix, options.separator());
        try (ProgressLine progress = new ProgressLine(context.console())) {
            ObjectExport.Result result = ObjectExport.read(
                    new SelectedKeys(pastRevision.map(client::at).orElse(client).keys(), List.of(path)),
                    namespace.orElse(""),
                    encryption,
                    (keys, total) -> progress.show("Read", keys, total));
            progress.clear();
            try (Export export = result.export()) {
                if (result.lost().isPresent()) {
                    warnOfLoss(result.lost().get());
                }
                writeObjects(export, result.report());
                printObjects(result, origin);
                if (result.lost().isPresent()) {
                    context.warn(
                            "this file may lack most of the namespace: read the warning above before you apply it");
                }
            }
        } catch (EtcdException | IOException | UncheckedIOException e) {
            throw failed(reason(e, "no key is at or below " + path));
        }
    }

    private void warnOfLoss(LostNamespace lost) throws InterruptedException {
        context.warn(TerminalText.cell(lost.describe(ENGLISH)));
        new EarlierExport(
                        lost,
                        file,
                        cluster.name(),
                        List.copyOf(spec.commandLine().getParseResult().matchedOptionsSet()),
                        Shell.detect(context.environment()))
                .steps(backup)
                .forEach(line -> context.console().err().println(TerminalText.cell(line)));
    }

    private void writeObjects(Export export, ExportReport report) throws CommandFailure, IOException {
        report.losses(ENGLISH).forEach(context::warn);
        if (report.isPartial() && !mayOmit) {
            throw failed("the file would be incomplete: "
                    + (configs.files().isEmpty() ? "pass --encryption-config for encrypted values, or " : "")
                    + "accept this with --partial");
        }
        if (export.keyCount() == 0) {
            report.changes(ENGLISH).stream().limit(report.hasSkipped() ? 1 : 0).forEach(context::warn);
            throw failed("there is no object to export"
                    + namespace
                            .map(name -> " in the namespace " + TerminalText.cell(name))
                            .orElse(""));
        }
        write(export);
    }

    private void printObjects(ObjectExport.Result result, String origin) {
        printSummary(result.export(), "object", origin, result.revision());
        PrintStream messages = messages();
        result.report().changes(ENGLISH).forEach(line -> messages.println(TerminalText.cell(line)));
        messages.println();
        messages.println("Next steps:");
        String name = Shell.detect(context.environment()).line(List.of(isPiped() ? "FILE" : file.toString()));
        result.report().nextSteps(name, ENGLISH).forEach(line -> messages.println(TerminalText.cell(line)));
    }

    private void exportBackup(Path path, FileFormat wanted) throws CommandFailure, IOException, InterruptedException {
        if (cluster.name().isPresent() || options.endpoints().isPresent()) {
            throw invalid("specify only one of a local cluster, --endpoints and --file");
        }
        options.validate();
        if (!isPiped() && Backup.isChangedBy(path, file)) {
            throw failed(file + " is the backup, or part of it: specify another output file");
        }
        try (BackupFile source = new BackupFile(context)) {
            SnapshotIndex index = source.index(path);
            try (SnapshotFile _ = index.file();
                    V3Client client =
                            new V3Client(index, ClientOptions.defaults().withSeparator(options.separator()))) {
                checkFile(wanted);
                export(client, path.toString(), wanted);
            }
        }
    }

    private void export(V3Client client, String origin, FileFormat wanted) throws CommandFailure, InterruptedException {
        if (wanted == FileFormat.KUBERNETES) {
            exportObjects(client, origin);
            return;
        }
        char separator = options.separator();
        Bytes start = new KeyNaming(false, separator).prefix(prefix);
        try (ProgressLine progress = new ProgressLine(context.console());
                ExportSource source = ExportSource.below(start, separator)) {
            long revision = source.read(
                            client.keys(), wanted.supportsTtl(), (keys, total) -> progress.show("Read", keys, total))
                    .orElse(0);
            progress.clear();
            KeyNames names = writesFullNames ? KeyNames.FULL : KeyNames.RELATIVE;
            LeasedKeys leased = includesLeased ? LeasedKeys.INCLUDE : LeasedKeys.SKIP;
            Export adapted = format.isEmpty() && wanted == FileFormat.NESTED_JSON
                    ? ExportAdapter.adaptKeepingAllKeys(source, names, leased, separator, FileFormat.FLAT_JSON)
                    : ExportAdapter.adapt(source, wanted, names, leased, separator);
            try (Export export = avoidsLists ? adapted : ExportLists.apply(adapted)) {
                write(export);
                printSummary(export, "key", origin, revision);
                if (!start.isEmpty() && !writesFullNames && export.format() != FileFormat.ETCDCTL) {
                    printImportPrefix();
                }
            }
        } catch (EtcdException | IOException | UncheckedIOException e) {
            throw failed(reason(e, "no key starts with " + start));
        }
    }

    private void printImportPrefix() {
        String option = Shell.detect(context.environment()).line(List.of("--prefix", prefix));
        context.console()
                .err()
                .println("The names are relative: to get the same keys, import with " + TerminalText.cell(option));
    }

    private void printSummary(Export export, String unit, String origin, long revision) {
        String summary = String.format(
                Locale.ROOT,
                "Exported %,d %s of %s at revision %d to %s (%s)",
                export.keyCount(),
                export.keyCount() == 1 ? unit : unit + "s",
                origin,
                revision,
                isPiped() ? "standard output" : file,
                export.format().optionName());
        messages().println(summary);
    }

    /** Returns the stream for messages, which must not mix with an export on standard output. */
    private PrintStream messages() {
        return isPiped() ? context.console().err() : context.console().out();
    }

    private FileFormat wantedFormat() {
        Optional<FileFormat> usual =
                isPiped() ? Optional.of(FileFormat.ETCDCTL) : FileFormat.ofName(String.valueOf(file.getFileName()));
        Optional<FileFormat> found = format.map(FileFormat::ofOption).orElse(usual);
        return found.orElseThrow(() -> invalid("unknown format: pass --format with one of " + FORMATS));
    }

    private boolean isPiped() {
        return file.toString().equals("-");
    }

    private void checkFile(FileFormat wanted) throws CommandFailure, IOException {
        if (isPiped()) {
            if (wanted == FileFormat.FOLDER) {
                throw failed("cannot write a folder to standard output");
            }
        } else if (wanted != FileFormat.FOLDER && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            yes.confirm(context, "the contents of " + file);
        } else if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw failed("cannot replace " + file + ": specify a regular file or a new folder");
        } else if (!Files.isDirectory(file.resolveSibling("."))) {
            throw failed("the directory of " + file + " does not exist");
        }
    }

    private void write(Export export) throws CommandFailure, IOException {
        export.losses().describe(ENGLISH).forEach(context::warn);
        if (export.losses().count(Loss.LEASED) > 0) {
            String advice = "--format csv keeps TTLs, and --include-leased exports the keys without them";
            if (export.keyCount() == 0) {
                throw failed("no key is left: " + advice);
            }
            context.warn(advice);
        }
        boolean isLastResort = format.isEmpty() && !isPiped() && export.format() == FileFormat.ETCDCTL;
        if (isLastResort && !prefix.isEmpty() && !writesFullNames) {
            context.warn("only etcdctl's JSON fits these keys, so the names are whole keys, not relative to --prefix");
        }
        // Renaming keys requires --partial, except for a .env file, where users expect keys to become variable names.
        boolean renames = export.format() != FileFormat.ENV && export.losses().count(Loss.RENAMED) > 0;
        if (!mayOmit
                && (renames || OMITTED_KEYS.stream().anyMatch(export.losses().counts()::containsKey))) {
            throw failed("the file would be incomplete: change --prefix or --format, or accept this with --partial");
        }
        if (isPiped()) {
            pipe(export);
            return;
        }
        try (Interruption _ = new Interruption()) {
            export.write(file, _ -> {});
        }
    }

    private void pipe(Export export) throws CommandFailure {
        try {
            export.write(context.console().checkedOut());
        } catch (IOException e) {
            throw new CommandFailure("the export is incomplete: " + ClusterException.reason(e));
        } catch (UncheckedIOException e) {
            throw new CommandFailure("the export is incomplete: " + CommandFailure.describe(e));
        }
    }

    private static String reason(Exception failure, String ifNotFound) {
        return switch (failure) {
            case EtcdException e when e.is(EtcdException.Reason.NOT_FOUND) -> ifNotFound;
            case IOException e -> ClusterException.reason(e);
            default -> CommandFailure.describe(failure);
        };
    }

    private static CommandFailure failed(String reason) {
        return new CommandFailure("nothing was exported: " + reason);
    }
}
