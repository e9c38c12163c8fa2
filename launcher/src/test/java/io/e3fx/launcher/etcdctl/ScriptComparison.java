package io.e3fx.launcher.etcdctl;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the outcomes of a script with the reference outcomes. Stateless. */
final class ScriptComparison {

    enum Program {
        ETCDCTL,
        OURS
    }

    /** Matches a remaining TTL, which is compared with a tolerance because it depends on the time of the read. */
    private static final Pattern TTL = Pattern.compile("(?:\\nTTL: |\"ttl\":|\"TTL\" : |remaining\\()([0-9]+)");

    private static final Pattern EXPIRATION = Pattern.compile("\"expiration\":\"[^\"]+\"");

    /** How much two remaining TTLs may differ, because a busy machine may delay a read. */
    private static final int TTL_TOLERANCE_SECONDS = 10;

    private ScriptComparison() {}

    /**
     * Returns a description of each differing step, starting with the script's name and the line number.
     *
     * @param expected the outcome of each step with etcdctl on etcd
     * @param actual the outcome of each step with the program under test
     */
    static List<String> differences(
            Script script, List<ProgramOutcome> expected, Program program, List<ProgramOutcome> actual) {
        List<String> differences = new ArrayList<>();
        for (int i = 0; i < script.steps().size(); i++) {
            Step step = script.steps().get(i);
            ProgramOutcome wanted = expected.get(i);
            ProgramOutcome given = actual.get(i);
            difference(step, wanted, program, given)
                    .ifPresent(what -> differences.add(script.name()
                            + ":"
                            + step.line()
                            + ": "
                            + step.text()
                            + "\n  "
                            + what
                            + " differs\n    expected "
                            + wanted
                            + "    actual "
                            + given));
        }
        return differences;
    }

    private static Optional<String> difference(
            Step step, ProgramOutcome wanted, Program program, ProgramOutcome given) {
        Step.Strictness strictness = step.strictness();
        if (wanted.status() != given.status()) {
            return Optional.of("exit status");
        }
        if (strictness == Step.Strictness.USAGE && program == Program.OURS) {
            return given.out().isEmpty() && given.err().isEmpty() ? Optional.of("usage") : Optional.empty();
        }
        if (!sameText(wanted.out(), given.out())) {
            return Optional.of("standard output");
        }
        boolean sameError = switch (strictness) {
            case EXACT, USAGE -> withoutNoise(wanted.err()).equals(withoutNoise(given.err()));
            case SOME_ERROR -> wanted.err().isEmpty() == given.err().isEmpty();
        };
        return sameError ? Optional.empty() : Optional.of("standard error");
    }

    private static boolean sameText(String wanted, String given) {
        if (!withoutTimes(wanted).equals(withoutTimes(given))) {
            return false;
        }
        List<Long> wantedTtls = ttls(wanted);
        List<Long> givenTtls = ttls(given);
        for (int i = 0; i < wantedTtls.size(); i++) {
            long apart = Math.abs(wantedTtls.get(i) - givenTtls.get(i));
            boolean isTimed = wantedTtls.get(i) > 0 && givenTtls.get(i) > 0;
            if (apart > (isTimed ? TTL_TOLERANCE_SECONDS : 0)) {
                return false;
            }
        }
        return true;
    }

    private static String withoutTimes(String text) {
        String noTtl = TTL.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement(match.group().replaceFirst("[0-9]+$", "N")));
        return EXPIRATION.matcher(noTtl).replaceAll("\"expiration\":\"T\"");
    }

    private static List<Long> ttls(String text) {
        return TTL.matcher(text)
                .results()
                .map(match -> Long.valueOf(match.group(1)))
                .toList();
    }

    /** Removes blank lines, e3fx's extra hints, and the warning that etcdctl's prompt prints without a terminal. */
    private static String withoutNoise(String err) {
        return err.lines()
                .filter(line -> !line.isBlank())
                .filter(line -> !line.matches("Warning: the v[23] keys stay open .*"))
                .filter(line -> !line.startsWith("Warning: the guest role lets "))
                .filter(line -> !line.startsWith("Note: this freed no disk space "))
                .filter(line -> !line.startsWith("Try: ") && !line.startsWith("stty: "))
                .toList()
                .toString();
    }
}
