/** Decodes the objects that the Kubernetes API server stores in etcd, and writes them as YAML or JSON. */
@NullMarked
package io.e3fx.kubernetes;

import org.jspecify.annotations.NullMarked;
