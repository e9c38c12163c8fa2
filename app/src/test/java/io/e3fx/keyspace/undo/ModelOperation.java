package io.e3fx.keyspace.undo;

import io.e3fx.client.tree.KeyAccess;
import io.e3fx.keyspace.task.Job;
import io.e3fx.keyspace.undo.ModelOracle.Edit;
import java.util.List;
import java.util.function.Function;

/**
 * An operation of the model-based test that has been previewed and is ready to run.
 *
 * @param requested the groups of edits that the user has confirmed
 * @param countsGroups whether the task's report counts one step per group of edits; if false, it may count a whole
 *     directory as one step
 */
record ModelOperation(String name, List<List<Edit>> requested, boolean countsGroups, Function<KeyAccess, Job> job) {}
