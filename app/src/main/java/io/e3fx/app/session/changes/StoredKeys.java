package io.e3fx.app.session.changes;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.keyspace.task.WrittenKeys;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The written keys at the start of a line's subject. Format 1 has no field for them, and earlier releases show this text
 * as it is: {@code cdf818194e3a8c32 from 140, 2 in "/bakery/": "rye" "spelt"; }.
 */
final class StoredKeys {

    /** Leaves most of the subject to the names. */
    private static final int MAX_DIRECTORY_LENGTH = 300;

    private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"");
    private static final Pattern START =
            Pattern.compile("(\\w*) from (\\d{1,18}), (\\d{1,9}) in (%1$s):((?: %1$s)*+); ".formatted(QUOTED));

    /** A subject, split into its keys, their cluster and the remaining text. */
    record Parsed(WrittenKeys keys, String clusterId, String rest) {}

    private StoredKeys() {}

    /** Returns as many names as fit into this length, and in place of their prefix their directory. */
    static WrittenKeys fitted(WrittenKeys keys, String clusterId, char separator, int maxLength) {
        Bytes directory = keys.prefix().slice(0, keys.prefix().lastIndexOf(separator) + 1);
        while (directory.quoted().length() > MAX_DIRECTORY_LENGTH) {
            directory =
                    directory.slice(0, directory.slice(0, directory.size() - 1).lastIndexOf(separator) + 1);
        }
        int length = text(with(keys, directory, List.of()), clusterId).length();
        List<Key> named = new ArrayList<>();
        for (Key key : keys.named()) {
            length += name(key, directory).length();
            if (length > maxLength) {
                break;
            }
            named.add(key);
        }
        return with(keys, directory, named);
    }

    private static WrittenKeys with(WrittenKeys keys, Bytes directory, List<Key> named) {
        return new WrittenKeys(named, keys.count(), directory, keys.firstRevision(), keys.lastRevision());
    }

    private static String name(Key key, Bytes directory) {
        return " " + key.bytes().slice(directory.size(), key.bytes().size()).quoted();
    }

    static String text(WrittenKeys keys, String clusterId) {
        if (keys.count() == 0) {
            return "";
        }
        String names =
                keys.named().stream().map(key -> name(key, keys.prefix())).collect(Collectors.joining());
        return clusterId + " from " + keys.firstRevision() + ", " + keys.count() + " in "
                + keys.prefix().quoted() + ":" + names + "; ";
    }

    static Parsed parse(String subject, long lastRevision) {
        Matcher start = START.matcher(subject);
        if (!start.lookingAt()) {
            return new Parsed(WrittenKeys.NONE, "", subject);
        }
        Bytes directory = Bytes.parse(start.group(4));
        List<Key> named = QUOTED.matcher(start.group(5))
                .results()
                .map(name -> new Key(directory.concat(Bytes.parse(name.group()))))
                .toList();
        int count = Integer.parseInt(start.group(3));
        var keys = new WrittenKeys(named, count, directory, Long.parseLong(start.group(2)), lastRevision);
        return new Parsed(keys, start.group(1), subject.substring(start.end()));
    }
}
