package io.e3fx.launcher.cli.transfer;

import static io.e3fx.launcher.transfer.TransferTexts.ENGLISH;

import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.auth.WritableKeys;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.tree.TreePath;
import io.e3fx.client.v3.V3Client;
import io.e3fx.client.v3.ValueSample;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.formats.FileFormat;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.LeasedKeys;
import io.e3fx.keyspace.formats.ListMode;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.formats.ReadOptions;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.keyspace.kubernetes.EncryptionKeys;
import io.e3fx.keyspace.kubernetes.RestoreHazards;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.plan.PlanSize;
import io.e3fx.keyspace.task.KeyTally;
import io.e3fx.keyspace.task.Messages;
import io.e3fx.keyspace.task.QuotaGuard;
import io.e3fx.keyspace.task.TaskFailure;
import io.e3fx.keyspace.tree.guard.KubernetesGuard;
import io.e3fx.launcher.cli.command.ClusterArgument;
import io.e3fx.launcher.cli.command.CommandContext;
import io.e3fx.launcher.cli.command.CommandFailure;
import io.e3fx.launcher.cli.command.ExitCode;
import io.e3fx.launcher.cli.command.Interruption;
import io.e3fx.launcher.cli.command.Subcommand;
import io.e3fx.launcher.cli.command.TargetOptions;
import io.e3fx.launcher.cli.command.TargetOptions.Target;
import io.e3fx.launcher.cli.command.YesOption;
import io.e3fx.launcher.cli.terminal.ProgressLine;
import io.e3fx.launcher.cli.terminal.TerminalText;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.health.FactsReader;
import io.e3fx.launcher.transfer.DatabaseGauge;
import io.e3fx.launcher.transfer.FileImport;
import io.e3fx.launcher.transfer.TransferTexts;
import io.e3fx.text.Sizes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx import}: imports keys from a file. Validates and plans the whole import before the first write. */
@Command(
        name = "import",
        description = {
            "Import v3 keys from a file or folder of any size.",
            "An invalid file imports nothing. Replacing keys needs confirmation."
        },
        footer = {
            "",
            "Examples:",
            "  e3fx import config.yaml --prefix /app --dry-run",
            "  e3fx import staging.json --strip-prefix /staging --prefix /production",
            "  e3fx import keys.csv --endpoints 10.0.0.1:2379 --user root --yes"
        })
public final class ImportCommand extends Subcommand {

    private static final int MAX_SHOWN_FAILURES = 10;

    /** The Kubernetes guard looks at the neighbors of one in this many keys. */
    private static final int KEYS_PER_SAMPLE = 4096;

    private final ProgressLine progress;

    @Parameters(
            index = "0",
            paramLabel = "FILE",
            description =
                    "JSON, YAML, .env, properties or CSV file, a folder with one file per key, or - for standard input.")
    private Path file = Path.of("");

    @Mixin
    private final ClusterArgument cluster = new ClusterArgument();

    @Mixin
    private final TargetOptions options;

    @Mixin
    private final YesOption yes = new YesOption();

    @Mixin
    private final ImportPrefix prefix = new ImportPrefix();

    @Option(
            names = "--lists",
            paramLabel = "MODE",
            description = "What a JSON or YAML list becomes: keys (NAME/0, NAME/1; default), json (one value) or skip.")
    private ListMode lists = ListMode.KEYS;

    @Option(
            names = "--replace-lists",
            description = "Delete the keys that a list has only in the cluster (default: write nothing).")
    private boolean replacesLists;

    @Option(
            names = "--documents",
            paramLabel = "N",
            split = ",",
            description = "YAML documents to import, such as 1,3; later ones override (default: all).")
    private List<Integer> documents = new ArrayList<>();

    @Option(
            names = "--format",
            paramLabel = "FORMAT",
            description = "json, yaml, env, properties or csv (default: by the file's name; json for standard input).")
    private Optional<String> format = Optional.empty();

    @Option(names = "--dry-run", description = "Print the keys that would change, and write nothing.")
    private boolean isDryRun;

    @Option(names = "--allow-kubernetes", description = "Write even if Kubernetes uses the cluster.")
    private boolean allowsKubernetes;

    @Option(
            names = "--set-ttls",
            description = "Give every key the TTL in the file, or none, even if that takes it off its lease.")
    private boolean setsTtls;

    @Option(
            names = "--include-leased",
            description = "Import a dump's keys that have a lease, without expiry (default: skip them).")
    private boolean includesLeased;

    @Option(names = "--ignore-quota", description = "Write even if the keys will not fit the cluster's space quota.")
    private boolean ignoresQuota;

    private enum Preparation {
        PLAN,
        GUARD,
        QUOTA
    }

    private final List<TreePath> samples = new ArrayList<>();
    private KeyTally planned = KeyTally.NONE;
    private KeyTally applied = KeyTally.NONE;
    private PlanSize size = PlanSize.NONE;
    private List<QuotaGuard.Database> members = List.of();

    @Mixin
    private final EncryptionOption configs = new EncryptionOption();

    private EncryptionKeys encryption = EncryptionKeys.NONE;
    private RestoreHazards hazards = RestoreHazards.none();
    private int unchangedCount;
    private int ignoredTtlCount;
    private int detachedCount;
    private int failedCount;

    public ImportCommand(CommandContext context) {
        super(context);
        progress = new ProgressLine(context.console());
        options = new TargetOptions(context);
    }

    @Override
    public Integer call() throws CommandFailure, ClusterException, IOException, InterruptedException {
        encryption = configs.read();
        Optional<FileFormat> inputFormat = format.map(this::inputFormat);
        if (isPiped()) {
            options.forbidPrompt();
        }
        ReadOptions reading = prefix.applyTo(
                new ReadOptions(lists, documents).with(includesLeased ? LeasedKeys.INCLUDE : LeasedKeys.SKIP),
                options.separator());
        Target target = options.resolve(cluster.name());
        try (SpooledFile keys = isPiped()
                        ? new SpooledFile(
                                context.console().in(), inputFormat, prefix.directory(), options.separator(), reading)
                        : new SpooledFile(
                                new ImportSource.OnDisk(file, inputFormat),
                                prefix.directory(),
                                options.separator(),
                                reading);
                V3Client client = target.connect();
                progress) {
            Optional<String> doubt = prefix.doubt(keys);
            if (doubt.isPresent()) {
                throw rejected(doubt.get());
            }
            warn(keys.losses());
            importKeys(keys, client, target);
            return ExitCode.OK;
        } catch (InvalidFileException e) {
            String advice = switch (e.fault()) {
                case UNKNOWN -> " To name the format, pass --format.";
                case LEFTOVER_KEYS -> " To delete those keys, pass --replace-lists; with --dry-run, it lists them all.";
                default -> "";
            };
            throw rejected(TransferTexts.describe(e, "--documents") + advice);
        } catch (EtcdException | UncheckedIOException e) {
            throw rejected(CommandFailure.describe(e));
        }
    }

    private void warn(Losses all) {
        // Only --nest gets this far with a repeated directory, and it asks for that.
        Losses losses = all.without(Loss.REPEATED_DIRECTORY);
        Messages texts = (name, arguments) -> ENGLISH.get(
                replacesLists && name.equals("loss." + Loss.EMPTY_LIST) ? "import.emptyListReplaces" : name, arguments);
        (isDryRun ? losses.describeFully(texts) : losses.describe(texts)).forEach(context::warn);
        if (losses.count(Loss.LEASED) > 0) {
            context.warn("--include-leased imports the skipped keys without expiry");
        }
    }

    private void importKeys(SpooledFile keys, V3Client client, Target target)
            throws EtcdException, InterruptedException, CommandFailure, InvalidFileException, IOException {
        try (FileImport run = new FileImport(
                keys, setsTtls ? Plan.Kind.FROM_FILE_WITH_TTLS : Plan.Kind.FROM_FILE, client, () -> false)) {
            run.onProgress(done -> progress.show("Checked", done, keys.keyCount()));
            run.setReplacesLists(replacesLists);
            preview(run, client, target);
            if (isDryRun) {
                return;
            }
            int count = planned.count(KeyTally.Effect.UPDATE) + planned.count(KeyTally.Effect.DELETE);
            if (count > 0) {
                yes.confirm(context, "the current " + (count == 1 ? "value of 1 key" : "values of " + count + " keys"));
            }
            run.onProgress(done -> progress.show("Processed", done, keys.keyCount()));
            apply(run);
        }
    }

    private boolean isPiped() {
        return file.toString().equals("-");
    }

    /** Also takes the names that {@code export} has for the kinds of JSON. */
    private FileFormat inputFormat(String name) {
        if (!isPiped() && Files.isDirectory(file)) {
            throw invalid("--format does not apply to a folder, whose files are imported as values");
        }
        return FileFormat.ofOption(name)
                .or(() -> FileFormat.ofName(name))
                .filter(FileFormat::isReadable)
                .orElseThrow(() -> invalid("--format must be json, yaml, env, properties or csv"));
    }

    private void print(String message) {
        (isPiped() ? context.console().err() : context.console().out()).println(message);
    }

    private void preview(FileImport run, V3Client client, Target target)
            throws EtcdException, InterruptedException, CommandFailure, InvalidFileException {
        KubernetesGuard guard = new KubernetesGuard(
                allowsKubernetes ? Optional.empty() : Optional.of(bounds -> new ValueSample(client, bounds)), () -> {});
        DatabaseGauge gauge = new DatabaseGauge(client, new FactsReader(target.options(), Optional.empty())::metrics);
        run.setGauge(ignoresQuota ? Optional.empty() : Optional.of(gauge));
        WritableKeys writable = client.accounts().writableKeys();
        Consumer<Plan> check = plan -> {
            planned = plan.tally();
            size = plan.size();
            ignoredTtlCount = plan.ignoredTtlCount();
            detachedCount = plan.detachedCount();
            for (int i = 0; i < plan.keyCount(); i += KEYS_PER_SAMPLE) {
                samples.add(client.keys().locate(plan.puts().get(i).target()));
            }
            for (PlanItem<KeyEntry> item : plan.puts()) {
                item.existing().ifPresent(guard::observe);
                preview(item, writable);
            }
            try {
                hazards = RestoreHazards.of(plan.puts(), client.keys(), encryption);
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
            }
        };
        // Each takes several round trips, so they run concurrently.
        var _ = client.keys().inBulk().map(List.of(Preparation.values()), step -> {
            switch (step) {
                case PLAN -> run.preview(check);
                case GUARD -> guard.prepare();
                case QUOTA -> {
                    gauge.discoverMembers();
                    members = gauge.read();
                }
            }
            return step;
        });
        progress.clear();
        if (replacesLists) {
            previewDeletes(run.leftoverKeys(), client, writable);
        }
        if (failedCount > 0) {
            throw rejected("this user may not read or write " + failedCount + " of the keys");
        }
        run.requireSafe();
        print("Plan for " + target.name() + ": "
                + planned.plannedText(ENGLISH).toLowerCase(Locale.ROOT)
                + String.format(Locale.ROOT, "; %,d unchanged", unchangedCount));
        hazards.describe(ENGLISH)
                .forEach(isDryRun ? line -> context.console().out().println(TerminalText.cell(line)) : context::warn);
        checkSize();
        if (ignoredTtlCount > 0) {
            print("The file gives a TTL for " + ignoredTtlCount
                    + " of the unchanged keys, which only --set-ttls applies");
        }
        if (detachedCount > 0) {
            context.warn(detachedCount + " of the keys will be detached from their leases");
        }
        try {
            guard.check(samples, List.of());
        } catch (EtcdException e) {
            if (guard.state() != KubernetesGuard.State.GUARDING) {
                throw e;
            }
            throw rejected(
                    "Kubernetes uses this cluster, and direct writes can break it: pass --allow-kubernetes to write anyway");
        }
    }

    private void previewDeletes(List<Key> keys, V3Client client, WritableKeys writable) {
        for (int i = 0; i < keys.size(); i++) {
            Key key = keys.get(i);
            if (i % KEYS_PER_SAMPLE == 0) {
                samples.add(client.keys().locate(key));
            }
            if (!writable.contains(key)) {
                fail(key.bytes() + ": permission denied");
            } else if (isDryRun) {
                print("delete " + key.bytes());
            }
        }
    }

    private void checkSize() throws CommandFailure {
        if (size.bytes() == 0) {
            return;
        }
        boolean isQuotaKnown =
                members.stream().anyMatch(member -> member.quotaBytes().isPresent());
        print("Size: " + Sizes.text(size.bytes()) + " of keys and values"
                + (isQuotaKnown ? "" : "; the cluster does not reveal its quota, so they may not fit"));
        size.warning(ENGLISH).ifPresent(context::warn);
        Optional<String> overflow = size.growth().overflow(members).map(found -> found.describe(ENGLISH));
        if (overflow.isPresent() && !ignoresQuota) {
            throw rejected(overflow.get() + " Free space or raise the quota, or pass --ignore-quota to write anyway.");
        }
        overflow.ifPresent(context::warn);
    }

    private void preview(PlanItem<KeyEntry> item, WritableKeys writable) {
        if (item.targetState() == PlanItem.TargetState.SAME) {
            unchangedCount++;
        } else if (item.blocker().isPresent() || !writable.contains(item.target())) {
            fail(item.target().bytes() + ": permission denied");
        } else if (isDryRun) {
            progress.clear();
            print((item.existing().isPresent() ? "update " : "create ")
                    + item.target().bytes());
        }
    }

    private void apply(FileImport run) throws CommandFailure, InvalidFileException {
        try (Interruption _ = new Interruption()) {
            boolean isComplete = write(run);
            progress.clear();
            print(applied.doneText(ENGLISH) + (isComplete ? "" : ", as far as the cluster has confirmed"));
            if (!isComplete) {
                throw new CommandFailure("the import is incomplete: --dry-run lists the remaining keys");
            }
        }
    }

    private boolean write(FileImport run) throws InvalidFileException {
        try {
            return run.apply(tally -> applied = tally, this::report);
        } catch (EtcdException | UncheckedIOException e) {
            progress.clear();
            context.warn(CommandFailure.describe(e));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        return false;
    }

    private void report(TaskFailure failure) {
        if (failure instanceof TaskFailure.NearQuota) {
            progress.clear();
            context.warn(TransferTexts.describe(failure) + " The same command writes the remaining keys.");
        } else {
            fail(TransferTexts.describe(failure));
        }
    }

    private void fail(String message) {
        if (failedCount++ <= MAX_SHOWN_FAILURES) {
            progress.clear();
            context.warn(failedCount > MAX_SHOWN_FAILURES ? "further keys are not shown" : message);
        }
    }

    private static CommandFailure rejected(String reason) {
        return new CommandFailure("nothing was imported: " + TerminalText.cell(reason));
    }
}
