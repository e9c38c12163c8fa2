package io.e3fx.app.paste;

import static io.e3fx.testkit.ExternalProgram.BASH;
import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.keyspace.formats.ImportSource;
import io.e3fx.keyspace.formats.Loss;
import io.e3fx.testkit.Needs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs random scripts in bash, with a stand-in for etcdctl that only records, and compares what a paste offers.
 *
 * <p>The properties {@code e3fx.scripts.seed} and {@code e3fx.scripts.seeds} repeat or extend a run.
 */
@Needs(BASH)
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "needs a POSIX bash")
class PastedPutsBashTest {

    /** Rejects wrong arguments, except after {@code set -e}, where the reader assumes that commands succeed. */
    private static final String ETCDCTL = """
            #!/bin/sh
            address=%s status=${REJECTED:-1}
            case $1 in --endpoints=*) address=${1#*=}; shift;; esac
            case $1$# in
            put2) value=$(cat; echo .); set -- put "$2" "${value%%.}"; [ -n "$3" ] || exit $status;;
            put3 | del2 | del3) ;;
            endpoint2) exit 0;;
            *) exit $status;;
            esac
            [ -n "$2" ] || exit $status
            printf '%%s\\000%%s\\000%%s\\000%%s\\000' "$address" "$1" "$2" "$3" >&9
            """.formatted(RandomScript.OWN);

    /** The pipe stays open until a script's background jobs have ended. */
    private static final String RUN_ALL =
            "for s in *.sh; do \"$BASH\" \"$s\" 9>&1 >/dev/null 2>&1 </dev/null | cat >\"$s.log\"; done";

    /** The key that another script writes, which the reader cannot see. */
    private static final String UNSEEN = "/unseen";

    private static final Pattern LINES = Pattern.compile("lines? (\\d+)(?: to (\\d+))?");

    private record Call(boolean isHere, boolean isPut, String key, String value) {}

    @TempDir
    Path folder;

    private final Texts texts = Texts.load();

    @Test
    void selectsOnlyWhatBashLeavesAndListsOrCountsEveryPut() throws Exception {
        long first = Long.getLong("e3fx.scripts.seed", 1);
        int count = Integer.getInteger("e3fx.scripts.seeds", 80);
        for (long seed = first; seed < first + count; seed++) {
            Files.writeString(folder.resolve(seed + ".sh"), RandomScript.of(seed));
        }
        runAll(count);

        SoftAssertions softly = new SoftAssertions();
        int selectedCount = 0;
        for (long seed = first; seed < first + count; seed++) {
            selectedCount += check(seed, softly);
        }
        softly.assertAll();
        assertThat(selectedCount).as("the selected keys").isGreaterThan(count / 2);
    }

    private void runAll(int count) throws Exception {
        Path bin = Files.createDirectory(folder.resolve("bin"));
        assertThat(Files.writeString(bin.resolve("etcdctl"), ETCDCTL).toFile().setExecutable(true))
                .isTrue();
        Files.writeString(folder.resolve(".env"), "A=/g\nC=/b\n");
        Files.writeString(folder.resolve("more"), "etcdctl put " + UNSEEN + " 1\n");
        Files.writeString(folder.resolve("lib"), "put() { etcdctl put \"/staging$1\" \"$2\"; }\n");
        ProcessBuilder builder = new ProcessBuilder(BASH.path(), "-c", RUN_ALL)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        builder.environment().clear();
        builder.environment().putAll(Map.of("PATH", bin + ":" + System.getenv("PATH"), "HOME", "/home"));
        Process bash = builder.start();
        try {
            assertThat(bash.waitFor(60L + count, TimeUnit.SECONDS)).isTrue();
        } finally {
            bash.descendants().forEach(ProcessHandle::destroyForcibly);
            bash.destroyForcibly();
        }
    }

    /** Returns the number of keys that are selected at first, or only wait for their defaults to be confirmed. */
    private int check(long seed, SoftAssertions softly) throws Exception {
        String script = RandomScript.of(seed);
        ImportSource.Parsed parsed =
                PastedPuts.read(script, false, new TabAddresses(Endpoint.parseList(RandomScript.OWN)), texts);
        Map<String, String> offered = new HashMap<>();
        parsed.entries()
                .forEach(key -> offered.put(key.name().text(), key.value().text()));
        List<Call> calls = calls(seed);
        // Bash runs without variables here, so the defaults, which the user has to confirm, must be right too.
        boolean isPlain = parsed.losses().names().getOrDefault(Loss.UNFOLLOWED, List.of()).stream()
                .allMatch(doubt -> doubt.contains("takes the default of"));
        Map<String, String> selected = isPlain ? offered : Map.of();
        Map<String, String> left = left(calls, parsed.losses().count(Loss.OTHER_ADDRESS) == 0);
        selected.forEach((key, value) -> softly.assertThat(value)
                .as("%s with seed %d:%n%s", key, seed, script)
                .isEqualTo(left.get(key)));
        List<String> named = new ArrayList<>(parsed.losses().names().getOrDefault(Loss.PUT, List.of()));
        named.addAll(parsed.losses().names().getOrDefault(Loss.VALUES, List.of()));
        for (Call call : calls) {
            if (call.key().endsWith(UNSEEN)) {
                softly.assertThat(isPlain)
                        .as("plain with seed %d:%n%s", seed, script)
                        .isFalse();
            } else if (call.isPut() && !call.value().equals(offered.get(call.key()))) {
                softly.assertThat(isNamed(call, script, named) || (!isPlain && isListed(call, offered)))
                        .as("%s in %s or %s with seed %d:%n%s", call, offered, named, seed, script)
                        .isTrue();
            }
        }
        return selected.size();
    }

    /** A put that is not selected is listed as written, although a function or a loop may change its words. */
    private static boolean isListed(Call call, Map<String, String> offered) {
        Matcher tag = RandomScript.TAG.matcher(call.value());
        return tag.find() && offered.values().stream().anyMatch(value -> value.contains(tag.group()));
    }

    private List<Call> calls(long seed) throws Exception {
        String[] fields = Files.readString(folder.resolve(seed + ".sh.log")).split("\0", -1);
        List<Call> calls = new ArrayList<>();
        for (int i = 0; i + 4 < fields.length; i += 4) {
            calls.add(new Call(
                    fields[i].equals(RandomScript.OWN), fields[i + 1].equals("put"), fields[i + 2], fields[i + 3]));
        }
        return calls;
    }

    private static Map<String, String> left(List<Call> calls, boolean isHere) {
        Map<String, String> keys = new HashMap<>();
        for (Call call : calls) {
            if (call.isHere() != isHere) {
                continue;
            }
            if (call.isPut()) {
                keys.put(call.key(), call.value());
            } else if (call.key().equals("--prefix")) {
                keys.keySet().removeIf(key -> key.startsWith(call.value()));
            } else {
                keys.remove(call.key());
            }
        }
        return keys;
    }

    /** Whether a skipped put names the line that has the call's tag. Any will do if a function has dropped the tag. */
    private static boolean isNamed(Call call, String script, List<String> skipped) {
        Matcher tag = RandomScript.TAG.matcher(call.key() + " " + call.value());
        if (!tag.find()) {
            return !skipped.isEmpty();
        }
        String before = script.substring(0, script.indexOf(tag.group()));
        // The put of an alias is counted where it is defined, on the line above its use.
        int line = before.split("\n", -1).length - (before.endsWith("\np ") ? 1 : 0);
        return skipped.stream()
                .map(LINES::matcher)
                .filter(Matcher::lookingAt)
                .anyMatch(range -> Integer.parseInt(range.group(1)) <= line
                        && line <= Integer.parseInt(range.group(range.group(2) == null ? 1 : 2)));
    }
}
