package io.e3fx.app;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.e3fx.app.page.AppCommand;
import io.e3fx.app.ui.FxExtension;
import io.e3fx.client.http.Request;
import io.e3fx.messages.DefragmentRequest;
import io.e3fx.testkit.SentRequest;
import io.e3fx.testkit.TestMember;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javafx.scene.input.Clipboard;

/** Collects what the cluster has received for one action, and compares it with the lines that Copy list has for that time. */
public final class ReceivedChange {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss xxx");

    /** More keys may be summarized by their number. */
    private static final int MAX_NAMED_KEYS = 10;

    /** A shorter value may be part of a line by chance. */
    private static final int MIN_SECRET_LENGTH = 6;

    private final String action;
    private final Instant start;
    private final List<TestMember> members;
    private final Set<String> keys = new LinkedHashSet<>();
    private final Set<String> leases = new LinkedHashSet<>();
    private final Set<String> names = new LinkedHashSet<>();
    private final Set<String> secrets = new LinkedHashSet<>();

    public ReceivedChange(String action, Instant start, List<TestMember> members) {
        this.action = action;
        this.start = start.truncatedTo(ChronoUnit.SECONDS);
        this.members = members;
    }

    /** Returns the lines that Copy list copies, oldest first and without the heading. */
    public static List<String> copyList(KitDriver driver) {
        driver.choose(AppCommand.KEYS_PAGE);
        driver.click("My changes");
        driver.click("#changeLog-copy");
        return FxExtension.onFx(() -> Clipboard.getSystemClipboard().getString())
                .lines()
                .skip(1)
                .toList();
    }

    public synchronized void add(SentRequest write) {
        write.message().ifPresentOrElse(this::add, () -> addV2(write));
        if (write.message().orElse(null) instanceof DefragmentRequest) {
            names.add(write.member().name());
        }
    }

    private void addV2(SentRequest write) {
        Request request = Request.parse(write.method(), write.target(), Optional.of(write.body()));
        keys.add(request.path().replaceFirst("^/v2/keys", ""));
        if (request.body().orElseThrow() instanceof Request.Body.Form(var form)) {
            secrets.add(form.getOrDefault("value", ""));
        }
    }

    private void add(Message request) {
        request.getAllFields().forEach((field, value) -> {
            for (Object one : value instanceof List<?> list ? list : List.of(value)) {
                add(field, one);
            }
        });
    }

    private void add(FieldDescriptor field, Object value) {
        String text = value instanceof ByteString bytes ? bytes.toStringUtf8() : value.toString();
        String message = field.getContainingType().getName();
        switch (field.getName()) {
            // The app's transactions write only if their comparisons hold.
            case "success", "request_put", "request_delete_range", "request_txn", "perm" -> add((Message) value);
            // A deleted prefix may be named by its directory, or by its keys.
            case "key" -> keys.add(message.equals("DeleteRangeRequest") ? text.replaceFirst("/$", "") : text);
            case "value", "password" -> secrets.add(text);
            case "name", "user", "role", "revision", "peerURLs", "alarm" -> names.add(text);
            case "ID" -> (message.startsWith("Lease") ? leases : names).add(Long.toHexString((Long) value));
            case "memberID", "targetID" -> names.add(memberName((Long) value));
            default -> {}
        }
    }

    private String memberName(long id) {
        return members.stream()
                .filter(member -> member.id().toString().equals(Long.toHexString(id)))
                .findFirst()
                .orElseThrow()
                .name();
    }

    /** Says what is wrong with the copied lines from this action's start until that of the next. */
    public synchronized Optional<String> fault(List<String> copied, Optional<ReceivedChange> next) {
        Instant end = next.map(change -> change.start).orElse(Instant.MAX);
        String lines = copied.stream()
                .map(line -> line.split("  ", 2))
                .filter(parts -> isBetween(OffsetDateTime.parse(parts[0], TIME).toInstant(), end))
                .map(parts -> parts[1].replace("/v2/keys/", "/"))
                .collect(Collectors.joining("\n"));
        List<String> faults = new ArrayList<>();
        if (lines.isEmpty()) {
            faults.add("has no line");
        }
        required().stream().filter(name -> !hasWord(lines, name)).forEach(name -> faults.add("omits " + name));
        secrets.stream()
                .filter(secret -> secret.length() >= MIN_SECRET_LENGTH && lines.contains(secret))
                .filter(secret -> keys.stream().noneMatch(key -> key.contains(secret)))
                .forEach(secret -> faults.add("reveals " + secret));
        return faults.isEmpty() ? Optional.empty() : Optional.of(action + " " + faults + ": " + lines);
    }

    private boolean isBetween(Instant at, Instant end) {
        return !at.isBefore(start) && at.isBefore(end);
    }

    private List<String> required() {
        List<String> required = new ArrayList<>(names);
        required.addAll(keys.size() > MAX_NAMED_KEYS ? Set.of(keys.size() + " keys") : keys);
        // A lease that comes with a key is only the means to give it a TTL.
        required.addAll(keys.isEmpty() ? leases : Set.of());
        return required;
    }

    private static boolean hasWord(String lines, String word) {
        return Pattern.compile("(?<![\\w/])0*" + Pattern.quote(word) + "(?!\\w)")
                .matcher(lines)
                .find();
    }
}
