/**
 * The v3 API. Each etcd service has one class, which converts messages into store requests and outcomes into messages.
 * {@link io.e3fx.node.api.v3.V3Api} lists the services.
 */
@NullMarked
package io.e3fx.node.api.v3;

import org.jspecify.annotations.NullMarked;
