package io.e3fx.node.storage;

import io.e3fx.files.AtomicFile;
import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.InitialMembers;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.cluster.Membership;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The identity of the member that owns a data directory. It is created on the first start. Later starts ignore the
 * {@code --initial-*} flags, as in etcd (see its "Clustering Guide").
 *
 * @param joinedMemberId the member's ID if it joined an existing cluster; empty for an initial member
 * @param dataId distinguishes this directory from others of the same member
 * @param incarnation a number that increases with every start, to distinguish this run's batches from earlier ones. It
 *     is the start time in milliseconds, but at least the previous incarnation plus one.
 */
public record Identity(
        String name,
        InitialMembers initialMembers,
        Optional<MemberId> joinedMemberId,
        DataId dataId,
        long incarnation) {
    private static final String INITIAL_MEMBER_PREFIX = "founder.";
    private static final String RESTORED_ID_PREFIX = "restored-id.";
    private static final String RESTORED_DIGEST = "restored-digest";

    public Identity {
        if (joinedMemberId.isEmpty() && !initialMembers.peerUrlsByName().containsKey(name)) {
            throw new IllegalArgumentException("member " + name + " is not among the initial members "
                    + initialMembers.peerUrlsByName().keySet());
        }
    }

    public Membership initialMembership() {
        return initialMembers.membership();
    }

    public MemberId memberId() {
        return joinedMemberId.orElseGet(() -> initialMembers.id(name));
    }

    /** Whether this member was bootstrapped from etcd's files in its own data directory. */
    boolean isRestored() {
        return joinedMemberId.isEmpty() && initialMembers.restore().isPresent();
    }

    Identity startedAt(long nowMillis) {
        return new Identity(name, initialMembers, joinedMemberId, dataId, Math.max(incarnation + 1, nowMillis));
    }

    /**
     * Reads an identity file.
     *
     * @return empty if the file does not exist
     * @throws IOException if the file is unreadable or corrupt
     */
    static Optional<Identity> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        Properties properties = new Properties();
        try (InputStream in = Files.newInputStream(file)) {
            properties.load(new StringReader(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
            SortedMap<String, List<MemberUrl>> initialMembers = new TreeMap<>();
            for (String key : properties.stringPropertyNames()) {
                if (key.startsWith(INITIAL_MEMBER_PREFIX)) {
                    initialMembers.put(
                            key.substring(INITIAL_MEMBER_PREFIX.length()), urls(properties.getProperty(key)));
                }
            }
            long incarnation = Long.parseLong(requiredProperty(properties, "incarnation"));
            Optional<MemberId> joinedMemberId = Optional.ofNullable(properties.getProperty("member"))
                    .map(text -> valid(MemberId.parse(text), "member"));
            return Optional.of(new Identity(
                    requiredProperty(properties, "name"),
                    initialMembers(properties, initialMembers),
                    joinedMemberId,
                    valid(DataId.parse(requiredProperty(properties, "data")), "data"),
                    incarnation));
        } catch (IllegalArgumentException e) {
            throw new UnusableDataException(file + " is corrupt: " + e.getMessage(), e);
        }
    }

    private static InitialMembers initialMembers(Properties properties, SortedMap<String, List<MemberUrl>> urls) {
        String digest = properties.getProperty(RESTORED_DIGEST);
        if (digest == null) {
            return new InitialMembers(requiredProperty(properties, "token"), urls);
        }
        Map<String, MemberId> ids = new TreeMap<>();
        for (String name : urls.keySet()) {
            String key = RESTORED_ID_PREFIX + name;
            ids.put(name, valid(MemberId.parse(requiredProperty(properties, key)), key));
        }
        return new InitialMembers(
                "", urls, Optional.of(new InitialMembers.Restore(ids, Long.parseUnsignedLong(digest, 16))));
    }

    void write(Path file) throws IOException {
        Map<String, String> properties = new TreeMap<>();
        properties.put("name", name);
        // Without a token, earlier releases reject the file instead of deriving wrong IDs.
        initialMembers
                .restore()
                .ifPresentOrElse(
                        restore -> {
                            properties.put(RESTORED_DIGEST, Long.toHexString(restore.stateDigest()));
                            restore.idsByName()
                                    .forEach((member, id) -> properties.put(RESTORED_ID_PREFIX + member, id.text()));
                        },
                        () -> properties.put("token", initialMembers.token()));
        properties.put("incarnation", Long.toString(incarnation));
        properties.put("data", dataId.text());
        joinedMemberId.ifPresent(id -> properties.put("member", id.text()));
        initialMembers
                .peerUrlsByName()
                .forEach((memberName, urls) -> properties.put(
                        INITIAL_MEMBER_PREFIX + memberName,
                        urls.stream().map(MemberUrl::text).collect(Collectors.joining(","))));
        StringBuilder text = new StringBuilder("# Whose data this is. Written by the member; not to be edited.\n");
        properties.forEach((key, value) -> text.append(escaped(key, "=:#!"))
                .append('=')
                .append(escaped(value, ""))
                .append('\n'));
        AtomicFile.write(file, text.toString());
    }

    private static String requiredProperty(Properties properties, String key) {
        String value = properties.getProperty(key);
        if (value == null) {
            throw new IllegalArgumentException(key + " is missing");
        }
        return value;
    }

    private static <T> T valid(Optional<T> value, String key) {
        return value.orElseThrow(() -> new IllegalArgumentException(key + " is not a valid ID"));
    }

    private static List<MemberUrl> urls(String text) {
        return Arrays.stream(text.split(",")).map(MemberUrl::new).toList();
    }

    /** Escapes text for {@link Properties#load}, since a name may contain any character. */
    private static String escaped(String text, String special) {
        StringBuilder escaped = new StringBuilder();
        text.chars().forEach(c -> {
            if (c <= ' ' || c > '~' || c == '\\' || special.indexOf(c) >= 0) {
                escaped.append(String.format(Locale.ROOT, "\\u%04x", c));
            } else {
                escaped.append((char) c);
            }
        });
        return escaped.toString();
    }
}
