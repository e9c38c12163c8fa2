/** Member status, alarms, compaction, defragmentation and snapshots. */
@NullMarked
package io.e3fx.client.maintenance;

import org.jspecify.annotations.NullMarked;
