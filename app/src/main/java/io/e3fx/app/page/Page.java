package io.e3fx.app.page;

/**
 * The parts of a cluster's page that its tools can use.
 *
 * @param safeguard must be consulted before changes
 * @param host the enclosing window
 */
public record Page(ShownCluster cluster, Safeguard safeguard, PageContext context, PageHost host) {

    /** A text in the user's language. */
    public String text(String name, Object... facts) {
        return context.texts().get(name, facts);
    }
}
