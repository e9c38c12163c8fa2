package io.e3fx.app.local;

import io.e3fx.app.ui.Texts;
import io.e3fx.keyspace.formats.InvalidFileException;
import io.e3fx.keyspace.formats.Losses;
import io.e3fx.keyspace.formats.SpooledFile;
import io.e3fx.launcher.cluster.spec.ClusterException;
import io.e3fx.launcher.cluster.spec.ClusterSpec;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** A request with a seed. The first attempt gets the keys that were checked, and later ones read the file again. Thread-safe. */
final class SeededRequest implements ClusterRequest {

    @FunctionalInterface
    interface Source {
        SpooledFile read() throws InvalidFileException;
    }

    private final ClusterRequest unseeded;
    private final AtomicReference<Optional<SpooledFile>> unused;
    private final Losses accepted;
    private final Source source;
    private final Texts texts;

    SeededRequest(ClusterRequest unseeded, SpooledFile checked, Source source, Texts texts) {
        this.unseeded = unseeded;
        this.unused = new AtomicReference<>(Optional.of(checked));
        this.accepted = checked.losses();
        this.source = source;
        this.texts = texts;
    }

    @Override
    public ClusterSpec spec() throws ClusterException, InterruptedException {
        ClusterSpec spec = unseeded.spec();
        Optional<SpooledFile> checked = unused.getAndSet(Optional.empty());
        return spec.withSeed(checked.isPresent() ? checked : Optional.of(readAgain()));
    }

    private SpooledFile readAgain() throws ClusterException {
        try {
            SpooledFile keys = source.read();
            if (keys.losses().equals(accepted) || keys.losses().equals(Losses.NONE)) {
                return keys;
            }
            keys.close();
            throw new ClusterException(texts.get("newCluster.seed.changed"));
        } catch (InvalidFileException e) {
            throw new ClusterException(e.describe(texts), e);
        }
    }

    @Override
    public void discard() {
        unused.getAndSet(Optional.empty()).ifPresent(SpooledFile::close);
        unseeded.discard();
    }
}
