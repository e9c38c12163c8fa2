package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.client.EtcdException;
import io.e3fx.client.cluster.Member;
import io.e3fx.client.members.OwnUrls;
import io.e3fx.client.transport.Endpoint;
import io.e3fx.client.v2.Health;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlCommand;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlErrors;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlExitCode;
import io.e3fx.launcher.cli.etcdctl.v2.session.CtlSession;
import io.e3fx.launcher.cli.etcdctl.v2.session.UntilInterrupted;
import java.io.PrintStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code e3fx ctl cluster-health}: checks whether each member is connected to a leader. */
@Command(
        name = "cluster-health",
        description = "Check the health of each member; exit with status 5 if any is unhealthy.",
        footer = {"", "Examples:", "  e3fx ctl cluster-health", "  e3fx ctl cluster-health -f"})
final class ClusterHealthCommand extends CtlSubcommand {

    private static final Duration PAUSE = Duration.ofSeconds(10);

    @Option(
            names = {"-f", "--forever"},
            description = "Check every 10 seconds until Ctrl+C.")
    private boolean forever;

    @SuppressWarnings("UnusedVariable")
    @Parameters(hidden = true)
    private List<String> arguments = List.of();

    ClusterHealthCommand(CtlCommand ctl) {
        super(ctl);
    }

    @Override
    public Integer call() throws InterruptedException {
        return ctl.runOnGivenEndpoints(session -> {
            List<Member> members;
            try {
                members = session.client().members().value();
            } catch (EtcdException e) {
                ctl.console().out().println("cluster may be unhealthy: failed to list members");
                throw e;
            }
            if (!forever) {
                return check(session, members) ? CtlExitCode.OK : CtlExitCode.NOT_HEALTHY;
            }
            try (UntilInterrupted _ = new UntilInterrupted(ctl.console())) {
                while (!ctl.console().isOutputClosed()) {
                    check(session, members);
                    ctl.console().out().print("\nnext check after 10 second...\n\n");
                    ctl.console().out().flush();
                    Thread.sleep(PAUSE);
                }
                return CtlExitCode.OK;
            } catch (InterruptedException _) {
                return CtlExitCode.OK;
            }
        });
    }

    private boolean check(CtlSession session, List<Member> members) throws InterruptedException {
        OwnUrls ownUrls = OwnUrls.find(
                members,
                session.client(),
                ctl.specifiedEndpoints(),
                session.options().environment().scheduler());
        PrintStream out = ctl.console().out();
        int healthy = 0;
        int unhealthy = 0;
        for (Member member : members) {
            if (ownUrls.isUnchecked(member)) {
                out.println("member " + member.id() + " is not checked: " + OwnUrls.ADVICE);
            } else if (isHealthy(session, member, ownUrls.urlsOf(member))) {
                healthy++;
            } else {
                unhealthy++;
            }
        }
        if (unhealthy > 0) {
            out.println(healthy == 0 ? "cluster is unavailable" : "cluster is degraded");
            return false;
        }
        out.println(healthy == members.size() ? "cluster is healthy" : "cluster is not fully checked");
        return healthy > 0;
    }

    /** Checks the member's health at the first of the URLs at which it responds itself. */
    private boolean isHealthy(CtlSession session, Member member, List<URI> urls) throws InterruptedException {
        PrintStream out = ctl.console().out();
        String name = "member " + member.id();
        if (urls.isEmpty()) {
            out.println(name + " is unreachable: no available published client urls");
            return false;
        }
        for (URI url : urls) {
            Optional<Health> health = queryHealth(session, member, url);
            if (health.isPresent()) {
                String word = switch (health.get()) {
                    case HEALTHY -> "healthy";
                    case UNHEALTHY -> "unhealthy";
                };
                out.println(name + " is " + word + ": got " + word + " result from " + url);
                return health.get() == Health.HEALTHY;
            }
        }
        String tried = urls.stream().map(URI::toString).collect(Collectors.joining(" "));
        out.println(name + " is unreachable: [" + tried + "] are all unreachable");
        return false;
    }

    private Optional<Health> queryHealth(CtlSession session, Member member, URI url) throws InterruptedException {
        String problem;
        try {
            Endpoint endpoint = new Endpoint(url);
            Health health = session.client().via(endpoint).health().value();
            Optional<String> other = OwnUrls.idAt(session.client(), endpoint).filter(id -> !id.equals(member.id()));
            if (other.isEmpty()) {
                return Optional.of(health);
            }
            problem = "member " + other.get() + " responds there";
        } catch (EtcdException e) {
            problem = "Get \"" + url + "/health\": " + CtlErrors.reason(e);
        } catch (IllegalArgumentException e) {
            problem = e.getMessage();
        }
        ctl.console()
                .out()
                .println("failed to check the health of member " + member.id() + " on " + url + ": " + problem);
        return Optional.empty();
    }
}
