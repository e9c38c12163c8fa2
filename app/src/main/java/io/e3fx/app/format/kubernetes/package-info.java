/** Kubernetes objects and other protobuf messages as YAML for reading. Pure; nothing here encodes a value. */
@NullMarked
package io.e3fx.app.format.kubernetes;

import org.jspecify.annotations.NullMarked;
