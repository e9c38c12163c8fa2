package io.e3fx.launcher.cluster.owner;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.e3fx.client.admin.ClientFault;
import io.e3fx.launcher.cluster.spec.TimeSpan;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Encodes a command as one line of space-separated words. */
final class CommandCodec {

    private CommandCodec() {}

    static String format(ClusterCommand command) {
        return switch (command) {
            case ClusterCommand.Start(var members) -> "start " + String.join(" ", members);
            case ClusterCommand.StartAfter(var member, var delay) ->
                "start-after " + member + " " + TimeSpan.format(delay);
            case ClusterCommand.Stop(var member) -> "stop " + member;
            case ClusterCommand.Kill(var member) -> "kill " + member;
            case ClusterCommand.Pause(var member) -> "pause " + member;
            case ClusterCommand.Resume(var member) -> "resume " + member;
            case ClusterCommand.Isolate(var member, var duration) ->
                "isolate " + member + " " + TimeSpan.format(duration);
            case ClusterCommand.Slow(var member, var by, var duration) ->
                "slow " + member + " " + TimeSpan.format(by) + " " + TimeSpan.format(duration);
            case ClusterCommand.Inject(var member, var fault, var duration) ->
                String.join(
                                " ",
                                "fault",
                                fault.kind().toString(),
                                URLEncoder.encode(fault.prefix(), UTF_8),
                                TimeSpan.format(fault.delay()),
                                fault.lease(),
                                TimeSpan.format(duration))
                        + member.map(name -> " " + name).orElse("");
            case ClusterCommand.Heal(var member) ->
                "heal" + member.map(name -> " " + name).orElse("");
            case ClusterCommand.Add(var name) ->
                "add" + name.map(word -> " " + word).orElse("");
            case ClusterCommand.Remove(var member) -> "remove " + member;
            case ClusterCommand.Wipe(var member) -> "wipe " + member;
            case ClusterCommand.Down() -> "down";
            case ClusterCommand.Lead _ -> throw new IllegalArgumentException("not a command for the owner: " + command);
        };
    }

    /** Parses the output of {@link #format}. Throws {@link IllegalArgumentException} if the line is malformed. */
    static ClusterCommand parse(String line) {
        List<String> words = List.of(line.split(" ", -1));
        List<String> rest = words.subList(1, words.size());
        return switch (words.getFirst()) {
            case "start" -> {
                require(!rest.isEmpty() && rest.stream().noneMatch(String::isEmpty), line);
                yield new ClusterCommand.Start(rest);
            }
            case "start-after" -> {
                require(rest.size() == 2, line);
                yield new ClusterCommand.StartAfter(rest.get(0), TimeSpan.parse(rest.get(1)));
            }
            case "stop" -> of(line, rest, ClusterCommand.Stop::new);
            case "kill" -> of(line, rest, ClusterCommand.Kill::new);
            case "pause" -> of(line, rest, ClusterCommand.Pause::new);
            case "resume" -> of(line, rest, ClusterCommand.Resume::new);
            case "isolate" -> {
                require(rest.size() == 2, line);
                yield new ClusterCommand.Isolate(rest.get(0), TimeSpan.parse(rest.get(1)));
            }
            case "slow" -> {
                require(rest.size() == 3, line);
                yield new ClusterCommand.Slow(rest.get(0), TimeSpan.parse(rest.get(1)), TimeSpan.parse(rest.get(2)));
            }
            case "fault" -> {
                require(rest.size() >= 5, line);
                var fault = new ClientFault(
                        ClientFault.Kind.parse(rest.get(0)),
                        URLDecoder.decode(rest.get(1), UTF_8),
                        TimeSpan.parse(rest.get(2)),
                        rest.get(3));
                yield new ClusterCommand.Inject(
                        atMostOne(line, rest.subList(5, rest.size())), fault, TimeSpan.parse(rest.get(4)));
            }
            case "heal" -> new ClusterCommand.Heal(atMostOne(line, rest));
            case "add" -> new ClusterCommand.Add(atMostOne(line, rest));
            case "remove" -> of(line, rest, ClusterCommand.Remove::new);
            case "wipe" -> of(line, rest, ClusterCommand.Wipe::new);
            case "down" -> {
                require(rest.isEmpty(), line);
                yield new ClusterCommand.Down();
            }
            default -> throw invalidCommand(line);
        };
    }

    private static ClusterCommand of(String line, List<String> rest, Function<String, ClusterCommand> command) {
        require(rest.size() == 1, line);
        return command.apply(rest.getFirst());
    }

    private static Optional<String> atMostOne(String line, List<String> rest) {
        require(rest.size() <= 1, line);
        return rest.stream().findFirst();
    }

    private static void require(boolean isValid, String line) {
        if (!isValid) {
            throw invalidCommand(line);
        }
    }

    private static IllegalArgumentException invalidCommand(String line) {
        return new IllegalArgumentException("invalid command: " + line);
    }
}
