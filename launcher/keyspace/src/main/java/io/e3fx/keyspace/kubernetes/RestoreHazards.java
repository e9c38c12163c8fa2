package io.e3fx.keyspace.kubernetes;

import io.e3fx.client.Bytes;
import io.e3fx.client.EtcdException;
import io.e3fx.client.Key;
import io.e3fx.client.kv.KeyEntry;
import io.e3fx.client.kv.KeyValues;
import io.e3fx.client.kv.Scan;
import io.e3fx.keyspace.destination.PlanItem;
import io.e3fx.keyspace.plan.Plan;
import io.e3fx.keyspace.task.Messages;
import io.e3fx.kubernetes.UndecodableException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/** What Kubernetes does to objects whose keys are written back as they were stored. Not thread-safe. */
public final class RestoreHazards {

    /** Finds the hazards of a plan at one destination. Blocks. */
    public interface Check {
        Check NONE = _ -> none();

        RestoreHazards of(Plan plan) throws InterruptedException;

        static Check at(KeyValues live, EncryptionKeys encryption) {
            return plan -> RestoreHazards.of(plan.puts(), live, encryption);
        }
    }

    /** The most objects that are named. The others are counted. */
    private static final int MAX_NAMED = 1_000;

    /** A larger plan is examined only if one of a sample of its values is from Kubernetes. */
    private static final int MAX_UNSAMPLED = 10_000;

    private static final int SAMPLES = 200;

    /** How much of a resource's live values is searched for an encryption key. */
    private static final int MAX_LIVE_VALUES = 10_000;

    private static final long MAX_LIVE_BYTES = 64L << 20;

    private record Hazard(String name, List<String> arguments) {}

    /** An encryption key, and the directory of the resource whose values use it. */
    private record Use(EncryptedValue header, Bytes directory) {}

    private final List<Hazard> hazards = new ArrayList<>();
    private final Map<Use, Optional<String>> unusedKeys = new HashMap<>();
    private int count;
    private int uncheckedCount;
    private String firstUnchecked = "";

    private RestoreHazards() {}

    public static RestoreHazards none() {
        return new RestoreHazards();
    }

    /** Examines the puts of a plan. For encrypted values, this reads live values of the same resource. Blocks. */
    public static RestoreHazards of(List<PlanItem<KeyEntry>> puts, KeyValues live, EncryptionKeys encryption)
            throws InterruptedException {
        RestoreHazards found = new RestoreHazards();
        if (puts.size() > MAX_UNSAMPLED
                && IntStream.range(0, SAMPLES)
                        .noneMatch(i -> isFromKubernetes(puts.get((int) ((long) i * puts.size() / SAMPLES))))) {
            return found;
        }
        for (PlanItem<KeyEntry> put : puts) {
            if (put.isWritable()) {
                found.examine(put, live, encryption);
            }
        }
        return found;
    }

    private static boolean isFromKubernetes(PlanItem<KeyEntry> put) {
        return put.source()
                .value()
                .filter(value -> EncryptedValue.of(value).isPresent()
                        || KubernetesObject.of(value).isPresent())
                .isPresent();
    }

    private void examine(PlanItem<KeyEntry> put, KeyValues live, EncryptionKeys encryption)
            throws InterruptedException {
        Bytes value = put.source().value().orElse(Bytes.EMPTY);
        Optional<EncryptedValue> header = EncryptedValue.of(value);
        if (header.isPresent()
                && put.existing()
                        .flatMap(KeyEntry::value)
                        .filter(header.get()::begins)
                        .isEmpty()) {
            Use use = new Use(header.get(), resourceDirectory(put.target()));
            if (!unusedKeys.containsKey(use)) {
                unusedKeys.put(use, search(use, live));
            }
            unusedKeys
                    .getOrDefault(use, Optional.empty())
                    .ifPresent(name -> add(
                            name,
                            put.target().bytes().toString(),
                            use.header().keyName(),
                            use.directory().toString()));
        }
        if (!(encryption.open(put.source().key(), value) instanceof Decryption.Plain(Bytes plain))) {
            addUnchecked(put.target());
            return;
        }
        try {
            Optional<ApiObject> written = ApiObject.of(put.target(), plain);
            String uid = written.map(RestoreHazards::uid).orElse("");
            put.existing().flatMap(entry -> openLive(entry, encryption)).ifPresent(object -> compareUid(object, uid));
            written.ifPresent(this::examine);
        } catch (UndecodableException _) {
            add("corrupt", put.target().bytes().toString());
        }
    }

    /** Decodes the object that a put overwrites, or counts it as unchecked if it cannot be decrypted. */
    private Optional<ApiObject> openLive(KeyEntry entry, EncryptionKeys encryption) {
        if (!(encryption.open(entry.key(), entry.value().orElse(Bytes.EMPTY))
                instanceof Decryption.Plain(Bytes plain))) {
            addUnchecked(entry.key());
            return Optional.empty();
        }
        try {
            return ApiObject.of(entry.key(), plain);
        } catch (UndecodableException _) {
            // Overwriting a corrupt object is its repair.
            return Optional.empty();
        }
    }

    private void compareUid(ApiObject live, String writtenUid) {
        if (!uid(live).isEmpty() && !uid(live).equals(writtenUid)) {
            String volume = live.spec().text("volumeName");
            if (live.builtInKind().equals("PersistentVolumeClaim") && !volume.isEmpty()) {
                add("claimUid", live.label(), volume);
            } else {
                add("uid", live.label());
            }
        }
    }

    private static String uid(ApiObject object) {
        return object.metadata().text("uid");
    }

    private void examine(ApiObject object) {
        if (object.isErasedWithoutClaim()) {
            add("volume", object.label(), object.spec().text("persistentVolumeReclaimPolicy"));
        }
        if (!object.owners().isEmpty()) {
            add("owner", object.label(), object.ownerLabels());
        }
    }

    /** The first two directories of the key, such as {@code /registry/secrets/}. */
    private static Bytes resourceDirectory(Key key) {
        Bytes bytes = key.bytes();
        int end = bytes.indexOf('/', bytes.indexOf('/', 1) + 1);
        return bytes.slice(0, 1 + (end < 0 ? bytes.lastIndexOf('/') : end));
    }

    /** Returns the name of the hazard, unless a live value uses the key. */
    private static Optional<String> search(Use use, KeyValues live) throws InterruptedException {
        LiveValues values = new LiveValues(use.header());
        try {
            return Optional.of(
                    live.scan(Scan.withValues(use.directory()), values)
                                    .unreadable()
                                    .isEmpty()
                            ? "unusedKey"
                            : "unconfirmedKey");
        } catch (Ended | EtcdException _) {
            return values.isUsed ? Optional.empty() : Optional.of("unconfirmedKey");
        }
    }

    private static final class LiveValues implements Scan.Sink<KeyEntry> {
        private final EncryptedValue header;
        private boolean isUsed;
        private int count;
        private long bytes;

        LiveValues(EncryptedValue header) {
            this.header = header;
        }

        @Override
        public void entry(KeyEntry entry) {
            isUsed = entry.value().filter(header::begins).isPresent();
            bytes += entry.valueBytes();
            if (isUsed || ++count > MAX_LIVE_VALUES || bytes > MAX_LIVE_BYTES) {
                throw new Ended();
            }
        }

        @Override
        public boolean wantsTtl(KeyEntry entry) {
            return false;
        }
    }

    private static final class Ended extends RuntimeException {
        Ended() {
            super(null, null, false, false);
        }
    }

    private void addUnchecked(Key key) {
        if (uncheckedCount++ == 0) {
            firstUnchecked = key.bytes().toString();
        }
    }

    private void add(String name, String... arguments) {
        // Hazards that erase a volume come first, because that cannot be repaired.
        if (name.equals("volume") || name.equals("claimUid")) {
            hazards.addFirst(new Hazard(name, List.of(arguments)));
        } else {
            hazards.add(new Hazard(name, List.of(arguments)));
        }
        if (++count > MAX_NAMED) {
            hazards.removeLast();
        }
    }

    public boolean isEmpty() {
        return count == 0 && uncheckedCount == 0;
    }

    /** One sentence for each hazard, and last the advice. Empty if there is no hazard. */
    public List<String> describe(Messages texts) {
        List<String> lines = new ArrayList<>();
        hazards.forEach(hazard -> lines.add(
                texts.get("hazard." + hazard.name(), hazard.arguments().toArray())));
        if (count > hazards.size()) {
            lines.add(texts.get("hazard.more", count - hazards.size()));
        }
        if (uncheckedCount > 0) {
            lines.add(texts.get("hazard.unchecked", uncheckedCount, firstUnchecked));
        }
        if (!isEmpty()) {
            lines.add(texts.get("hazard.advice"));
        }
        return lines;
    }
}
