package io.e3fx.app.keys.editor;

import io.e3fx.app.session.ClusterLeases;
import io.e3fx.client.EtcdException;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongConsumer;
import javafx.beans.value.ObservableValue;

/**
 * What is needed to show and change a key's TTL.
 *
 * @param clock the clock by which keys expire
 * @param leases absent for the v2 API
 * @param openLease shows the lease with the given ID
 * @param isStored whether the keys are those of a snapshot file, whose TTLs neither count down nor change
 * @param isAllowed whether the user may change the selected key's TTL
 */
public record TtlContext(
        TtlViewModel model,
        InstantSource clock,
        Optional<ClusterLeases> leases,
        LongConsumer openLease,
        boolean isStored,
        ObservableValue<Boolean> isAllowed,
        Function<EtcdException, String> failureMessages) {}
