package io.e3fx.launcher.cluster.spec;

import io.e3fx.json.JsonObject;
import io.e3fx.launcher.cluster.spec.Security.Transport;
import java.util.List;
import java.util.Optional;

/**
 * A setting of a local cluster that the user can request, and that {@code cluster.json} stores. To add one, declare it
 * here, list it in {@link #ALL}, and raise the format in {@code ClusterRecordCodec}. {@link ClusterSpec} and {@link
 * ClusterSettings} then carry it.
 *
 * @param <T> the type of its value, which must be immutable
 */
public abstract class ClusterFlag<T> {

    /** The comma-separated host names accepted in requests. */
    public static final ClusterFlag<String> HOST_WHITELIST = new ClusterFlag<>("hostWhitelist") {
        @Override
        Optional<String> read(JsonObject json) {
            return json.get(field(), String.class);
        }
    };

    /** The maximum heap of each member. */
    public static final ClusterFlag<MemberMemory> MEMORY = new ClusterFlag<>("memory") {
        @Override
        Optional<MemberMemory> read(JsonObject json) {
            return json.get(field(), String.class).map(MemberMemory::parse);
        }
    };

    /** Whether the cluster uses TLS and auth. A request only adds protection. */
    public static final ClusterFlag<Security> SECURITY = new ClusterFlag<>("tls") {
        @Override
        Optional<Security> read(JsonObject json) {
            return Optional.of(new Security(
                    transport(json), json.get("auth", Boolean.class).orElse(false)));
        }

        private Transport transport(JsonObject json) {
            if (!json.get(field(), Boolean.class).orElse(false)) {
                return Transport.PLAIN;
            }
            // Before format 3, TLS always required client certificates.
            return json.get("clientCertificates", Boolean.class).orElse(true)
                    ? Transport.MUTUAL_TLS
                    : Transport.SERVER_TLS;
        }

        @Override
        JsonObject write(Security value) {
            JsonObject json = switch (value.transport()) {
                case PLAIN -> JsonObject.EMPTY;
                case MUTUAL_TLS -> JsonObject.EMPTY.with(field(), true);
                case SERVER_TLS -> JsonObject.EMPTY.with(field(), true).with("clientCertificates", false);
            };
            return value.auth() ? json.with("auth", true) : json;
        }

        @Override
        boolean isDefault(Security value) {
            return value.equals(Security.NONE);
        }

        @Override
        Security change(Security stored, Security requested) {
            return stored.plus(requested);
        }
    };

    /** The user's additional etcd flags for every member. */
    public static final ClusterFlag<List<String>> MEMBER_FLAGS = new ClusterFlag<>("memberFlags") {
        @Override
        Optional<List<String>> read(JsonObject json) {
            return Optional.of(List.copyOf(json.list(field(), String.class)));
        }

        @Override
        boolean isDefault(List<String> value) {
            return value.isEmpty();
        }
    };

    /** The client address in addition to 127.0.0.1. */
    public static final ClusterFlag<ListenAddress> LISTEN = new ClusterFlag<>("listen") {
        @Override
        Optional<ListenAddress> read(JsonObject json) {
            return json.get(field(), String.class).map(ListenAddress::parse);
        }

        @Override
        JsonObject write(ListenAddress value) {
            return JsonObject.EMPTY.with(field(), value.toString());
        }

        @Override
        boolean isDefault(ListenAddress value) {
            return value.equals(ListenAddress.HOME);
        }
    };

    /** All flags, in the order of their fields in {@code cluster.json}. */
    static final List<ClusterFlag<?>> ALL = List.of(HOST_WHITELIST, MEMORY, SECURITY, MEMBER_FLAGS, LISTEN);

    private final String field;

    private ClusterFlag(String field) {
        this.field = field;
    }

    /** Returns the name of its field in {@code cluster.json}. */
    final String field() {
        return field;
    }

    /**
     * Reads the stored value, if any.
     *
     * @throws IllegalArgumentException if it is malformed
     */
    abstract Optional<T> read(JsonObject json);

    /** Returns the fields that store the value. */
    JsonObject write(T value) {
        return JsonObject.EMPTY.with(field, value);
    }

    /** Whether the value selects the default, so that it is not stored. */
    boolean isDefault(T value) {
        return false;
    }

    /** Returns the value that a cluster has after a request. */
    T change(T stored, T requested) {
        return requested;
    }

    @Override
    public String toString() {
        return field;
    }
}
