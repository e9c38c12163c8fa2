package io.e3fx.launcher.cli.command;

import io.e3fx.client.ApiVersion;
import io.e3fx.client.ClientOptions;
import io.e3fx.client.cluster.ClusterClient;
import io.e3fx.client.connect.ClusterClients;
import io.e3fx.client.members.AddressSurvey;
import io.e3fx.client.members.AddressSurveyor;
import io.e3fx.client.transport.Endpoint;
import java.util.List;
import java.util.stream.Collectors;

/** Keeps a command that reads or writes many keys from picking one of several clusters by chance. */
public final class OneCluster {

    private OneCluster() {}

    /**
     * Returns the addresses that are known to lead to one cluster, so that the command cannot fail over to an unchecked
     * one. Returns all addresses if none responds, and leaves that error to the command. Sends nothing for one address.
     *
     * @throws CommandFailure if the addresses lead to different clusters, or to members with different data
     */
    public static List<Endpoint> require(ApiVersion api, List<Endpoint> addresses, ClientOptions options)
            throws CommandFailure, InterruptedException {
        if (addresses.size() < 2) {
            return addresses;
        }
        AddressSurvey survey;
        try (ClusterClient client = ClusterClients.open(api, addresses, options.withLimits(AddressSurveyor.LIMITS))) {
            survey = new AddressSurveyor(client, api == ApiVersion.V3, options.scheduler()).run(addresses);
        }
        if (survey.isSplit()) {
            throw new CommandFailure("the endpoints belong to different clusters: "
                    + survey.clusters().stream().map(String::valueOf).collect(Collectors.joining(" and "))
                    + "; pass the --endpoints of only one");
        }
        if (!survey.divergedRevisions().isEmpty()) {
            throw new CommandFailure("the endpoints hold different data: "
                    + survey.divergedRevisions().entrySet().stream()
                            .map(at -> at.getKey().authority() + " is at revision " + at.getValue())
                            .collect(Collectors.joining(", "))
                    + "; run e3fx doctor, or pass only one of them in --endpoints");
        }
        return survey.clusters().isEmpty()
                ? addresses
                : survey.clusters().getFirst().addresses();
    }
}
