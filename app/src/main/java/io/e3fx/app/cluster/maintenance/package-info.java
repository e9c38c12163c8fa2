/** The maintenance panel of the overview: compaction, defragmentation, alarms and snapshots. */
@NullMarked
package io.e3fx.app.cluster.maintenance;

import org.jspecify.annotations.NullMarked;
