/** Kubernetes objects as values: how they are shown, decrypted and exported, and why restoring their keys can do harm. */
@NullMarked
package io.e3fx.keyspace.kubernetes;

import org.jspecify.annotations.NullMarked;
