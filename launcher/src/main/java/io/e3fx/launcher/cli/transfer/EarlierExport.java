package io.e3fx.launcher.cli.transfer;

import com.google.protobuf.ByteString;
import io.e3fx.keyspace.kubernetes.LostNamespace;
import io.e3fx.keyspace.kubernetes.LostNamespace.Before;
import io.e3fx.launcher.cli.eject.Shell;
import io.e3fx.launcher.recovery.Backup;
import io.e3fx.snapshot.recovery.RecoveryListing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import picocli.CommandLine.Model.OptionSpec;

/** The commands that repeat an export with a lost namespace's state from before the delete. They have no passwords. */
record EarlierExport(LostNamespace lost, Path file, Optional<String> cluster, List<OptionSpec> options, Shell shell) {

    private static final Set<String> CONTENT_OPTIONS =
            Set.of("--format", "--prefix", "--separator", "--encryption-config", "--partial");
    private static final Set<String> OMITTED_OPTIONS = Set.of("--namespace", "--revision", "--password", "--yes");

    /** Commands are indented lines of their own. Blocks while it reads the WAL of a data directory. */
    List<String> steps(Optional<Path> backup) throws InterruptedException {
        if (lost.before() instanceof Before.Retained(long revision)) {
            List<String> source = new ArrayList<>(cluster.stream().toList());
            source.addAll(repeated(false));
            source.addAll(List.of("--revision", String.valueOf(revision)));
            return List.of("To export it from before the delete, run:", export(revision, source));
        }
        if (backup.isEmpty()) {
            return withoutWal();
        }
        ByteString key = ByteString.copyFrom(lost.key().bytes().toArray());
        RecoveryListing listing;
        try {
            listing = Backup.list(backup.get(), key, _ -> {});
        } catch (IOException _) {
            // It is a snapshot, or opening it has already reported why it cannot be recovered.
            return withoutWal();
        }
        Optional<Long> earlier = lost.before() instanceof Before.Compacted(long revision)
                ? Optional.of(revision)
                : listing.deletions().stream()
                        .filter(deletion -> deletion.firstKey().equals(key))
                        .map(deletion -> deletion.revision() - 1)
                        .max(Long::compare);
        return earlier.filter(revision -> revision >= listing.reach().getFirst().first())
                .map(revision -> recover(
                        "To recover an earlier state from the WAL, run:",
                        backup.get().toString(),
                        revision))
                .orElse(
                        List.of(
                                "Its delete was not found in the data directory. Check the name, or export from an earlier backup."));
    }

    private List<String> withoutWal() {
        String advice = "from an earlier backup, or copy a member's data directory to DATA_DIR now and run:";
        if (lost.before() instanceof Before.Compacted(long revision)) {
            return recover("Its history is compacted. Export it " + advice, "DATA_DIR", revision);
        }
        return List.of("If it was deleted, export it " + advice, export(file, List.of("--file", "DATA_DIR")));
    }

    private List<String> recover(String heading, String directory, long revision) {
        String snapshot = "revision-" + revision + ".db";
        return List.of(
                heading,
                "  "
                        + shell.line(List.of(
                                "e3fx", "recover", directory, snapshot, "--revision", String.valueOf(revision))),
                export(revision, List.of("--file", snapshot)),
                "Skip the etcdutl command that recover prints. If the namespace was terminating then, the export prints the next step.");
    }

    private String export(long revision, List<String> source) {
        return export(file.resolveSibling(lost.name() + "-" + revision + ".yaml"), source);
    }

    private String export(Path output, List<String> source) {
        List<String> words = new ArrayList<>(List.of("e3fx", "export", output.toString()));
        words.addAll(source);
        words.addAll(repeated(true));
        words.addAll(List.of("--namespace", lost.name()));
        return "  " + shell.line(words);
    }

    /** The user's options that select either the content or the source. */
    private List<String> repeated(boolean selectsContent) {
        List<String> words = new ArrayList<>();
        for (OptionSpec option : options) {
            String name = option.longestName();
            if (OMITTED_OPTIONS.contains(name) || CONTENT_OPTIONS.contains(name) != selectsContent) {
                continue;
            }
            if (option.typeInfo().isBoolean()) {
                words.add(option.originalStringValues().contains("false") ? name + "=false" : name);
            } else {
                option.originalStringValues()
                        .forEach(value -> words.addAll(List.of(name, withoutPassword(name, value))));
            }
        }
        return words;
    }

    private static String withoutPassword(String option, String value) {
        return switch (option) {
            case "--user" -> value.split(":", 2)[0];
            case "--endpoints" -> value.replaceAll("[^/,]*@", "");
            default -> value;
        };
    }
}
