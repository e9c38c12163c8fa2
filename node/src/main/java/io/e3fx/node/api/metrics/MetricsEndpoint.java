package io.e3fx.node.api.metrics;

import io.e3fx.node.api.http.ContentType;
import io.e3fx.node.api.http.ServedMember;
import io.e3fx.node.api.http.ServerExchange;
import io.e3fx.node.machine.Applied;
import io.e3fx.node.machine.Leadership;
import io.e3fx.node.machine.RaftDetails;
import io.e3fx.node.machine.WriteCounts;
import io.e3fx.node.stats.MemberStatus;
import io.e3fx.node.stats.ReadCounts;
import io.e3fx.node.v2.V2Event.Action;
import io.e3fx.node.v2.V2Store;
import io.e3fx.node.v3.V3Store;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** Serves {@code /metrics} in the Prometheus text format, compressed with gzip on request, as etcd does. Thread-safe. */
final class MetricsEndpoint {
    private static final int GZIP_BUFFER_BYTES = 1 << 13;

    private final ServedMember member;
    private final IntSupplier v2Watchers;
    private final IntSupplier v3Watchers;

    MetricsEndpoint(ServedMember member, IntSupplier v2Watchers, IntSupplier v3Watchers) {
        this.member = member;
        this.v2Watchers = v2Watchers;
        this.v3Watchers = v3Watchers;
    }

    void respond(ServerExchange exchange) {
        exchange.onPool(() -> {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream(1 << 15);
            boolean isGzip = acceptsGzip(exchange);
            try (OutputStream out = isGzip ? new GZIPOutputStream(bytes, GZIP_BUFFER_BYTES) : bytes) {
                member.stats().metrics().writeTo(out, status());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            if (isGzip) {
                exchange.addHeader("Content-Encoding", "gzip");
            }
            exchange.respond(200, ContentType.METRICS, ByteBuffer.wrap(bytes.toByteArray()));
        });
    }

    private static boolean acceptsGzip(ServerExchange exchange) {
        String encodings = exchange.header("Accept-Encoding").orElse("");
        return Stream.of(encodings.split(",", -1))
                .map(String::strip)
                .anyMatch(encoding -> encoding.equals("gzip") || encoding.startsWith("gzip;"));
    }

    private MemberStatus status() {
        Applied applied = member.consensus().applied();
        MemberStatus.Identity identity = new MemberStatus.Identity(
                member.self().id().text(),
                ServedMember.ETCD_VERSION,
                applied.state().etcdVersion().orElse(""),
                member.isLearner());
        V3Store v3 = applied.state().v3();
        return new MemberStatus(
                identity,
                raft(),
                store(applied),
                new MemberStatus.Mvcc(
                        v3.revision(),
                        v3.bytes(),
                        applied.state().v3QuotaBytes(),
                        v3.keyspace().live().size(),
                        v3Watchers.getAsInt()),
                applied.state().v3Auth().revision());
    }

    private MemberStatus.Raft raft() {
        Leadership leadership = member.consensus().leadership();
        RaftDetails details = member.administration().details();
        RaftDetails.Log log = details.log();
        return new MemberStatus.Raft(
                role(leadership),
                leadership.raftTerm(),
                details.leaderChanges(),
                new MemberStatus.Log(log.first(), log.flushed(), log.committed(), log.applied(), log.snapshot()),
                details.proposals().pending(),
                details.proposals().failed());
    }

    private static MemberStatus.Role role(Leadership leadership) {
        if (leadership.leader().isEmpty()) {
            return MemberStatus.Role.LEADERLESS;
        }
        return leadership.role() == Leadership.Role.LEADER ? MemberStatus.Role.LEADER : MemberStatus.Role.FOLLOWER;
    }

    private MemberStatus.Store store(Applied applied) {
        V2Store store = applied.state().v2().store();
        List<MemberStatus.Operation> operations = new ArrayList<>();
        operations.add(reads("get", ReadCounts.Depth.NODE));
        operations.add(reads("getRecursive", ReadCounts.Depth.TREE));
        for (Action action : Action.values()) {
            operations.add(writes(action, applied.state().v2().counts()));
        }
        return new MemberStatus.Store(
                store.etcdIndex(),
                store.files(),
                store.bytes(),
                store.history().bytes(),
                v2Watchers.getAsInt(),
                operations);
    }

    private MemberStatus.Operation reads(String action, ReadCounts.Depth depth) {
        ReadCounts.Reading reading = member.stats().reads().sinceStart(depth);
        return new MemberStatus.Operation(
                MemberStatus.Kind.READ, action, reading.found() + reading.missed(), reading.missed());
    }

    private static MemberStatus.Operation writes(Action action, WriteCounts counts) {
        return new MemberStatus.Operation(
                action == Action.EXPIRE ? MemberStatus.Kind.EXPIRY : MemberStatus.Kind.WRITE,
                action.text(),
                counts.succeeded(action) + counts.failed(action),
                counts.failed(action));
    }
}
