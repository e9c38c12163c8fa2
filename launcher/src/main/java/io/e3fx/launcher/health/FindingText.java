package io.e3fx.launcher.health;

import io.e3fx.client.maintenance.Maintenance.Alarm;
import io.e3fx.client.tls.Validity;
import io.e3fx.text.Sizes;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * The display text of a finding.
 *
 * @param cause identifies the problem; it stays the same even if the details of the finding change
 */
public record FindingText(String cause, Finding finding, String title, String remedy) {

    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

    /** The resource bundle that holds the texts. */
    public static final String BUNDLE = "io.e3fx.launcher.health.findings";

    /** Looks up a text of {@link #BUNDLE} and fills in its placeholders. */
    @FunctionalInterface
    public interface Texts {
        String get(String name, Object... arguments);
    }

    public static FindingText of(Finding finding, Instant now, Texts texts) {
        Words words = new Words(finding, texts);
        return switch (finding) {
            case Finding.NoQuorum(int responding, int voters) ->
                words.of("noQuorum", responding, voters, voters / 2 + 1);
            case Finding.AlarmActive(Alarm.Kind kind, var members) ->
                members.isEmpty() ? words.withRemedy(kind.name(), "unnamed") : words.of(kind.name(), list(members));
            case Finding.DifferentClusters(var clusters) ->
                words.of(
                        "differentClusters",
                        clusters.stream().map(String::valueOf).collect(Collectors.joining(" \u2260 ")));
            case Finding.SeveralLeaders(var members) -> words.of("severalLeaders", list(members));
            case Finding.ReadsFail reads -> words.of("readsFail", list(reads.members()), reads.problem());
            case Finding.CommitsFail(String problem) -> words.of("commitsFail", problem);
            case Finding.Diverged(var revisions) ->
                words.of(
                        "diverged",
                        list(revisions.entrySet().stream()
                                .map(member -> member.getValue() + " (" + member.getKey() + ")")
                                .toList()));
            case Finding.UnknownErrors(var errors) -> words.of("unknownErrors", String.join("; ", errors));
            case Finding.NearQuota full ->
                words.of(
                        "nearQuota",
                        full.member(),
                        full.percent(),
                        Sizes.text(full.bytes()),
                        Sizes.text(full.quotaBytes()),
                        Sizes.text(full.bytesInUse()));
            case Finding.DiskFull _ -> words.of("diskFull");
            case Finding.Fragmented(var members) -> words.of("fragmented", list(members));
            case Finding.UnequalQuotas(var quotas) ->
                words.of(
                        "unequalQuotas",
                        list(quotas.entrySet().stream()
                                .map(group -> quota(group.getKey(), texts) + " (" + list(group.getValue()) + ")")
                                .toList()),
                        MemberQuotas.flag(Collections.max(quotas.keySet())));
            case Finding.Uncompacted(long revision, long bytesInUse) ->
                words.of("uncompacted", revision, Sizes.text(bytesInUse));
            case Finding.TwoVoters _ -> words.of("twoVoters");
            case Finding.BrokenLinks(var pairs) -> words.of("brokenLinks", list(pairs));
            case Finding.OneWayLinks(String member, var peers) -> words.ofMember("oneWayLinks", member, list(peers));
            case Finding.Impaired(String member, KnownCause cause) -> words.ofMember("impaired." + cause, member);
            case Finding.Replaced(var members) -> words.of("replaced", list(members));
            case Finding.Waiting(var members) -> words.of("waiting", list(members));
            case Finding.Down(var members) -> words.of("down", list(members));
            case Finding.Unreachable(var members, var route, var advertised, boolean areRunning, var _) ->
                words.of(
                        "unreachable." + (route.isShared() ? "SHARED" : route),
                        list(members),
                        list(advertised),
                        texts.get(areRunning ? "health.unreachable.running" : "health.unreachable.unknown"));
            case Finding.EnteredAddressesSilent(var members, var addresses, var _) ->
                words.of("enteredSilent", list(members), list(addresses));
            case Finding.Unresponsive(var members) -> words.of("unresponsive", list(members));
            case Finding.AdvertisedUrlsUnreachable(var members, var entered, var advertised) ->
                words.of("enteredOnly", list(members), list(entered), list(advertised));
            case Finding.Unstarted(var members, boolean areLearners) ->
                words.of(areLearners ? "unstartedLearner" : "unstarted", list(members));
            case Finding.Learners(var members) -> words.of("learners", list(members));
            case Finding.Isolated(var members) -> words.of("isolated", list(members));
            case Finding.Lagging(String member, long entries) -> words.ofMember("lagging", member, entries);
            case Finding.FrequentElections(int count) ->
                words.of("elections", count, HealthHistory.ELECTION_WINDOW.toMinutes());
            case Finding.PastElections(String member, long count, Instant start) ->
                words.of("pastElections", member, count, time(start));
            case Finding.Restarts(String member, int count) ->
                words.ofMember("restarts", member, count, HealthHistory.ELECTION_WINDOW.toMinutes());
            case Finding.Descriptors used -> words.ofMember("descriptors", used.member(), used.open(), used.max());
            case Finding.Certificate certificate -> certificate(certificate, now, words);
            case Finding.HandshakeFails(String member, String problem) -> words.ofMember("handshake", member, problem);
            case Finding.Slow slow -> words.of("slow." + slow.signal(), list(slow.members()), slow.worst());
            case Finding.MixedVersions(var versions) ->
                words.of(
                        "versions",
                        list(versions.entrySet().stream()
                                .map(version -> version.getKey() + " (" + list(version.getValue()) + ")")
                                .toList()));
            case Finding.DowngradeEnabled(String target) -> words.of("downgrade", target);
            case Finding.Compared(long revision, var groups) ->
                words.of(
                        groups.size() > 1 ? "inconsistent" : "consistent",
                        revision,
                        groups.stream().map(FindingText::list).collect(Collectors.joining(" \u2260 ")));
            case Finding.Unchecked(Finding.Check check, var members) -> words.of("unchecked." + check, list(members));
        };
    }

    /** Returns the {@link #cause} of the finding's text. */
    static String causeOf(Finding finding) {
        return of(finding, Instant.EPOCH, (_, _) -> "").cause();
    }

    public boolean offersReclaim() {
        return finding instanceof Finding.NearQuota
                || finding instanceof Finding.DiskFull
                || (finding instanceof Finding.AlarmActive alarmed && alarmed.kind() == Alarm.Kind.NOSPACE);
    }

    private static String list(List<String> members) {
        return String.join(", ", members);
    }

    private static String quota(long bytes, Texts texts) {
        return bytes == Long.MAX_VALUE ? texts.get("health.unequalQuotas.disabled") : Sizes.text(bytes);
    }

    /** Formats a time as the findings show it. */
    public static String time(Instant instant) {
        return TIME.format(instant.atZone(ZoneId.systemDefault()));
    }

    private static FindingText certificate(Finding.Certificate found, Instant now, Words words) {
        String cause = found.role().name().toLowerCase(Locale.ROOT) + "Certificate";
        Validity validity = found.validity();
        // The texts choose between "expires" (0), "expired" (1) and "not valid until" (2).
        if (validity.notBefore().isAfter(now)) {
            return words.of(cause, time(validity.notBefore()), 2, list(found.names()));
        }
        return words.of(
                cause, time(validity.notAfter()), validity.notAfter().isBefore(now) ? 1 : 0, list(found.names()));
    }

    private record Words(Finding finding, Texts texts) {
        FindingText withRemedy(String cause, String remedy) {
            return new FindingText(
                    cause, finding, texts.get("health." + cause), texts.get("health." + cause + ".remedy." + remedy));
        }

        /** For a finding that each member can have separately. The first argument is the member. */
        FindingText ofMember(String cause, Object... messageArguments) {
            FindingText text = of(cause, messageArguments);
            return new FindingText(cause + "-" + messageArguments[0], finding, text.title(), text.remedy());
        }

        FindingText of(String cause, Object... messageArguments) {
            return new FindingText(
                    cause,
                    finding,
                    texts.get("health." + cause, messageArguments),
                    texts.get("health." + cause + ".remedy", messageArguments));
        }
    }
}
