/** The cluster's members: their roles, terms and indexes, membership changes, and commands for local members. */
@NullMarked
package io.e3fx.app.cluster.members;

import org.jspecify.annotations.NullMarked;
