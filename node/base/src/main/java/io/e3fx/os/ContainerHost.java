package io.e3fx.os;

import java.util.List;

/** The names by which containers reach the machine that runs them. */
public final class ContainerHost {
    /** Docker's name, which Podman defines too. */
    public static final String NAME = "host.docker.internal";

    public static final List<String> NAMES = List.of(NAME, "host.containers.internal");

    private ContainerHost() {}
}
