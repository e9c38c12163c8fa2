package io.e3fx.node.api.http;

import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.PreEncodedHttpField;

/** Constant header fields, pre-encoded. */
public final class Headers {
    static final HttpField NO_SNIFF = new PreEncodedHttpField("X-Content-Type-Options", "nosniff");
    public static final HttpField ALLOW_HEADERS =
            new PreEncodedHttpField("Access-Control-Allow-Headers", "accept, content-type, authorization");
    public static final HttpField ALLOW_METHODS =
            new PreEncodedHttpField("Access-Control-Allow-Methods", "POST, GET, OPTIONS, PUT, DELETE");
    public static final HttpField ALLOW_ANY_ORIGIN = new PreEncodedHttpField("Access-Control-Allow-Origin", "*");
    public static final String ALLOW_ORIGIN = "Access-Control-Allow-Origin";

    private Headers() {}
}
