package io.e3fx.launcher.etcdctl;

import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The exit status, standard output and standard error of a command. */
record ProgramOutcome(int status, String out, String err) {

    /** The placeholder for a command that is still running in the background. */
    static final ProgramOutcome STARTED = new ProgramOutcome(0, "", "");

    /**
     * Replaces each value in {@code names} with {@code $NAME} in a copy of the output, so that the outputs of different
     * servers can be compared.
     */
    ProgramOutcome named(Map<String, String> names) {
        String namedOut = out;
        String namedErr = err;
        for (Map.Entry<String, String> name : names.entrySet()) {
            namedOut = namedOut.replace(name.getValue(), "$" + name.getKey());
            namedErr = namedErr.replace(name.getValue(), "$" + name.getKey());
        }
        return new ProgramOutcome(status, namedOut, namedErr);
    }

    /**
     * Returns a copy that depends neither on the order of the members nor on which member is the leader. Lines and list
     * elements are sorted, and leaders are only counted.
     */
    ProgramOutcome ofAnyMember() {
        long leaders =
                out.lines().filter(line -> line.endsWith("isLeader=true")).count();
        String sorted = out.lines()
                .map(line -> line.replaceFirst("isLeader=(true|false)$", ""))
                .map(ProgramOutcome::sortedList)
                .sorted()
                .collect(Collectors.joining("\n", "", "\n"));
        return new ProgramOutcome(status, sorted + "leaders: " + leaders + "\n", err);
    }

    private static String sortedList(String line) {
        return line.startsWith("ETCD_INITIAL_CLUSTER=")
                ? Stream.of(line.split("[\",]")).sorted().toList().toString()
                : line;
    }

    @Override
    public String toString() {
        return "status " + status + "\n" + indented("out", out) + indented("err", err);
    }

    private static String indented(String name, String text) {
        StringBuilder lines = new StringBuilder();
        text.lines()
                .forEach(line -> lines.append("      ")
                        .append(name)
                        .append("| ")
                        .append(line)
                        .append('\n'));
        return lines.toString();
    }
}
