package io.e3fx.keyspace.disk;

import io.e3fx.client.ClientException;
import io.e3fx.client.EtcdException;
import io.e3fx.client.TooLargeException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The lists of one plan, which are released together. If nobody closes them, their files are closed when they are
 * garbage collected. Thread-safe.
 */
public final class DiskLists implements AutoCloseable {
    /** Work that writes temporary files. */
    @FunctionalInterface
    public interface Work<T> {
        T run(DiskLists lists) throws EtcdException, InterruptedException;
    }

    private final List<DiskList<?>> lists = new CopyOnWriteArrayList<>();

    /**
     * Runs work whose result owns the lists. If it fails, they are released.
     *
     * @throws EtcdException also if a temporary file fails; see {@link #isDiskFailure}
     */
    public static <T> T fill(Work<T> work) throws EtcdException, InterruptedException {
        DiskLists lists = new DiskLists();
        try {
            return work.run(lists);
        } catch (UncheckedIOException e) {
            lists.close();
            if (Thread.interrupted()) {
                throw new InterruptedException();
            }
            throw new ClientException(EtcdException.Reason.TOO_LARGE, String.valueOf(e.getMessage()));
        } catch (EtcdException | InterruptedException | RuntimeException e) {
            lists.close();
            throw e;
        }
    }

    /** Whether {@link #fill} failed because of the temporary folder, which is usually full. */
    public static boolean isDiskFailure(EtcdException failure) {
        return failure.is(EtcdException.Reason.TOO_LARGE) && !(failure instanceof TooLargeException);
    }

    public <T> List<T> create(Codec<T> codec) {
        DiskList<T> list = new DiskList<>(codec);
        lists.add(list);
        return list;
    }

    @Override
    public void close() {
        lists.forEach(DiskList::close);
    }
}
