package io.e3fx.node.machine;

import io.e3fx.node.v2.Bytes;
import io.e3fx.node.v2.Content;
import io.e3fx.node.v2.Deletion;
import io.e3fx.node.v2.KeyCommand;
import io.e3fx.node.v2.V2Condition;
import java.io.IOException;
import java.util.Optional;

/** Encodes v2 key writes for {@link BatchCodec}. */
final class KeyCommandCodec {
    private static final int SET = 1;
    private static final int CREATE = 2;
    private static final int CREATE_IN_ORDER = 3;
    private static final int UPDATE = 4;
    private static final int COMPARE_AND_SWAP = 5;
    private static final int DELETE = 6;
    private static final int COMPARE_AND_DELETE = 7;

    private static final int VALUE = 1;
    private static final int FOLDER = 2;
    private static final int SAME = 3;
    private static final int FOLDER_IN_PLACE = 4;

    private KeyCommandCodec() {}

    static boolean supportsTag(int tag) {
        return SET <= tag && tag <= COMPARE_AND_DELETE;
    }

    static int tagOf(KeyCommand command) {
        return switch (command) {
            case KeyCommand.Set _ -> SET;
            case KeyCommand.Create _ -> CREATE;
            case KeyCommand.CreateInOrder _ -> CREATE_IN_ORDER;
            case KeyCommand.Update _ -> UPDATE;
            case KeyCommand.CompareAndSwap _ -> COMPARE_AND_SWAP;
            case KeyCommand.Delete _ -> DELETE;
            case KeyCommand.CompareAndDelete _ -> COMPARE_AND_DELETE;
        };
    }

    static void write(Encoder out, KeyCommand command) throws IOException {
        switch (command) {
            case KeyCommand.Set(var key, var content, var expiry) -> {
                out.key(key);
                write(out, content);
                out.expiry(expiry);
            }
            case KeyCommand.Create(var key, var content, var expiry) -> {
                out.key(key);
                write(out, content);
                out.expiry(expiry);
            }
            case KeyCommand.CreateInOrder(var directory, var content, var expiry) -> {
                out.key(directory);
                write(out, content);
                out.expiry(expiry);
            }
            case KeyCommand.Update(var key, var content, var expiry) -> {
                out.key(key);
                write(out, content);
                out.expiry(expiry);
            }
            case KeyCommand.CompareAndSwap(var key, var condition, var content, var expiry) -> {
                out.key(key);
                write(out, condition);
                write(out, content);
                out.expiry(expiry);
            }
            case KeyCommand.Delete(var key, var deletion) -> {
                out.key(key);
                out.constant(deletion);
            }
            case KeyCommand.CompareAndDelete(var key, var condition) -> {
                out.key(key);
                write(out, condition);
            }
        }
    }

    static KeyCommand read(int tag, Decoder in) throws IOException {
        return switch (tag) {
            case SET -> new KeyCommand.Set(in.key(), readContent(in), in.expiry());
            case CREATE -> new KeyCommand.Create(in.key(), readContent(in), in.expiry());
            case CREATE_IN_ORDER -> new KeyCommand.CreateInOrder(in.key(), readContent(in), in.expiry());
            case UPDATE -> new KeyCommand.Update(in.key(), readFileContent(in), in.expiry());
            case COMPARE_AND_SWAP ->
                new KeyCommand.CompareAndSwap(in.key(), readCondition(in), readFileContent(in), in.expiry());
            case DELETE -> new KeyCommand.Delete(in.key(), in.constant(Deletion.class));
            case COMPARE_AND_DELETE -> new KeyCommand.CompareAndDelete(in.key(), readCondition(in));
            default -> throw new CorruptDataException("unknown command: " + tag);
        };
    }

    private static void write(Encoder out, Content content) throws IOException {
        switch (content) {
            case Content.Value(Bytes bytes) -> {
                out.tag(VALUE);
                out.bytes(bytes);
            }
            case Content.Folder() -> out.tag(FOLDER);
            case Content.Same() -> out.tag(SAME);
            case Content.FolderInPlace() -> out.tag(FOLDER_IN_PLACE);
        }
    }

    private static Content readContent(Decoder in) throws IOException {
        int tag = in.tag();
        return switch (tag) {
            case VALUE -> new Content.Value(in.bytes());
            case FOLDER -> new Content.Folder();
            case SAME -> new Content.Same();
            case FOLDER_IN_PLACE -> new Content.FolderInPlace();
            default -> throw new CorruptDataException("unknown content type: " + tag);
        };
    }

    private static Content.FileContent readFileContent(Decoder in) throws IOException {
        if (readContent(in) instanceof Content.FileContent content) {
            return content;
        }
        throw new CorruptDataException("found a directory where a file is required");
    }

    private static void write(Encoder out, V2Condition condition) throws IOException {
        out.flag(condition.prevValue().isPresent());
        if (condition.prevValue().isPresent()) {
            out.bytes(condition.prevValue().get());
        }
        out.number(condition.prevIndex());
    }

    private static V2Condition readCondition(Decoder in) throws IOException {
        Optional<Bytes> prevValue = in.flag() ? Optional.of(in.bytes()) : Optional.empty();
        return new V2Condition(prevValue, in.number());
    }
}
