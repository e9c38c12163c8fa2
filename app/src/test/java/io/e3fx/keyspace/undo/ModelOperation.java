package io.e3fx.keyspace.undo;

import io.e3fx.client.tree.KeyAccess;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.undo.ModelOracle.Edit;
import java.util.List;
import java.util.function.Function;

/**
 * A previewed operation of the model test, ready to run.
 *
 * @param requested the groups of edits that the user has confirmed
 * @param countsGroups whether the report counts each group as a step; if false, a whole directory may be one step
 */
record ModelOperation(String name, List<List<Edit>> requested, boolean countsGroups, Function<KeyAccess, Job> job) {}
