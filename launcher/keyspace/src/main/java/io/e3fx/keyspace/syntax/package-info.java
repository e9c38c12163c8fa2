/** Detects, validates, reformats and tokenizes JSON, YAML and XML. */
@NullMarked
package io.e3fx.keyspace.syntax;

import org.jspecify.annotations.NullMarked;
