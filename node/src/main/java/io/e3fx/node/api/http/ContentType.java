package io.e3fx.node.api.http;

import io.e3fx.node.stats.Metrics;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;

/** The {@code Content-Type} of a response. */
public enum ContentType {
    JSON("application/json"),
    JSON_UTF8("application/json; charset=utf-8"),
    METRICS(Metrics.contentType()),
    TEXT("text/plain; charset=utf-8"),
    HTML("text/html; charset=utf-8");

    @SuppressWarnings("ImmutableEnumChecker") // HttpField is immutable
    private final HttpField field;

    ContentType(String text) {
        field = new PreEncodedHttpField(HttpHeader.CONTENT_TYPE, text);
    }

    /** Returns the pre-encoded header. */
    public HttpField field() {
        return field;
    }
}
