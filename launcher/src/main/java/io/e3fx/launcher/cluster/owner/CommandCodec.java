package io.e3fx.launcher.cluster.owner;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.client.admin.ClientFault;
import io.e3fx.client.admin.ClientFault.Kind;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * Converts between commands and their words. The command line and the control API both parse with this class, so they
 * have the same defaults and limits.
 */
public final class CommandCodec {

    private static final Duration DEFAULT_DURATION = Duration.ofMinutes(1);
    private static final Duration DEFAULT_DELAY = Duration.ofMillis(200);

    /** Keeps a percent-encoded command well within the size of a request. */
    private static final int MAX_PREFIX_BYTES = 256;

    private final CommandWords text;
    private final String dashes;

    /** The options that the command takes. */
    private final List<String> known = new ArrayList<>();

    private CommandCodec(CommandWords text, String dashes) {
        this.text = text;
        this.dashes = dashes;
    }

    static CommandWords format(ClusterCommand command) {
        return switch (command) {
            case ClusterCommand.Start(var members) -> words("start", Map.of()).withMembers(members);
            case ClusterCommand.StartAfter(var member, var delay) ->
                words("start", member, Map.of("after", TimeSpan.format(delay)));
            case ClusterCommand.Stop(var member) -> words("stop", member, Map.of());
            case ClusterCommand.Kill(var member) -> words("kill", member, Map.of());
            case ClusterCommand.Pause(var member) -> words("pause", member, Map.of());
            case ClusterCommand.Resume(var member) -> words("resume", member, Map.of());
            case ClusterCommand.Lead(var member) -> words("lead", member, Map.of());
            case ClusterCommand.Isolate(var member, var duration) ->
                words("isolate", member, Map.of("for", TimeSpan.format(duration)));
            case ClusterCommand.Slow(var member, var by, var duration) ->
                words("slow", member, Map.of("by", TimeSpan.format(by), "for", TimeSpan.format(duration)));
            case ClusterCommand.Inject(var member, var fault, var duration) ->
                new CommandWords(List.of("fault", fault.kind().toString()), options(fault, duration))
                        .withMembers(member.stream().toList());
            case ClusterCommand.Heal(var member) ->
                words("heal", Map.of()).withMembers(member.stream().toList());
            case ClusterCommand.Reset() -> words("reset", Map.of());
            case ClusterCommand.Add(var name, var isLearner) ->
                words(
                        isLearner ? "add-learner" : "add",
                        name.map(word -> Map.of("name", word)).orElse(Map.of()));
            case ClusterCommand.Promote(var member) -> words("promote", member, Map.of());
            case ClusterCommand.Remove(var member) -> words("remove", member, Map.of());
            case ClusterCommand.Wipe(var member) -> words("wipe", member, Map.of());
            case ClusterCommand.Down() -> words("down", Map.of());
        };
    }

    private static CommandWords words(String name, Map<String, String> options) {
        return new CommandWords(List.of(name), options);
    }

    private static CommandWords words(String name, String member, Map<String, String> options) {
        return new CommandWords(List.of(name, member), options);
    }

    private static Map<String, String> options(ClientFault fault, Duration duration) {
        Map<String, String> options = new HashMap<>();
        options.put("prefix", fault.prefix());
        options.put("lease", fault.lease());
        options.put("by", fault.delay().isZero() ? "" : TimeSpan.format(fault.delay()));
        options.put("for", fault.kind().hasDuration() ? TimeSpan.format(duration) : "");
        fault.count().ifPresent(count -> options.put("count", Integer.toString(count.requests())));
        options.values().removeIf(String::isEmpty);
        return options;
    }

    /**
     * Parses and validates a command. Does not check that its members exist.
     *
     * @param dashes what precedes an option's name in a message
     * @throws IllegalArgumentException with a message for the user
     */
    public static ClusterCommand parse(CommandWords text, String dashes) {
        CommandCodec codec = new CommandCodec(text, dashes);
        ClusterCommand command = codec.command();
        codec.rejectOtherOptions();
        return command;
    }

    private ClusterCommand command() {
        return switch (name()) {
            case "start" -> start();
            case "stop" -> new ClusterCommand.Stop(member());
            case "kill" -> new ClusterCommand.Kill(member());
            case "pause" -> new ClusterCommand.Pause(member());
            case "resume" -> new ClusterCommand.Resume(member());
            case "lead" -> new ClusterCommand.Lead(member());
            case "isolate" -> new ClusterCommand.Isolate(member(), duration());
            case "slow" -> new ClusterCommand.Slow(member(), delay(), duration());
            case "fault" -> fault();
            case "heal" -> new ClusterCommand.Heal(optionalMember());
            case "reset" -> withoutMember(new ClusterCommand.Reset());
            case "add" -> withoutMember(new ClusterCommand.Add(option("name"), false));
            case "add-learner" -> withoutMember(new ClusterCommand.Add(option("name"), true));
            case "promote" -> new ClusterCommand.Promote(member());
            case "remove" -> new ClusterCommand.Remove(member());
            case "wipe" -> new ClusterCommand.Wipe(member());
            case "down" -> withoutMember(new ClusterCommand.Down());
            default ->
                throw new ControlError(
                        ControlError.Status.NOT_FOUND,
                        "unknown command '" + name()
                                + "': use fault, heal, isolate, slow, kill, stop, start, pause, resume, lead or reset");
        };
    }

    private ClusterCommand start() {
        if (text.options().containsKey("after")) {
            return new ClusterCommand.StartAfter(
                    member(), TimeSpan.parse(option("after").orElseThrow()));
        }
        return new ClusterCommand.Start(text.members().size() > 1 ? text.members() : List.of(member()));
    }

    private ClusterCommand fault() {
        if (text.words().size() < 2) {
            throw new IllegalArgumentException("fault needs a kind: use one of " + List.of(Kind.values()));
        }
        Kind kind = Kind.parse(text.words().get(1));
        Duration duration = kind.hasDuration() ? duration() : DEFAULT_DURATION;
        Duration delay = kind == Kind.DELAY ? delay() : Duration.ZERO;
        String prefix = kind.takesPrefix() ? option("prefix").orElse("") : "";
        if (prefix.getBytes(UTF_8).length > MAX_PREFIX_BYTES) {
            throw invalid("prefix", "must have at most " + MAX_PREFIX_BYTES + " bytes");
        }
        String lease = kind == Kind.EXPIRE_LEASES ? option("lease").orElse("") : "";
        if (!lease.isEmpty() && !ClientFault.isLeaseId(lease)) {
            throw invalid("lease", "must be a hexadecimal or decimal lease ID");
        }
        ClientFault fault = new ClientFault(kind, prefix, delay, lease);
        Optional<Integer> count = kind.takesCount() ? option("count").map(this::count) : Optional.empty();
        return new ClusterCommand.Inject(
                optionalMember(), count.map(fault::withCount).orElse(fault), duration);
    }

    private int count(String digits) {
        int count = digits.matches("[0-9]{1,9}") ? Integer.parseInt(digits) : 0;
        if (count < 1 || count > ClientFault.MAX_COUNT) {
            throw invalid("count", "must be between 1 and " + ClientFault.MAX_COUNT);
        }
        return count;
    }

    private String name() {
        return text.words().getFirst();
    }

    private String member() {
        return optionalMember()
                .orElseThrow(() -> new IllegalArgumentException(name() + " needs a member, such as etcd2 or leader"));
    }

    private Optional<String> optionalMember() {
        if (text.members().size() > 1) {
            throw new IllegalArgumentException(name() + " takes only one member");
        }
        return text.members().stream().findFirst();
    }

    private ClusterCommand withoutMember(ClusterCommand command) {
        if (!text.members().isEmpty()) {
            throw new IllegalArgumentException(name() + " takes no member");
        }
        return command;
    }

    private Duration duration() {
        return time("for", DEFAULT_DURATION, ClientFault.MAX_DURATION);
    }

    private Duration delay() {
        return time("by", DEFAULT_DELAY, ClientFault.MAX_DELAY);
    }

    private Duration time(String name, Duration fallback, Duration max) {
        Duration value = option(name).map(TimeSpan::parse).orElse(fallback);
        if (!value.isPositive() || value.compareTo(max) > 0) {
            throw invalid(name, "must be between 1ms and " + TimeSpan.format(max));
        }
        return value;
    }

    private Optional<String> option(String name) {
        known.add(name);
        Optional<String> value = Optional.ofNullable(text.options().get(name));
        // An empty value may come from an unset variable. It would apply a fault to all keys and leases.
        if (value.equals(Optional.of(""))) {
            throw invalid(name, "must not be empty");
        }
        return value;
    }

    private void rejectOtherOptions() {
        TreeSet<String> others = new TreeSet<>(text.options().keySet());
        known.forEach(others::remove);
        if (!others.isEmpty()) {
            String subject = text.withMembers(List.of()).words().getLast();
            // The command line has --help; a caller of the control API has only this message.
            String hint = known.isEmpty() ? ", which has no options" : ", which takes " + String.join(", ", known);
            throw invalid(others.first(), "does not apply to " + subject + (dashes.isEmpty() ? hint : ""));
        }
    }

    private IllegalArgumentException invalid(String option, String problem) {
        return new IllegalArgumentException((dashes.isEmpty() ? "'" + option + "'" : dashes + option) + " " + problem);
    }
}
