package io.e3fx.launcher.conformance;

import io.e3fx.launcher.conformance.Recording.Await;
import io.e3fx.launcher.conformance.Recording.Call;
import io.e3fx.launcher.conformance.Recording.Checks;
import io.e3fx.launcher.conformance.Recording.Exchange;
import io.e3fx.launcher.conformance.Recording.Rebase;
import io.e3fx.launcher.conformance.Recording.Sleep;
import io.e3fx.launcher.conformance.Recording.Step;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Replays recordings sequentially against a server that has no other writers. Confined to one thread.
 *
 * @see ResponseComparison
 */
final class RecordingPlayer {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    /** The time within which the headers of a watch must arrive. */
    private static final Duration EARLY = Duration.ofSeconds(3);

    private static final Duration PAUSE = Duration.ofMillis(50);

    /** The number of concurrent requests when a recording repeats one request many times. */
    private static final int AT_ONCE = 16;

    private final List<URI> bases;
    private final double slow;
    private final Map<String, String> cluster = new LinkedHashMap<>();
    private final Map<String, BackgroundRequest> backgrounds = new HashMap<>();
    private final ReplayPace pace = new ReplayPace(System::nanoTime);
    private Placeholders names;

    /**
     * Discovers the members.
     *
     * @param bases the client URLs of one or three members, in the order of the recordings' nodes
     * @param slow the multiplier for all timeouts
     */
    RecordingPlayer(List<URI> bases, double slow) {
        this.bases = bases;
        this.slow = slow;
        this.names = new Placeholders("", cluster, slow);
        discoverMembers();
    }

    private void discoverMembers() {
        // Send a quorum read first, so that the member catches up. Otherwise its member list may lack client URLs that
        // the other members have just published.
        exchange(bases.getFirst(), get("/v2/keys/?quorum=true"));
        ReplayedResponse response = exchange(bases.getFirst(), get("/v2/members"));
        if (!(response instanceof ReplayedResponse.Whole members)) {
            throw new IllegalStateException("no members: " + response);
        }
        cluster.put("cid", members.head().value("X-Etcd-Cluster-Id"));
        List<JsonValue> list = JsonValue.parse(members.text()).orElseThrow().list("members");
        for (int i = 0; i < bases.size(); i++) {
            for (JsonValue member : list) {
                if (first(member, "clientURLs").equals(bases.get(i).toString())) {
                    cluster.put("m" + i + ".id", member.text("id", ""));
                    cluster.put("m" + i + ".name", member.text("name", ""));
                    cluster.put("m" + i + ".peer", first(member, "peerURLs"));
                    cluster.put("m" + i + ".client", first(member, "clientURLs"));
                }
            }
        }
    }

    private static String first(JsonValue member, String field) {
        List<JsonValue> values = member.list(field);
        return values.isEmpty() ? "" : ((JsonValue.Text) values.getFirst()).value();
    }

    /** Replays a recording and returns a description of each difference. An empty list means success. */
    List<String> play(Recording recording) throws InterruptedException {
        boolean isTimed = recording.tags().contains("slow")
                || recording.steps().toString().contains("<ttl:");
        return isTimed ? pace.playOnSchedule(() -> playOnce(recording)) : playOnce(recording);
    }

    private List<String> playOnce(Recording recording) throws InterruptedException {
        names = new Placeholders(recording.name(), cluster, slow);
        List<String> problems = new ArrayList<>();
        clean(recording);
        for (Step step : recording.before()) {
            run(step);
        }
        rebase(Map.of());
        int number = 0;
        for (Step step : recording.steps()) {
            number++;
            String where = "step " + number + ", " + describe(step) + ": ";
            run(step).forEach(problem -> problems.add(where + problem));
        }
        backgrounds.values().forEach(BackgroundRequest::close);
        backgrounds.clear();
        for (Step step : recording.after()) {
            run(step);
        }
        clean(recording);
        return problems;
    }

    private String describe(Step step) {
        return switch (step) {
            case Exchange exchange when exchange.call().raw().isPresent() -> "raw request";
            case Exchange exchange ->
                exchange.call().method() + " " + names.expand(exchange.call().target());
            case Await await -> "await " + await.background();
            case Sleep _ -> "sleep";
            case Rebase _ -> "rebase";
        };
    }

    private List<String> run(Step step) throws InterruptedException {
        return switch (step) {
            case Exchange exchange
            when exchange.background().isPresent() ->
                begin(exchange, exchange.background().get());
            case Exchange exchange -> retryUntilMatch(exchange);
            case Await await -> pace.await(() -> collect(await));
            case Sleep(Duration time) -> {
                pace.sleep(time);
                yield List.of();
            }
            case Rebase(Map<String, String> headers) -> {
                rebase(headers);
                yield List.of();
            }
        };
    }

    private List<String> begin(Exchange exchange, String name) throws InterruptedException {
        BackgroundRequest background = new BackgroundRequest(base(exchange.call()), exchange.call(), names);
        backgrounds.put(name, background);
        boolean early = background.hasHeadWithin(slower(EARLY));
        return early == exchange.expect().text("early_headers", "true").equals("true")
                ? List.of()
                : List.of("expected the headers before any event, they did not come");
    }

    private List<String> collect(Await await) throws InterruptedException {
        boolean waitsForNothing = await.count().equals(OptionalInt.of(0));
        Duration timeout = waitsForNothing ? await.timeout() : slower(await.timeout());
        BackgroundRequest background = backgrounds.get(await.background());
        ReplayedResponse response = background.collect(await.count(), timeout);
        return ResponseComparison.differences(await.expect(), response, List.of(), names);
    }

    private List<String> retryUntilMatch(Exchange exchange) throws InterruptedException {
        URI base = base(exchange.call());
        Checks checks = exchange.checks();
        if (checks.repeat() > 1) {
            repeat(base, exchange.call(), checks.repeat() - 1);
        }
        long end = System.nanoTime() + slower(checks.retry()).toNanos();
        while (true) {
            ReplayedResponse response = exchange(base, exchange.call());
            save(checks.save(), response);
            List<String> problems =
                    ResponseComparison.differences(exchange.expect(), response, checks.tracked(), names);
            if (problems.isEmpty() || System.nanoTime() >= end) {
                return problems;
            }
            pace.sleep(PAUSE);
        }
    }

    private void repeat(URI base, Call call, int times) throws InterruptedException {
        AtomicInteger left = new AtomicInteger(times);
        CountDownLatch done = new CountDownLatch(AT_ONCE);
        for (int i = 0; i < AT_ONCE; i++) {
            Thread.startVirtualThread(() -> {
                while (left.getAndDecrement() > 0) {
                    exchange(base, call);
                }
                done.countDown();
            });
        }
        done.await();
    }

    private void save(Map<String, String> paths, ReplayedResponse response) {
        if (!(response instanceof ReplayedResponse.Whole whole)) {
            return;
        }
        paths.forEach((name, path) -> {
            Optional<JsonValue> value = JsonValue.parse(whole.text());
            for (String part : path.split("\\.")) {
                value = value.flatMap(json -> json.field(part));
            }
            value.map(json -> json instanceof JsonValue.Text(String text) ? text : json.compact())
                    .ifPresent(text -> names.save(name, text));
        });
    }

    private void rebase(Map<String, String> headers) {
        Call probe = new Call("0", Optional.empty(), "GET", "/v2/keys/?quorum=true", Optional.empty(), headers);
        if (exchange(bases.getFirst(), probe) instanceof ReplayedResponse.Whole whole) {
            String etcdIndex = whole.head().value("X-Etcd-Index");
            names.startAt(etcdIndex.isEmpty() ? 0 : Long.parseLong(etcdIndex));
        }
    }

    private void clean(Recording recording) {
        String target = "/v2/keys/" + recording.name() + "?recursive=true&dir=true";
        exchange(bases.getFirst(), new Call("0", Optional.empty(), "DELETE", target, Optional.empty(), Map.of()));
    }

    private URI base(Call call) {
        Supplier<URI> first = bases::getFirst;
        return switch (call.node()) {
            case "leader" -> bases.stream().filter(this::leads).findFirst().orElseGet(first);
            case "follower" ->
                bases.stream().filter(base -> !leads(base)).findFirst().orElseGet(first);
            case String number -> bases.get(Integer.parseInt(number));
        };
    }

    private boolean leads(URI base) {
        return exchange(base, get("/v2/stats/self")) instanceof ReplayedResponse.Whole stats
                && stats.text().contains("\"StateLeader\"");
    }

    private static Call get(String target) {
        return new Call("0", Optional.empty(), "GET", target, Optional.empty(), Map.of());
    }

    private ReplayedResponse exchange(URI base, Call call) {
        try (WireClient client = WireClient.send(base, call, names, slower(TIMEOUT))) {
            return new ReplayedResponse.Whole(client.head(), client.body());
        } catch (IOException | RuntimeException e) {
            return new ReplayedResponse.None(String.valueOf(e));
        }
    }

    private Duration slower(Duration time) {
        return Duration.ofNanos((long) (time.toNanos() * slow));
    }
}
