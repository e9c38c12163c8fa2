package io.e3fx.app.cluster.members;

import io.e3fx.app.ui.Texts;
import io.e3fx.client.members.MemberRoute;
import io.e3fx.client.members.ObservedMember;
import io.e3fx.client.tls.CertificateChain;
import io.e3fx.client.tls.TlsHandshake;
import io.e3fx.launcher.health.FindingText;
import io.e3fx.launcher.health.MemberFacts;
import io.e3fx.text.Sizes;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One row of the member table. It shows only values that the member has reported, never estimates.
 *
 * @param isHalted whether the process is known not to run, which the last poll may not have noticed yet
 */
record MemberRow(
        ObservedMember member,
        boolean isHalted,
        MemberAppearance appearance,
        OptionalLong lag,
        Optional<MemberFacts> facts,
        Texts texts) {

    static final String NOTHING = "\u2013";

    /** What the table shows. It omits what differs in every poll, such as the latency, so equal rows are not redrawn. */
    record Cells(String id, MemberAppearance appearance, OptionalDouble usage, Map<MemberColumn, String> texts) {
        String text(MemberColumn column) {
            return texts.getOrDefault(column, NOTHING);
        }
    }

    Cells cells() {
        Map<MemberColumn, String> all = Stream.of(MemberColumn.values())
                .collect(Collectors.toUnmodifiableMap(column -> column, column -> column.text(this)));
        return new Cells(member.id(), appearance, usage(), all);
    }

    /** The address that is used or tried from this computer. */
    String address() {
        return member.clientUrl()
                .map(URI::toString)
                .orElse(member.route().kind() == MemberRoute.Kind.ADVERTISED ? clientUrls() : NOTHING);
    }

    /** Returns the text of the member's role. An unavailable learner is shown as "learner" followed by its state. */
    String role() {
        String learner = texts.get("role.learner");
        return member.isLearner() && !appearance.label().equals(learner)
                ? learner + " \u00b7 " + appearance.label()
                : appearance.label();
    }

    String clientUrls() {
        return urls(member.route().advertised());
    }

    String peerUrls() {
        return urls(member.route().peerUrls());
    }

    boolean usesTls() {
        return Stream.of(
                        member.clientUrl().stream().toList(),
                        member.route().advertised(),
                        member.route().peerUrls())
                .flatMap(List::stream)
                .anyMatch(url -> "https".equals(url.getScheme()));
    }

    String serverExpiry() {
        return expiry(facts.flatMap(known -> known.certificates().server()).map(TlsHandshake.Presented::chain));
    }

    String peerExpiry() {
        return expiry(facts.flatMap(known -> known.certificates().peer()));
    }

    private static String expiry(Optional<CertificateChain> chain) {
        return chain.map(known -> FindingText.time(known.leaf().validity().notAfter()))
                .orElse(NOTHING);
    }

    /** Describes the member with a line for each known value, including those that a narrow table omits. */
    String report() {
        Stream<MemberColumn> identifying = Stream.of(MemberColumn.ID, MemberColumn.ADDRESS, MemberColumn.VERSION);
        Stream<Map.Entry<String, String>> columns = Stream.concat(identifying, MemberColumn.optional())
                .distinct()
                .map(column -> Map.entry(column.key, column.text(this)));
        return Stream.concat(columns, Stream.of(Map.entry("certificate", serverExpiry())))
                .filter(field -> !field.getValue().equals(NOTHING))
                .map(field -> "\n  "
                        + texts.get("members.chip", texts.get("members.column." + field.getKey()), field.getValue()))
                .collect(Collectors.joining("", texts.get("members.chip", member.name(), role()), ""));
    }

    String quota() {
        if (quotaBytes().isEmpty()) {
            return texts.get("members.quota.unknown");
        }
        return quotaBytes().getAsLong() == Long.MAX_VALUE ? texts.get("members.quota.none") : size(quotaBytes());
    }

    /** The database size as a share of the quota; empty if either is unknown or the quota is disabled. */
    OptionalDouble usage() {
        long quota = quotaBytes().orElse(Long.MAX_VALUE);
        return member.dbSizeBytes().stream()
                .filter(_ -> quota != Long.MAX_VALUE)
                .mapToDouble(bytes -> (double) bytes / quota)
                .findFirst();
    }

    String database() {
        if (member.dbSizeBytes().isEmpty()) {
            return NOTHING;
        }
        String size = size(member.dbSizeBytes());
        return usage().isPresent()
                ? texts.get("members.usage", size, quota(), (long) (100 * usage().getAsDouble()))
                : texts.get("members.size", size, quota());
    }

    String latency() {
        return member.latency()
                .map(time -> time.toMillis() < 1 ? "< 1 ms" : time.toMillis() + " ms")
                .orElse(NOTHING);
    }

    /** Formats a number that is valid only while the member runs. */
    String current(OptionalLong number) {
        return number.isPresent() && !isHalted ? Texts.number(number.getAsLong()) : NOTHING;
    }

    static String size(OptionalLong bytes) {
        return bytes.isPresent() ? Sizes.text(bytes.getAsLong()) : NOTHING;
    }

    private OptionalLong quotaBytes() {
        return facts.map(MemberFacts::quotaBytes).orElse(OptionalLong.empty());
    }

    static String urls(List<URI> urls) {
        return urls.isEmpty() ? NOTHING : urls.stream().map(URI::toString).collect(Collectors.joining(","));
    }
}
