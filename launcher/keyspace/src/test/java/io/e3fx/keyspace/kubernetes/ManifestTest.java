package io.e3fx.keyspace.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import org.junit.jupiter.api.Test;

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
}
