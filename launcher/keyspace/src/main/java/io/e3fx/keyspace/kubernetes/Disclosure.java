package io.e3fx.keyspace.kubernetes;

/**
 * Selects which normally hidden parts of a Kubernetes object are shown.
 *
 * @param managedFields whether {@code metadata.managedFields} is shown
 * @param secrets whether the data of a Secret is shown instead of a mask
 */
public record Disclosure(boolean managedFields, boolean secrets) {

    /** Hides both the managed fields and the data of Secrets. This is the default. */
    public static final Disclosure NONE = new Disclosure(false, false);
}
