package io.e3fx.app.console;

import io.e3fx.app.copyas.CurlParser;
import io.e3fx.app.paste.ConnectionOption;
import io.e3fx.app.paste.Hop;
import io.e3fx.app.paste.PastedCommand;
import io.e3fx.app.paste.PastedScript;
import io.e3fx.app.paste.TabAddresses;
import io.e3fx.app.paste.UnsupportedSyntaxException;
import io.e3fx.app.paste.Word;
import io.e3fx.app.session.requests.CommandCalls;
import io.e3fx.app.session.requests.RequestSender;
import io.e3fx.app.session.requests.Secrets;
import io.e3fx.app.ui.Texts;
import io.e3fx.client.http.Request;
import io.e3fx.client.v3.rpc.GatewayCall;
import io.e3fx.client.v3.rpc.V3Method;
import io.e3fx.keyspace.request.ApiRequest;
import io.e3fx.launcher.cli.eject.Quoting;
import io.e3fx.launcher.cli.etcdctl.v3.EmbeddedCommand;
import io.e3fx.launcher.cli.etcdctl.v3.V2Words;
import io.e3fx.messages.AlarmRequest;
import io.e3fx.messages.DefragmentRequest;
import io.e3fx.messages.MoveLeaderRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Turns a command line or a logged request into a {@link RunPlan} for one tab. Sends nothing.
 *
 * @param addresses the member addresses that the tab uses
 */
record RunPlanner(Texts texts, RequestSender sender, Supplier<TabAddresses> addresses) {

    private static final int MAX_SHOWN_CHARS = 600;

    /**
     * The etcdctl commands whose first request tells their effect. No other command is even previewed, because it may
     * use files or start programs, as {@code snapshot} and {@code lock} do.
     */
    private static final Set<String> COMMANDS = Set.of(
            "",
            "get",
            "put",
            "del",
            "txn",
            "watch",
            "compact",
            "compaction",
            "lease",
            "member",
            "endpoint",
            "alarm",
            "defrag",
            "move-leader",
            "auth",
            "user",
            "role",
            "version",
            "help");

    /** Finds a password outside the command itself, such as in a variable or a wrapper. */
    private static final Pattern SECRET = Pattern.compile("(?i)sshpass|--token|(pass(word|wd)?|pwd?|ETCDCTL_USER) *=");

    RunPlan ofReplay(Request logged) {
        ApiRequest request = ApiRequest.of(logged);
        boolean isRead = RequestEffect.of(request) == RequestEffect.READ;
        return raw(request, Optional.empty(), isRead ? List.of() : List.of(text("replay.write")), false);
    }

    RunPlan of(String line) {
        if (line.length() > PastedScript.MAX_LENGTH) {
            return rejected("wrong.TOO_LONG");
        }
        try {
            PastedScript script = PastedScript.parse(line);
            if (script.commands().isEmpty()) {
                return script.others().isEmpty()
                        ? rejected("wrong.EMPTY")
                        : rejected("unknownCommand", shorten(script.others().getFirst()));
            }
            if (script.commands().stream().filter(PastedCommand::isPut).count() > 1) {
                return new RunPlan.Import(line);
            }
            PastedCommand command = script.commands().getFirst();
            for (Hop hop : command.hops()) {
                if (hop instanceof Hop.Unknown(String program)) {
                    return rejected("unknownWrapper", shorten(program));
                }
            }
            if (script.commands().size() > 1 || !script.others().isEmpty()) {
                return rejected("oneCommand");
            }
            boolean hasSecret = SECRET.matcher(line).find();
            return switch (command.program()) {
                case CURL -> curl(command, hasSecret);
                case ETCDCTL -> etcdctl(command, hasSecret);
            };
        } catch (UnsupportedSyntaxException e) {
            return rejected("wrong.SHELL", shorten(String.valueOf(e.getMessage())));
        }
    }

    private RunPlan curl(PastedCommand command, boolean hasSecret) throws UnsupportedSyntaxException {
        return switch (CurlParser.parse(command)) {
            case CurlParser.Result.Invalid(var reason, var what) -> rejected("wrong." + reason, shorten(what));
            case CurlParser.Result.Parsed(Request raw, String host, Set<CurlParser.Note> ignored) -> {
                List<String> notes = new ArrayList<>(List.of(text("note.ADDRESS", host)));
                ignored.stream().sorted().forEach(note -> notes.add(text("note." + note)));
                yield raw(
                        ApiRequest.of(raw),
                        elsewhere(command),
                        notes,
                        hasSecret || ignored.contains(CurlParser.Note.USER));
            }
        };
    }

    private RunPlan raw(ApiRequest request, Optional<String> elsewhere, List<String> remarks, boolean hasLogin) {
        Request raw = request.raw();
        if (RequestEffect.of(request) == RequestEffect.MEMBER_OPERATION) {
            return rejected("clusterPage", raw.path());
        }
        List<String> notes = new ArrayList<>(remarks);
        notes.addFirst(describe(request));
        if (sender.calls().isPresent()
                && request instanceof ApiRequest.V3(GatewayCall call)
                && CommandCalls.needsLimit(call.message())) {
            notes.add(text("note.LIMIT", CommandCalls.MAX_KEYS));
        }
        String summary = shorten(raw.method() + " " + raw.path());
        return new RunPlan.Ready(
                request,
                Optional.empty(),
                raw.method().name(),
                summary,
                elsewhere,
                notes,
                hasLogin || hasPassword(request));
    }

    private RunPlan etcdctl(PastedCommand pasted, boolean hasSecret) throws UnsupportedSyntaxException {
        Map<String, String> environment = new HashMap<>();
        pasted.variables().forEach((name, value) -> environment.put(name, value.text()));
        List<String> words = pasted.values();
        if (pasted.isMemberList()) {
            if (sender.calls().isEmpty()) {
                return v2MemberList(pasted, hasSecret);
            }
            // Both APIs have the same members.
            words = words.stream()
                    .map(word -> word.replaceFirst("^(-C|--?peers)(?==|$)", "--endpoints"))
                    .toList();
        } else if (sender.calls().isEmpty() || selectsV2(words, environment)) {
            return rejected("wrong.NOT_CURL");
        }
        if (!COMMANDS.contains(pasted.name())) {
            return rejected("unknownCommand", shorten(pasted.name()));
        }
        EmbeddedCommand command =
                new EmbeddedCommand(words, environment, pasted.input().value());
        return switch (command.preview()) {
            case EmbeddedCommand.Failed(String error) -> new RunPlan.Rejected(shorten(error));
            case EmbeddedCommand.Printed(String help) -> new RunPlan.Help(help);
            case EmbeddedCommand.Planned dryRun -> planned(pasted, command, dryRun, hasSecret);
        };
    }

    private static boolean selectsV2(List<String> words, Map<String, String> environment) {
        return "2".equals(environment.get("ETCDCTL_API")) || V2Words.in(words).hasPeersFlag();
    }

    private RunPlan v2MemberList(PastedCommand pasted, boolean hasSecret) throws UnsupportedSyntaxException {
        Map<ConnectionOption, Word> options = pasted.connectionOptions();
        List<String> notes = new ArrayList<>(List.of(describe(V2MemberList.REQUEST)));
        Word endpoints = options.get(ConnectionOption.ENDPOINTS);
        if (endpoints != null) {
            notes.add(text("note.ENDPOINTS", endpoints.text()));
        }
        boolean hasLogin = options.containsKey(ConnectionOption.USER) || options.containsKey(ConnectionOption.PASSWORD);
        if (hasLogin) {
            notes.add(text("note.LOGIN"));
        }
        if (pasted.isRedirected()) {
            notes.add(text("note.PIPE"));
        }
        return new RunPlan.Ready(
                V2MemberList.REQUEST,
                Optional.empty(),
                V2MemberList.NAME,
                V2MemberList.NAME,
                elsewhere(pasted),
                notes,
                hasSecret || hasLogin);
    }

    private RunPlan planned(
            PastedCommand pasted, EmbeddedCommand command, EmbeddedCommand.Planned dryRun, boolean hasSecret) {
        ApiRequest request = new ApiRequest.V3(decisiveCall(dryRun));
        RequestEffect effect = RequestEffect.of(request);
        boolean isWrite = effect != RequestEffect.READ;
        if (effect == RequestEffect.MEMBER_OPERATION) {
            return rejected("clusterPage", dryRun.name());
        } else if (dryRun.hasUnreadInput() || (isWrite && pasted.isRedirected())) {
            return rejected("oneCommand");
        } else if (isWrite
                && addresses.get().lacksAny(dryRun.endpoints(), !pasted.hops().isEmpty())) {
            return rejected("otherCluster", dryRun.endpoints());
        }
        List<String> notes = Stream.of(
                        describe(request),
                        dryRun.endpoints().isEmpty() ? "" : text("note.ENDPOINTS", dryRun.endpoints()),
                        dryRun.hasLogin() ? text("note.LOGIN") : "",
                        pasted.isRedirected() ? text("note.PIPE") : "")
                .filter(note -> !note.isEmpty())
                .toList();
        boolean hasPassword = dryRun.hasPassword() || hasPassword(request);
        String summary = hasPassword
                ? dryRun.name()
                : shorten(command.words().stream().map(Quoting::sh).collect(Collectors.joining(" ")));
        return new RunPlan.Ready(
                request,
                Optional.of(command),
                dryRun.name(),
                summary,
                elsewhere(pasted),
                notes,
                hasSecret || hasPassword);
    }

    /** Returns the request that decides a command's effect. These commands read before they send it. */
    private static GatewayCall decisiveCall(EmbeddedCommand.Planned dryRun) {
        return switch (dryRun.name()) {
            case "alarm disarm" ->
                new GatewayCall(
                        V3Method.ALARM,
                        AlarmRequest.newBuilder()
                                .setAction(AlarmRequest.AlarmAction.DEACTIVATE)
                                .build());
            case "defrag" -> new GatewayCall(V3Method.DEFRAGMENT, DefragmentRequest.getDefaultInstance());
            case "move-leader" -> new GatewayCall(V3Method.MOVE_LEADER, MoveLeaderRequest.getDefaultInstance());
            default -> new GatewayCall(dryRun.method(), dryRun.request());
        };
    }

    private Optional<String> elsewhere(PastedCommand command) {
        return command.hops().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        text("note.ELSEWHERE", shorten(command.hops().getLast().label())));
    }

    private String describe(ApiRequest request) {
        RequestEffect effect = RequestEffect.of(request);
        if (effect == RequestEffect.READ || effect == RequestEffect.UNKNOWN) {
            return text(effect == RequestEffect.READ ? "replay.read" : "unparsed");
        }
        return text(sender.isJournaled(request) ? "writesKeys" : "noUndo");
    }

    private static boolean hasPassword(ApiRequest request) {
        Request raw = request.raw();
        return !Secrets.masked(raw).equals(raw);
    }

    static String shorten(String text) {
        return text.length() > MAX_SHOWN_CHARS ? text.substring(0, MAX_SHOWN_CHARS) + "\u2026" : text;
    }

    private RunPlan rejected(String name, Object... arguments) {
        return new RunPlan.Rejected(text(name, arguments));
    }

    private String text(String name, Object... arguments) {
        return texts.get("run." + name, arguments);
    }
}
