package io.e3fx.launcher.cli.etcdctl.v2;

import io.e3fx.launcher.cli.etcdctl.v2.session.CtlException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads the positional arguments of a command. */
final class Arguments {

    /**
     * The maximum size of a value on standard input, equal to the largest request that members accept. The limit also
     * keeps a mistakenly piped file from exhausting the memory.
     */
    private static final int MAX_VALUE_BYTES = 10 << 20;

    private Arguments() {}

    /** Replaces null, which picocli passes when there are no arguments, with an empty list. */
    static List<String> list(@Nullable List<String> arguments) {
        return arguments == null ? List.of() : arguments;
    }

    static String key(List<String> arguments) throws CtlException {
        if (arguments.isEmpty()) {
            throw CtlException.badArguments("key required");
        }
        return arguments.getFirst();
    }

    /** Returns the second argument or, if there is none, all of standard input verbatim. */
    static String value(List<String> arguments, InputStream in) throws CtlException, IOException {
        if (arguments.size() > 1) {
            return arguments.get(1);
        }
        byte[] bytes = in.readNBytes(MAX_VALUE_BYTES + 1);
        if (bytes.length == 0) {
            throw CtlException.badArguments("value required");
        }
        if (bytes.length > MAX_VALUE_BYTES) {
            throw CtlException.badArguments("value too long: members accept at most " + MAX_VALUE_BYTES + " bytes");
        }
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw CtlException.badArguments(
                    "value is not valid UTF-8, so the API could not return it: encode it first, for"
                            + " example with base64");
        }
    }
}
