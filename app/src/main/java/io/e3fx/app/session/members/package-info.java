/** Locates and polls the members of a cluster, and keeps a watch open on one of them. */
@NullMarked
package io.e3fx.app.session.members;

import org.jspecify.annotations.NullMarked;
