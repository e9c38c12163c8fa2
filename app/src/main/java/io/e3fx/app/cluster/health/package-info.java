/** Cluster health: findings with their remedies, and a comparison of one key across members. */
@NullMarked
package io.e3fx.app.cluster.health;

import org.jspecify.annotations.NullMarked;
