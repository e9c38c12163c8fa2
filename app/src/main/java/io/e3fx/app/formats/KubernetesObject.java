package io.e3fx.app.formats;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.e3fx.launcher.client.Bytes;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An object of Kubernetes as it lies in etcd: four letters, and an envelope with its kind and its fields, which have numbers
 * and no names. Written as YAML for reading; where it is not known what a number stands for, the number stands there. Confined
 * to one thread.
 */
public final class KubernetesObject {

    static final Bytes START = Bytes.of("k8s\0");

    /** Who has set what: longer than the object, and left out as kubectl does. */
    private static final String MANAGED_FIELDS = "managedFields";

    /** The fields that all objects have. */
    private static final Map<Integer, String> METADATA = Map.ofEntries(
            Map.entry(1, "name"),
            Map.entry(2, "generateName"),
            Map.entry(3, "namespace"),
            Map.entry(5, "uid"),
            Map.entry(6, "resourceVersion"),
            Map.entry(7, "generation"),
            Map.entry(8, "creationTimestamp"),
            Map.entry(9, "deletionTimestamp"),
            Map.entry(10, "deletionGracePeriodSeconds"),
            Map.entry(11, "labels"),
            Map.entry(12, "annotations"),
            Map.entry(13, "ownerReferences"),
            Map.entry(14, "finalizers"),
            Map.entry(17, MANAGED_FIELDS));

    private static final Pattern TIME = Pattern.compile("(creation|deletion)Timestamp");
    private static final Pattern PLAIN = Pattern.compile("[\\p{L}\\p{N}_./][\\p{L}\\p{N}_./:@=+-]*+");
    private static final Pattern UNREADABLE = Pattern.compile("[\\p{Cntrl}&&[^\n\t\r]]");

    private final StringBuilder out = new StringBuilder();

    private KubernetesObject() {}

    /** The object of a value in lines; absent when it is none, or damaged. */
    public static Optional<String> text(Bytes value) {
        if (!value.startsWith(START)) {
            return Optional.empty();
        }
        try {
            UnknownFieldSet envelope = UnknownFieldSet.parseFrom(
                    value.slice(START.size(), value.size()).toArray());
            UnknownFieldSet type = UnknownFieldSet.parseFrom(bytes(envelope, 1));
            UnknownFieldSet object = UnknownFieldSet.parseFrom(bytes(envelope, 2));
            KubernetesObject text = new KubernetesObject();
            text.line(0, "apiVersion", scalar(bytes(type, 1)));
            text.line(0, "kind", scalar(bytes(type, 2)));
            text.fields(object, 0, Map.of(1, "metadata"));
            return Optional.of(text.out.toString());
        } catch (InvalidProtocolBufferException | DateTimeException _) {
            return Optional.empty();
        }
    }

    private static ByteString bytes(UnknownFieldSet message, int number) {
        List<ByteString> all = message.getField(number).getLengthDelimitedList();
        return all.isEmpty() ? ByteString.EMPTY : all.getLast();
    }

    private void fields(UnknownFieldSet message, int level, Map<Integer, String> names) {
        message.asMap().forEach((number, field) -> {
            String name = names.getOrDefault(number, number.toString());
            Stream.of(
                            field.getVarintList().stream(),
                            field.getFixed32List().stream(),
                            field.getFixed64List().stream().map(Double::longBitsToDouble))
                    .flatMap(numbers -> numbers)
                    .forEach(one -> line(level, name, one.toString()));
            parts(name, field.getLengthDelimitedList(), level);
        });
    }

    /** Texts and messages; an empty one is how Kubernetes writes that there is none. */
    private void parts(String name, List<ByteString> parts, int level) {
        if (name.equals(MANAGED_FIELDS)) {
            return;
        }
        List<Optional<UnknownFieldSet>> messages =
                parts.stream().map(part -> message(part, level)).toList();
        if (!parts.isEmpty() && messages.stream().allMatch(KubernetesObject::isEntry)) {
            line(level, name, "");
            messages.stream().flatMap(Optional::stream).forEach(entry -> entry(entry, level + 1));
            return;
        }
        for (int i = 0; i < parts.size(); i++) {
            if (parts.get(i).isEmpty()) {
                continue;
            }
            if (messages.get(i).isEmpty()) {
                text(level, name, parts.get(i));
            } else if (TIME.matcher(name).matches()) {
                line(level, name, time(messages.get(i).get()));
            } else {
                line(level, name, "");
                fields(messages.get(i).get(), level + 1, level == 0 && name.equals("metadata") ? METADATA : Map.of());
            }
        }
    }

    private void entry(UnknownFieldSet entry, int level) {
        String name = scalar(bytes(entry, 1));
        if (bytes(entry, 2).isEmpty()) {
            line(level, name, "\"\"");
        } else {
            parts(name, entry.getField(2).getLengthDelimitedList(), level);
        }
    }

    /** What is no text for people and reads as a message is one. */
    private static Optional<UnknownFieldSet> message(ByteString bytes, int level) {
        boolean isText = !isBinary(bytes) && !bytes.toStringUtf8().startsWith("\n");
        if (isText || level >= Formats.DEEPEST) {
            return Optional.empty();
        }
        try {
            return Optional.of(UnknownFieldSet.parseFrom(bytes));
        } catch (InvalidProtocolBufferException _) {
            return Optional.empty();
        }
    }

    private static boolean isBinary(ByteString bytes) {
        return !bytes.isValidUtf8() || UNREADABLE.matcher(bytes.toStringUtf8()).find();
    }

    /** Maps are lists of names with their values. */
    private static boolean isEntry(Optional<UnknownFieldSet> message) {
        return message.filter(entry -> entry.asMap().size() == 2
                        && entry.getField(1).getLengthDelimitedList().size() == 1
                        && entry.getField(2).getLengthDelimitedList().size() == 1
                        && !isBinary(bytes(entry, 1)))
                .isPresent();
    }

    private static String time(UnknownFieldSet time) {
        List<Long> seconds = time.getField(1).getVarintList();
        return seconds.isEmpty()
                ? ""
                : Instant.ofEpochSecond(seconds.getFirst()).toString();
    }

    private void text(int level, String name, ByteString bytes) {
        String text = bytes.toStringUtf8();
        if (isBinary(bytes) || !text.contains("\n")) {
            line(level, name, scalar(bytes));
            return;
        }
        line(level, name, text.endsWith("\n") ? "|" : "|-");
        text.lines().forEach(line -> out.repeat("  ", level + 1).append(line).append('\n'));
    }

    private void line(int level, String name, String value) {
        out.repeat("  ", level)
                .append(name)
                .append(value.isEmpty() ? ":" : ": ")
                .append(value)
                .append('\n');
    }

    private static String scalar(ByteString bytes) {
        String text = bytes.toStringUtf8();
        if (isBinary(bytes)) {
            return "!!binary "
                    + ByteSpelling.BASE64.spell(Bytes.of(bytes.toByteArray())).replace("\n", "");
        }
        return PLAIN.matcher(text).matches()
                ? text
                : "\"" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\t", "\\t") + "\"";
    }
}
