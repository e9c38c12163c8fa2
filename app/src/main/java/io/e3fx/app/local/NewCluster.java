package io.e3fx.app.local;

import io.e3fx.launcher.cluster.spec.ClusterName;
import java.util.Collection;
import java.util.List;

/** The rules for the name and size of a new local cluster. Stateless. */
public final class NewCluster {

    public static final int DEFAULT_SIZE = 3;

    /** Odd sizes only: an even size tolerates no more failures than the odd size below it. */
    static final List<Integer> SIZES = List.of(1, DEFAULT_SIZE, 5, 7);

    enum Verdict {
        VALID,
        /** The name has characters that {@link ClusterName#isValid} does not allow. */
        NO_NAME,
        /** A cluster with this name exists. Case is ignored, because some file systems ignore it. */
        TAKEN
    }

    private NewCluster() {}

    static Verdict check(String name, Collection<String> taken) {
        if (!ClusterName.isValid(name)) {
            return Verdict.NO_NAME;
        }
        return taken.stream().anyMatch(name::equalsIgnoreCase) ? Verdict.TAKEN : Verdict.VALID;
    }

    /** Returns an unused name: the default cluster's, or else cluster2, cluster3, and so on. */
    static String freeName(Collection<String> taken) {
        String name = ClusterName.DEFAULT;
        for (int number = 2; check(name, taken) == Verdict.TAKEN; number++) {
            name = "cluster" + number;
        }
        return name;
    }

    /** The number of members that can fail without losing quorum. */
    static int faultTolerance(int members) {
        return (members - 1) / 2;
    }
}
