package io.e3fx.app.changes;

import io.e3fx.app.changes.ModelOracle.Edit;
import io.e3fx.app.session.KeyAccess;
import java.util.List;
import java.util.function.Function;

/**
 * An operation of the model test after its preview.
 *
 * @param asked the groups of edits that the user has confirmed
 * @param countsGroups false if a step of the report may be a whole directory
 */
record ModelOperation(String name, List<List<Edit>> asked, boolean countsGroups, Function<KeyAccess, Job> job) {}
