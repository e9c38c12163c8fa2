package io.e3fx.launcher.cli.etcdctl.v3;

import io.e3fx.client.EtcdException;
import io.e3fx.launcher.cli.terminal.ChildProcesses;
import io.e3fx.launcher.cli.terminal.Console;
import io.e3fx.messages.RangeResponse;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code lock} and {@code elect}. Both release their key after SIGINT or SIGTERM. */
final class V3LockCommands {
    /** The TTL of a session in etcd's client. */
    private static final long SESSION_TTL_SECONDS = 60;

    private V3LockCommands() {}

    static void lock(V3Session session) throws EtcdException, V3CommandException, IOException, InterruptedException {
        session.requireTerminal("lock");
        List<String> words = session.arguments().positionals();
        if (words.isEmpty()) {
            throw V3CommandException.badArguments("lock takes a lock name argument and an optional command to execute");
        }
        long ttl = session.arguments().number(V3Flag.TTL);
        session.connectAndCatchSignals();
        try (Claim claim = new Claim(session, ttl > 0 ? ttl : SESSION_TTL_SECONDS, "session expired")) {
            RangeResponse key = acquire(claim, new WaitingLine(session, words.getFirst()), "");
            if (words.size() == 1) {
                hold(claim, key, session);
            } else {
                run(words.subList(1, words.size()), claim, key, session.console());
            }
        }
    }

    static void elect(V3Session session) throws EtcdException, V3CommandException, IOException, InterruptedException {
        session.requireTerminal("elect");
        List<String> words = session.arguments().positionals();
        if (words.isEmpty() || words.size() > 2) {
            throw V3CommandException.badArguments(
                    "elect takes one election name argument and an optional proposal argument");
        }
        boolean listens = session.arguments().isEnabled(V3Flag.LISTEN);
        if (listens != (words.size() == 1)) {
            throw V3CommandException.badArguments(
                    listens ? "proposal given but -l is set" : "no proposal argument but -l not set");
        }
        session.connectAndCatchSignals();
        WaitingLine line = new WaitingLine(session, words.getFirst());
        if (listens) {
            try {
                line.observe();
            } catch (InterruptedException _) {
                // A signal is the normal end.
            }
            return;
        }
        try (Claim claim = new Claim(session, SESSION_TTL_SECONDS, "elect: session expired")) {
            hold(claim, acquire(claim, line, words.get(1)), session);
        }
    }

    private static RangeResponse acquire(Claim claim, WaitingLine line, String value)
            throws EtcdException, V3CommandException, IOException {
        try {
            return claim.acquire(line, value);
        } catch (InterruptedException _) {
            throw new V3CommandException("context canceled");
        }
    }

    private static void hold(Claim claim, RangeResponse key, V3Session session) throws V3CommandException {
        KeyOutput.of(session).range(key);
        try {
            claim.holdUntil(new CompletableFuture<>());
        } catch (InterruptedException _) {
            // A signal is the normal end.
        }
    }

    /** Runs the program. It is stopped if the lock is lost, and the lock is released only after it has exited. */
    private static void run(List<String> program, Claim claim, RangeResponse key, Console console)
            throws V3CommandException, IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(program);
        builder.environment().put("ETCD_LOCK_KEY", key.getKvs(0).getKey().toStringUtf8());
        builder.environment().put("ETCD_LOCK_REV", Long.toString(key.getHeader().getRevision()));
        Process process = console.start(builder);
        try {
            claim.holdUntil(process.onExit());
        } catch (InterruptedException _) {
            ChildProcesses.stopAfterSignal(process, console);
        } catch (V3CommandException loss) {
            ChildProcesses.terminate(List.of(process.toHandle()));
            throw loss;
        }
        int status = process.waitFor();
        if (status != 0) {
            throw new V3CommandException(status, "exit status " + status);
        }
    }
}
