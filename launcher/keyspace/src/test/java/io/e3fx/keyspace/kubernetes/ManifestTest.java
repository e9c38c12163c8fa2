package io.e3fx.keyspace.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestTest {
    @Test
    void convertsColumnsAndWebhookOfADefinition() {
        ApiObject definition = ApiObject.of(
                        Key.of("/registry/apiextensions.k8s.io/customresourcedefinitions/a.example.com"), Bytes.of("""
{"kind":"CustomResourceDefinition","apiVersion":"apiextensions.k8s.io/v1beta1","metadata":{"name":"a.example.com","uid":"1"},
 "spec":{"version":"v1","preserveUnknownFields":false,"versions":[{"name":"v1"},{"name":"v2"}],
  "validation":{"openAPIV3Schema":{"type":"object"}},"additionalPrinterColumns":[{"name":"Size","JSONPath":".spec.size"}],
  "conversion":{"strategy":"Webhook","webhookClientConfig":{"url":"https://a.example.com"},"conversionReviewVersions":["v1"]}}}
"""))
                .orElseThrow();

        Manifest.prepare(definition, (_, _) -> {});

        assertThat(definition.fields().text("apiVersion")).isEqualTo("apiextensions.k8s.io/v1");
        assertThat(definition.spec().map()).containsOnlyKeys("versions", "conversion");
        assertThat(definition.spec().list("versions")).hasSize(2).allSatisfy(version -> {
            assertThat(version.at("schema", "openAPIV3Schema").text("type")).isEqualTo("object");
            assertThat(version.list("additionalPrinterColumns").getFirst().map())
                    .containsOnlyKeys("name", "jsonPath");
        });
        assertThat(definition.spec().at("conversion", "webhook").map())
                .containsOnlyKeys("clientConfig", "conversionReviewVersions");
    }

    @ParameterizedTest
    @CsvSource({"3, false", "4, true"})
    void newerFieldIsALossButRemovedFieldIsNot(int number, boolean isLoss) {
        String value = "k8s\0\n%\n\24networking.k8s.io/v1\22\rNetworkPolicy\22\4" + Character.toString(number << 3 | 2)
                + "\2\n\0";
        ApiObject policy = ApiObject.of(Key.of("/registry/networkpolicies/a/b"), Bytes.of(value))
                .orElseThrow();
        List<Boolean> losses = new ArrayList<>();

        Manifest.prepare(policy, (note, _) -> losses.add(note.isLoss()));

        assertThat(losses).containsExactly(isLoss);
        assertThat(policy.fields().map()).containsOnlyKeys("apiVersion", "kind");
    }

    @ParameterizedTest
    @CsvSource({"None, example.com/v1, VERSION_CHANGED STATUS_IGNORED", "Webhook, example.com/v0, VERSION_NOT_SERVED"})
    void fitsAResourceToTheServedVersions(String strategy, String version, String expectedNotes) {
        ApiObject definition = ApiObject.of(
                        Key.of("/registry/apiextensions.k8s.io/customresourcedefinitions/as.example.com"),
                        Bytes.of("""
{"kind":"CustomResourceDefinition","apiVersion":"apiextensions.k8s.io/v1","metadata":{"uid":"1"},
 "spec":{"group":"example.com","names":{"kind":"A"},"conversion":{"strategy":"%s"},
  "versions":[{"name":"v0"},{"name":"v1","served":true,"storage":true,"subresources":{"status":{}}}]}}
""".formatted(strategy)))
                .orElseThrow();
        ApiObject resource = ApiObject.of(
                        Key.of("/registry/example.com/as/a"),
                        Bytes.of(
                                "{\"kind\":\"A\",\"apiVersion\":\"example.com/v0\",\"metadata\":{\"uid\":\"2\"},\"status\":{}}"))
                .orElseThrow();
        StringJoiner notes = new StringJoiner(" ");
        Definitions definitions = new Definitions();

        List.of(definition, resource)
                .forEach(object -> definitions.accept(object, (note, _) -> notes.add(note.name())));

        assertThat(resource.fields().text("apiVersion")).isEqualTo(version);
        assertThat(notes).hasToString(expectedNotes);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | {"env":[{"name":"A","value":"1"},{"name":"A","value":"2"}]}
            false | {"env":[{"name":"A"}]},{"env":[{"name":"A"}]}
            true  | {"ports":[{"name":"a","containerPort":80},{"name":"b","containerPort":80}]}
            false | {"ports":[{"containerPort":53,"protocol":"TCP"},{"containerPort":53,"protocol":"UDP"}]}
            true  | {"args":["a\\u007fb"]}
            true  | {"args":["a\\u009fb"]}
            false | {"args":["a\\u001b\\n\\u00e9",null]}
            """)
    void objectThatAnApplyRejectsAddsTheCreateCommand(boolean isRejected, String containers) {
        ExportReport report = new ExportReport();

        report.exported(pod(containers, "Running"));

        assertThat(report.nextSteps("a.yaml", (name, _) -> name).contains("  kubectl create -f a.yaml"))
                .isEqualTo(isRejected);
    }

    @ParameterizedTest
    @CsvSource({"Succeeded, true", "Failed, true", "Running, false", "Pending, false"})
    void skipsOnlyFinishedPods(String phase, boolean isSkipped) {
        assertThat(Skipping.isAlways(pod("", phase))).isEqualTo(isSkipped);
    }

    private static ApiObject pod(String containers, String phase) {
        return ApiObject.of(Key.of("/registry/pods/shop/a"), Bytes.of("""
{"kind":"Pod","apiVersion":"v1","metadata":{"name":"a","uid":"1"},"spec":{"containers":[%s]},"status":{"phase":"%s"}}
""".formatted(containers, phase)))
                .orElseThrow();
    }
}
