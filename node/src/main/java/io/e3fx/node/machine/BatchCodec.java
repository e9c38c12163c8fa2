package io.e3fx.node.machine;

import io.e3fx.node.cluster.DataId;
import io.e3fx.node.cluster.MemberId;
import io.e3fx.node.cluster.MemberUrl;
import io.e3fx.node.v3.Caller;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes a {@link Batch} for the log and for forwarding to the leader. The meaning of a released tag must never
 * change.
 */
public final class BatchCodec {
    private static final int EXPIRE = 8;
    private static final int PUBLISH = 9;
    private static final int DECIDE_CLUSTER_VERSION = 10;
    private static final int CHANGE_AUTH = 11;
    private static final int ADD_MEMBER = 12;
    private static final int MOVE_MEMBER = 13;
    private static final int REMOVE_MEMBER = 14;
    private static final int ADMIT_MEMBER = 15;
    private static final int BARRIER = 16;

    /** The tags from here to {@link #PROMOTE_MEMBER} require {@link DataFormat#TWO}. */
    private static final int RAISE_FORMAT = 17;

    private static final int V3 = 18;
    private static final int V3_AUTH = 19;
    private static final int ADD_LEARNER = 20;
    private static final int PROMOTE_MEMBER = 21;

    /** This tag requires {@link DataFormat#THREE}. */
    private static final int ADD_LEARNER_WITH_LIMIT = 22;

    private BatchCodec() {}

    public static byte[] encode(Batch batch) {
        int content = batch.commands().stream().mapToInt(Command::bytes).sum();
        ByteArrayOutputStream bytes =
                new ByteArrayOutputStream(64 + 128 * batch.commands().size() + content);
        Encoder out = new Encoder(bytes);
        try {
            out.tag(format(batch).number());
            out.number(batch.origin().member().value());
            out.number(batch.origin().incarnation());
            out.number(batch.sequence());
            out.number(batch.commands().size());
            for (Command<?> command : batch.commands()) {
                write(out, command);
            }
        } catch (IOException e) {
            throw new UncheckedIOException("unexpected I/O error on a byte array", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Decodes a batch.
     *
     * @throws CorruptDataException if the bytes are not a batch in a supported format
     */
    public static Batch decode(byte[] bytes) {
        return decode(new ByteArrayInputStream(bytes));
    }

    /** Like {@link #decode(byte[])}, but reads from a stream, which must not throw I/O errors. */
    public static Batch decode(InputStream bytes) {
        Decoder in = new Decoder(bytes);
        try {
            var _ = DataFormat.of(in.tag());
            Origin origin = new Origin(new MemberId(in.number()), in.number());
            long sequence = in.number();
            int count = in.count();
            List<Command<?>> commands = new ArrayList<>(Math.min(count, 1024));
            for (int i = 0; i < count; i++) {
                commands.add(read(in));
            }
            in.requireEnd();
            return new Batch(origin, sequence, commands);
        } catch (IOException | IllegalArgumentException e) {
            throw new CorruptDataException("invalid batch", e);
        }
    }

    /**
     * Returns the oldest data format that can represent the batch. Using it keeps the batch readable by older releases
     * where possible.
     */
    private static DataFormat format(Batch batch) {
        if (batch.commands().stream().anyMatch(Command::needsFormatThree)) {
            return DataFormat.THREE;
        }
        return batch.commands().stream().anyMatch(command -> tagOf(command) >= RAISE_FORMAT)
                ? DataFormat.TWO
                : DataFormat.ONE;
    }

    private static void write(Encoder out, Command<?> command) throws IOException {
        out.tag(tagOf(command));
        out.instant(command.acceptedAt());
        switch (command) {
            case Command.V2Write(var change, var _) -> KeyCommandCodec.write(out, change);
            case Command.V3Operation<?>(var request, var caller, var _) -> {
                V3AuthCodec.write(out, caller);
                V3RequestCodec.write(out, request);
            }
            case Command.ChangeV3Auth(var change, var caller, var _) -> {
                V3AuthCodec.write(out, caller);
                V3AuthCodec.write(out, change);
            }
            case Command.Expire _, Command.Barrier _ -> {}
            case Command.Publish(var member, var name, var clientUrls, var data, long capacityBytes, var _) -> {
                out.number(member.value());
                out.text(name);
                out.urls(clientUrls);
                out.number(data.value());
                out.number(capacityBytes);
            }
            case Command.AddMember(var member, var peerUrls, var _) -> {
                out.number(member.value());
                out.urls(peerUrls);
            }
            case Command.AddLearner(var member, var peerUrls, int maxLearners, var _) -> {
                out.number(member.value());
                out.urls(peerUrls);
                if (command.needsFormatThree()) {
                    out.number(maxLearners);
                }
            }
            case Command.MoveMember(var member, var peerUrls, var _) -> {
                out.number(member.value());
                out.urls(peerUrls);
            }
            case Command.RemoveMember(var member, var _) -> out.number(member.value());
            case Command.PromoteMember(var member, var _) -> out.number(member.value());
            case Command.AdmitMember(var member, var data, var _) -> {
                out.number(member.value());
                out.number(data.value());
            }
            case Command.DecideClusterVersion(var version, var _) -> out.text(version);
            case Command.ChangeAuth(var change, var _) -> V2AuthCodec.write(out, change);
            case Command.RaiseFormat(var format, var _) -> out.tag(format.number());
        }
    }

    private static int tagOf(Command<?> command) {
        return switch (command) {
            case Command.V2Write(var change, var _) -> KeyCommandCodec.tagOf(change);
            case Command.Expire _ -> EXPIRE;
            case Command.Barrier _ -> BARRIER;
            case Command.Publish _ -> PUBLISH;
            case Command.DecideClusterVersion _ -> DECIDE_CLUSTER_VERSION;
            case Command.ChangeAuth _ -> CHANGE_AUTH;
            case Command.AddMember _ -> ADD_MEMBER;
            case Command.MoveMember _ -> MOVE_MEMBER;
            case Command.RemoveMember _ -> REMOVE_MEMBER;
            case Command.AdmitMember _ -> ADMIT_MEMBER;
            case Command.RaiseFormat _ -> RAISE_FORMAT;
            case Command.V3Operation<?> _ -> V3;
            case Command.ChangeV3Auth _ -> V3_AUTH;
            case Command.AddLearner _ -> command.needsFormatThree() ? ADD_LEARNER_WITH_LIMIT : ADD_LEARNER;
            case Command.PromoteMember _ -> PROMOTE_MEMBER;
        };
    }

    private static Command<?> read(Decoder in) throws IOException {
        int tag = in.tag();
        Instant at = in.instant();
        if (KeyCommandCodec.supportsTag(tag)) {
            return new Command.V2Write(KeyCommandCodec.read(tag, in), at);
        }
        return switch (tag) {
            case EXPIRE -> new Command.Expire(at);
            case BARRIER -> new Command.Barrier(at);
            case PUBLISH ->
                new Command.Publish(
                        new MemberId(in.number()), in.text(), in.urls(), new DataId(in.number()), in.number(), at);
            case DECIDE_CLUSTER_VERSION -> new Command.DecideClusterVersion(in.text(), at);
            case CHANGE_AUTH -> new Command.ChangeAuth(V2AuthCodec.readChange(in), at);
            case ADD_MEMBER -> new Command.AddMember(new MemberId(in.number()), readPeerUrls(in), at);
            case MOVE_MEMBER -> new Command.MoveMember(new MemberId(in.number()), readPeerUrls(in), at);
            case REMOVE_MEMBER -> new Command.RemoveMember(new MemberId(in.number()), at);
            case ADMIT_MEMBER -> new Command.AdmitMember(new MemberId(in.number()), new DataId(in.number()), at);
            case V3 -> {
                Caller caller = V3AuthCodec.readCaller(in);
                yield new Command.V3Operation<>(V3RequestCodec.read(in), caller, at);
            }
            case V3_AUTH -> {
                Caller caller = V3AuthCodec.readCaller(in);
                yield new Command.ChangeV3Auth(V3AuthCodec.readCommand(in), caller, at);
            }
            case ADD_LEARNER -> new Command.AddLearner(new MemberId(in.number()), readPeerUrls(in), at);
            case ADD_LEARNER_WITH_LIMIT ->
                new Command.AddLearner(new MemberId(in.number()), readPeerUrls(in), in.count(), at);
            case PROMOTE_MEMBER -> new Command.PromoteMember(new MemberId(in.number()), at);
            case RAISE_FORMAT -> new Command.RaiseFormat(DataFormat.of(in.tag()), at);
            default -> throw new CorruptDataException("unknown command: " + tag);
        };
    }

    private static List<MemberUrl> readPeerUrls(Decoder in) throws IOException {
        List<MemberUrl> urls = in.urls();
        if (urls.isEmpty()) {
            throw new CorruptDataException("a member has no peer URL");
        }
        return urls;
    }
}
