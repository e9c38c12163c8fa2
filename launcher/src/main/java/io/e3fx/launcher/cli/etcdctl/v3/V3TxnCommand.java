package io.e3fx.launcher.cli.etcdctl.v3;

import com.google.protobuf.ByteString;
import io.e3fx.client.EtcdException;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.messages.Compare;
import io.e3fx.messages.Compare.CompareResult;
import io.e3fx.messages.Compare.CompareTarget;
import io.e3fx.messages.RequestOp;
import io.e3fx.messages.TxnRequest;
import io.e3fx.os.NativeText;
import io.e3fx.text.GoFormat;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.PicocliException;

/** {@code txn}: reads comparisons and two lists of commands, each ended by an empty line. */
final class V3TxnCommand {

    private static final Pattern COMPARISON =
            Pattern.compile("(\\w+)\\(" + GoFormat.QUOTED + "\\)\\s+(\\S+)\\s+" + GoFormat.QUOTED + ".*");

    private static final Pattern WORD = Pattern.compile(GoFormat.QUOTED + "|'([^']*)'|([^'\"\\s]\\S*)");

    private static final Map<String, CompareResult> RESULTS = Map.of(
            "=", CompareResult.EQUAL,
            "!=", CompareResult.NOT_EQUAL,
            ">", CompareResult.GREATER,
            "<", CompareResult.LESS);

    private final CtlV3 ctl;

    V3TxnCommand(CtlV3 ctl) {
        this.ctl = ctl;
    }

    void run(V3Session session) throws EtcdException, V3CommandException, IOException, InterruptedException {
        session.arguments().positionals(0, "txn command does not accept argument");
        BufferedReader in = NativeText.lines(session.console().in());
        TxnRequest.Builder request = TxnRequest.newBuilder();
        for (String line : readSection("compares:", in, session)) {
            request.addCompare(comparison(line));
        }
        for (String line : readSection("success requests (get, put, del):", in, session)) {
            request.addSuccess(operation(line));
        }
        for (String line : readSection("failure requests (get, put, del):", in, session)) {
            request.addFailure(operation(line));
        }
        if (session.embeddedConnection().isPresent() && !in.lines().allMatch(String::isBlank)) {
            throw badInput("unexpected text after the failure requests");
        }
        KeyOutput.of(session).transaction(session.send(V3Method.TXN, request));
    }

    /** Reads lines up to the next blank line. */
    private static List<String> readSection(String prompt, BufferedReader in, V3Session session)
            throws V3CommandException, IOException {
        if (session.arguments().isEnabled(V3Flag.INTERACTIVE)) {
            session.output().line(prompt);
        }
        List<String> lines = new ArrayList<>();
        while (true) {
            String line = in.readLine();
            if (line == null && session.embeddedConnection().isEmpty()) {
                throw badInput("EOF");
            }
            if (line == null || line.isBlank()) {
                return lines;
            }
            lines.add(line.strip());
        }
    }

    private static Compare.Builder comparison(String line) throws V3CommandException {
        Matcher parts = COMPARISON.matcher(line);
        if (!parts.matches()) {
            throw badInput("malformed comparison: " + line);
        }
        CompareResult result = RESULTS.get(parts.group(3));
        if (result == null) {
            throw badInput("malformed comparison: " + line + " (=, !=, < or > is expected)");
        }
        byte[] value = GoFormat.unquoted(parts.group(4));
        Compare.Builder compare =
                Compare.newBuilder().setResult(result).setKey(ByteString.copyFrom(GoFormat.unquoted(parts.group(2))));
        return switch (parts.group(1)) {
            case "val", "value" -> compare.setTarget(CompareTarget.VALUE).setValue(ByteString.copyFrom(value));
            case "ver", "version" -> compare.setTarget(CompareTarget.VERSION).setVersion(number(value, line));
            case "c", "create" -> compare.setTarget(CompareTarget.CREATE).setCreateRevision(number(value, line));
            case "m", "mod" -> compare.setTarget(CompareTarget.MOD).setModRevision(number(value, line));
            case String other -> throw badInput("malformed comparison: " + line + " (unknown target " + other + ")");
        };
    }

    private static long number(byte[] value, String line) throws V3CommandException {
        try {
            return Long.parseLong(new String(value, StandardCharsets.UTF_8));
        } catch (NumberFormatException _) {
            throw badInput("invalid txn compare request: " + line);
        }
    }

    private RequestOp.Builder operation(String line) throws V3CommandException {
        List<String> words = words(line);
        if (words.size() < 2) {
            throw badInput("invalid txn compare request: " + line);
        }
        V3Arguments arguments;
        try {
            arguments = ctl.arguments(words);
        } catch (PicocliException _) {
            throw badInput("invalid txn request: " + line);
        }
        return switch (words.getFirst()) {
            case "put" -> RequestOp.newBuilder().setRequestPut(V3KeyCommands.putWithValue(arguments));
            case "get" -> RequestOp.newBuilder().setRequestRange(V3KeyCommands.get(arguments));
            case "del" -> RequestOp.newBuilder().setRequestDeleteRange(V3KeyCommands.delete(arguments));
            default -> throw badInput("invalid txn request: " + line);
        };
    }

    static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(line);
        while (word.find()) {
            if (word.group(1) != null) {
                words.add(NativeText.decode(GoFormat.unquoted(word.group(1))));
            } else {
                words.add(word.group(2) == null ? word.group(3) : word.group(2));
            }
        }
        return words;
    }

    private static V3CommandException badInput(String problem) {
        return new V3CommandException(V3CommandException.BAD_INPUT, problem);
    }
}
