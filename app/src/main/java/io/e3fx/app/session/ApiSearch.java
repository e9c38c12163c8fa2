package io.e3fx.app.session;

import io.e3fx.launcher.client.ApiVersion;
import io.e3fx.launcher.client.ClusterClient;
import io.e3fx.launcher.client.ErrorCode;
import io.e3fx.launcher.client.EtcdException;
import io.e3fx.launcher.client.KeyNode;
import io.e3fx.launcher.client.RefusedException;
import java.util.Optional;

/** Finds out by which API a cluster is best shown. Stateless. */
public final class ApiSearch {

    /** The result of the search. */
    public sealed interface Result {

        /** The cluster answers. */
        record Found(ApiVersion api) implements Result {}

        /** The cluster answers by neither API. */
        record None(Problem problem) implements Result {}
    }

    private ApiSearch() {}

    /** Finds v2, unless it is off, or has no keys while v3 has some. Waits for the answers. */
    public static Result of(ClusterAccess access) throws InterruptedException {
        Answer v2 = ask(access.with(ApiVersion.V2));
        if (v2 instanceof Answer.Serves(boolean hasKeys) && hasKeys) {
            return new Result.Found(ApiVersion.V2);
        }
        Answer v3 = ask(access.with(ApiVersion.V3));
        if (v3 instanceof Answer.Serves(boolean hasKeys) && (hasKeys || !(v2 instanceof Answer.Serves))) {
            return new Result.Found(ApiVersion.V3);
        }
        return v2 instanceof Answer.Not(Problem problem) ? new Result.None(problem) : new Result.Found(ApiVersion.V2);
    }

    private sealed interface Answer {
        record Serves(boolean hasKeys) implements Answer {}

        record Not(Problem problem) implements Answer {}
    }

    private static Answer ask(ClusterAccess access) throws InterruptedException {
        try (ClusterClient client = access.client(access.options())) {
            Optional<KeyNode> first = FirstChild.of(client, access.start());
            return new Answer.Serves(first.isPresent());
        } catch (RefusedException refused) {
            // The API is on, and wants a user.
            return refused.error().is(ErrorCode.UNAUTHORIZED) || refused.error().is(ErrorCode.KEY_NOT_FOUND)
                    ? new Answer.Serves(false)
                    : new Answer.Not(Problem.of(refused));
        } catch (EtcdException failure) {
            return new Answer.Not(Problem.of(failure));
        }
    }
}
