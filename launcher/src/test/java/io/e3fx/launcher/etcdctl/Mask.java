package io.e3fx.launcher.etcdctl;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Masks the cluster-specific parts of v3 output (IDs, terms, versions, sizes and times) and the Go client's log lines.
 */
final class Mask {

    private static final Pattern JSON_NUMBER = Pattern.compile(
            "(\"(?:cluster_id|member_id|raft_term|lease|ID|id|leader|dbSize(?:InUse)?|raft[A-Z]\\w+)\":)[0-9]+");
    private static final Pattern FIELD =
            Pattern.compile("(\"(?:ClusterID|MemberID|RaftTerm|Lease|ID|Leader|DBSize|Raft\\w*Index)\" : )[1-9][0-9]*");
    private static final Pattern STATUS =
            Pattern.compile("[0-9.]+ k?B([ ,|]+(?:true|false)[ ,|]+(?:true|false))(?:[ ,|]+[0-9]+){3}");
    private static final Pattern ID = Pattern.compile(" *(?:[$][A-Z]+[0-9]?\\b|\\b[0-9a-f]{12,16}\\b)");
    private static final Pattern TIME = Pattern.compile("[0-9.]+(?:µs|ms|s)\\b");
    private static final Pattern TOOK = Pattern.compile("(?:took\":\"|took = |true +[|] +).*");
    private static final Pattern VERSION = Pattern.compile("\\b3[.][4-6][.][0-9]+\\b");
    private static final Pattern TABLE_ROW = Pattern.compile("(?m)^[+|].*$");

    private Mask() {}

    static ProgramOutcome of(ProgramOutcome outcome) {
        String out = JSON_NUMBER.matcher(asciiTables(outcome.out())).replaceAll("$1N");
        // Drop this etcd 3.6 field, which e3fx members send and the older reference etcd does not.
        out = out.replaceAll(",\"dbSizeQuota\":[0-9]+", "");
        out = FIELD.matcher(out).replaceAll("$1N");
        out = STATUS.matcher(out).replaceAll("SIZE$1 TERM INDEX INDEX");
        out = VERSION.matcher(out).replaceAll("VERSION");
        out = ID.matcher(out).replaceAll(" ID");
        out = TABLE_ROW.matcher(out).replaceAll(Mask::narrow);
        String err = outcome.err()
                .lines()
                .filter(line -> !line.startsWith("{\"level\":"))
                .filter(line -> !line.startsWith("In etcd v3.6, "))
                .collect(Collectors.joining("\n"));
        return new ProgramOutcome(outcome.status(), withoutTimes(out), withoutTimes(err));
    }

    /** Replaces the box-drawing characters that Debian's build of etcdctl 3.5 uses in tables. */
    static String asciiTables(String text) {
        return text.replace('─', '-').replace('│', '|').replaceAll("[┌┬┐├┼┤└┴┘]", "+");
    }

    private static String withoutTimes(String text) {
        return TOOK.matcher(text)
                .replaceAll(match ->
                        Matcher.quoteReplacement(TIME.matcher(match.group()).replaceAll("TIME")));
    }

    /** Normalizes column widths, which depend on the masked content. */
    private static String narrow(MatchResult row) {
        return Matcher.quoteReplacement(row.group().replaceAll(" +", " ").replaceAll("-+", "-"));
    }
}
