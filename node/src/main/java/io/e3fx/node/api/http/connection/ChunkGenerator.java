package io.e3fx.node.api.http.connection;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpGenerator;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.util.BufferUtil;
import org.jspecify.annotations.Nullable;

/**
 * Sends each HTTP/1.1 chunk together with its closing CRLF. Jetty (12.1.14) delays that CRLF until the next chunk. Some
 * clients wait for the CRLF, such as urllib3 in Patroni. They would see each watch event only when the next one
 * arrives.
 *
 * <p>This class adds the chunk framing to every write of a response except the last, so Jetty never has a CRLF
 * outstanding.
 */
public final class ChunkGenerator extends HttpGenerator {
    private long nextChunkBytes;
    private long unwrittenChunkBytes;
    private boolean isCrlfDue;

    /** Combines the next writes into one chunk. Their lengths must add up to exactly {@code bytes}. */
    public void announceChunk(long bytes) {
        nextChunkBytes = bytes;
    }

    /**
     * Generates the headers and chunk framing for one write. After each flush, Jetty calls this method again with the
     * content already consumed, until it returns {@code DONE}.
     */
    @Override
    public Result generateResponse(
            MetaData.@Nullable Response info,
            boolean head,
            @Nullable ByteBuffer header,
            @Nullable ByteBuffer chunk,
            @Nullable ByteBuffer content,
            boolean last)
            throws IOException {
        int length = BufferUtil.length(content);
        boolean isUnchunked = isCommitted() && !isChunking();
        if (last || head || isUnchunked || (length == 0 && !isCrlfDue)) {
            return super.generateResponse(info, head, header, chunk, content, last);
        }
        if (chunk == null) {
            return Result.NEED_CHUNK;
        }
        if (!isCommitted()) {
            Result headers = super.generateResponse(info, false, header, chunk, null, false);
            if (headers != Result.FLUSH || !isChunking()) {
                return headers;
            }
        }
        BufferUtil.clearToFill(chunk);
        chunk.put(framing(length).getBytes(US_ASCII));
        BufferUtil.flipToFlush(chunk, 0);
        return Result.FLUSH;
    }

    /**
     * Returns the chunk framing to write before content of this length. For length 0, returns the CRLF that ends the
     * current chunk.
     */
    private String framing(int length) {
        if (length == 0) {
            isCrlfDue = false;
            return "\r\n";
        }
        String sizeLine = "";
        if (unwrittenChunkBytes == 0) {
            unwrittenChunkBytes = Math.max(length, nextChunkBytes);
            nextChunkBytes = 0;
            sizeLine = Long.toHexString(unwrittenChunkBytes) + "\r\n";
        }
        unwrittenChunkBytes -= length;
        isCrlfDue = unwrittenChunkBytes == 0;
        return sizeLine;
    }

    @Override
    public void reset() {
        super.reset();
        nextChunkBytes = 0;
        unwrittenChunkBytes = 0;
        isCrlfDue = false;
    }
}
