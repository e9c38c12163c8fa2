/**
 * Renders Kubernetes objects and other protobuf messages as YAML, for display only. The classes have no side effects
 * and never encode a value.
 */
@NullMarked
package io.e3fx.app.format.kubernetes;

import org.jspecify.annotations.NullMarked;
