package io.e3fx.keyspace.run;

import java.io.IOException;
import java.nio.file.Path;

/** Where a {@link RunLog} is stored. Only the user can read it. The log serializes the calls. */
public interface LogFile {
    /** Returns storage that no later process can open. It uses no disk while it is small. */
    static LogFile temporary() {
        return new TemporaryLogFile();
    }

    /** The path for messages. */
    Path location();

    long size();

    long freeBytes() throws IOException;

    /** Writes at an offset, and drops whatever follows, such as the remains of a failed write. */
    void write(long offset, byte[] bytes) throws IOException;

    byte[] read(long offset, int length) throws IOException;

    /** Fsyncs the file, and lets it outlive its tab and the process. */
    void keep() throws IOException;

    /** Reverts {@link #keep}. */
    void release() throws IOException;

    /** Deletes the file, unless it is kept. */
    void close();
}
