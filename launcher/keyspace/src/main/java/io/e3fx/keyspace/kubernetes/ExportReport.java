package io.e3fx.keyspace.kubernetes;

import io.e3fx.client.Key;
import io.e3fx.keyspace.task.Messages;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** What an export of Kubernetes objects has skipped, changed and failed to read. One thread fills it; after that any may read it. */
public final class ExportReport {

    /** The most objects that one sentence names. */
    private static final int MAX_NAMED = 20;

    /** A remark about some objects. Each has the message {@code objects.NAME}. */
    enum Note {
        CORRUPT,
        DENIED,
        DUPLICATE,
        UNKNOWN_FIELDS,
        RETAINED,
        OWNER_REMOVED,
        ADDRESS_REMOVED,
        TOKEN_REMOVED,
        JOB_RESTARTS,
        NODE_REMOVED,
        OBSOLETE_FIELDS,
        CONVERTED,
        VERSION_CHANGED,
        VERSION_NOT_SERVED,
        STATUS_IGNORED,
        TERMINATING,
        NOT_FOUND;

        /** Whether the file lacks data because of this. */
        boolean isLoss() {
            return compareTo(UNKNOWN_FIELDS) <= 0;
        }
    }

    private static final class Names {
        final List<String> first = new ArrayList<>();
        int count;

        void add(String name) {
            if (count++ < MAX_NAMED) {
                first.add(name);
            }
        }

        @Override
        public String toString() {
            return String.join(", ", first) + (count > first.size() ? ", \u2026" : "");
        }
    }

    private final Map<Note, Names> notes = new EnumMap<>(Note.class);
    private final Map<Decryption.Failed, Names> encrypted = new LinkedHashMap<>();
    private final SortedMap<String, Integer> skipped = new TreeMap<>();
    private final NavigableSet<String> neededClasses = new TreeSet<>();
    private final NavigableSet<String> claimedVolumes = new TreeSet<>();
    private final Names claimsWithoutVolume = new Names();
    private final Names toCreate = new Names();
    private final Set<String> exportedClasses = new HashSet<>();
    private final Set<String> kinds = new HashSet<>();
    private int otherKeyCount;

    ExportReport() {}

    void note(Note note, String name) {
        notes.computeIfAbsent(note, _ -> new Names()).add(name);
    }

    void encrypted(Decryption.Failed failure, Key key) {
        encrypted.computeIfAbsent(failure, _ -> new Names()).add(key.bytes().toString());
    }

    void skipped(ApiObject object) {
        skipped.merge(object.kind(), 1, Integer::sum);
    }

    void skippedOtherKey() {
        otherKeyCount++;
    }

    void exported(ApiObject object) {
        String kind = object.builtInKind();
        kinds.add(kind);
        Manifest.neededClasses(object, neededClasses::add);
        if (kind.endsWith("Class") || kind.equals("ClusterRole")) {
            exportedClasses.add(object.label());
        }
        if (Manifest.needsCreate(object)) {
            toCreate.add(object.label());
        }
        if (kind.equals("PersistentVolume") && object.spec().has("claimRef")) {
            addClaimedVolume(object.name());
        }
        // Volumes precede claims, so a volume that is new here is not in the file.
        if (kind.equals("PersistentVolumeClaim")
                && addClaimedVolume(object.spec().text("volumeName"))) {
            claimsWithoutVolume.add(object.label());
        }
    }

    /** Returns whether the volume was added. */
    private boolean addClaimedVolume(String name) {
        // The name goes into a command that the user pastes into a shell. Kubernetes allows no other characters.
        return name.matches("[a-z0-9][a-z0-9.-]*") && claimedVolumes.add(name);
    }

    /** Whether an object, or a part of one, is missing from the file although it was selected. */
    public boolean isPartial() {
        return !encrypted.isEmpty() || notes.keySet().stream().anyMatch(Note::isLoss);
    }

    /** One sentence for each cause of {@link #isPartial}. */
    public List<String> losses(Messages texts) {
        List<String> lines = new ArrayList<>();
        encrypted.forEach((failure, keys) ->
                lines.add(texts.get("objects.encrypted", keys.count, keys, failure.describe(texts))));
        describe(Note::isLoss, texts, lines);
        return lines;
    }

    public boolean hasSkipped() {
        return !skipped.isEmpty() || otherKeyCount > 0;
    }

    /** What was skipped, if anything, and then what was changed. */
    public List<String> changes(Messages texts) {
        List<String> lines = new ArrayList<>();
        if (!skipped.isEmpty()) {
            String counts = skipped.entrySet().stream()
                    .map(kind -> kind.getValue() + " " + kind.getKey())
                    .collect(Collectors.joining(", "));
            lines.add(texts.get(
                    "objects.skipped",
                    skipped.values().stream().mapToInt(count -> count).sum(),
                    counts));
        }
        if (otherKeyCount > 0) {
            lines.add(texts.get("objects.otherKeys", otherKeyCount));
        }
        lines.add(texts.get("objects.cleaned"));
        describe(note -> !note.isLoss(), texts, lines);
        return lines;
    }

    private void describe(Predicate<Note> isWanted, Messages texts, List<String> lines) {
        notes.forEach((note, names) -> {
            if (isWanted.test(note)) {
                lines.add(texts.get("objects." + note, names.count, names));
            }
        });
    }

    /** What to do with the file, whose name is given as a shell needs it. Commands are indented lines of their own. */
    public List<String> nextSteps(String file, Messages texts) {
        List<String> lines = new ArrayList<>();
        List<String> classes = neededClasses.stream()
                .filter(name -> !exportedClasses.contains(name))
                .toList();
        if (!classes.isEmpty()) {
            lines.add(texts.get("objects.next.classes", String.join(", ", classes)));
        }
        if (kinds.contains("ServiceAccount") && !kinds.contains("ClusterRoleBinding")) {
            lines.add(texts.get("objects.next.bindings"));
        }
        if (kinds.contains("CustomResourceDefinition")) {
            lines.add(texts.get("objects.next.definitions"));
        }
        Names erasable = notes.get(Note.RETAINED);
        if (erasable != null) {
            lines.add(texts.get("objects.next.lostDisks", erasable.count, erasable));
            lines.add(texts.get("objects.next.newVolume"));
        }
        if (claimsWithoutVolume.count > 0) {
            lines.add(texts.get("objects.next.claims", claimsWithoutVolume.count, claimsWithoutVolume));
        }
        lines.add(texts.get(
                kinds.contains("CustomResourceDefinition") ? "objects.next.applyTwice" : "objects.next.apply"));
        lines.add("  kubectl apply --server-side --field-manager=e3fx -f " + file);
        if (toCreate.count > 0) {
            lines.add(texts.get("objects.next.repeated", toCreate.count, toCreate));
            lines.add(texts.get("objects.next.create"));
            lines.add("  kubectl create -f " + file);
        }
        if (!claimedVolumes.isEmpty()) {
            lines.add(texts.get("objects.next.volumes"));
            claimedVolumes.forEach(name -> lines.add("  kubectl patch pv " + name
                    + " --type merge -p '{\"spec\":{\"claimRef\":{\"uid\":null,\"resourceVersion\":null}}}'"));
        }
        if (kinds.contains("PersistentVolume") || kinds.contains("PersistentVolumeClaim")) {
            lines.add(texts.get("objects.next.contents"));
        }
        lines.add(texts.get("objects.next.deploy"));
        if (kinds.contains("Secret")) {
            lines.add(texts.get("objects.next.secrets"));
        }
        return lines;
    }
}
