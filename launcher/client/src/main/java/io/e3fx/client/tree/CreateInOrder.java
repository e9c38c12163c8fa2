package io.e3fx.client.tree;

import io.e3fx.client.Bytes;
import io.e3fx.client.Key;
import io.e3fx.client.kv.Ttl;
import io.e3fx.client.kv.Write;

/** Creates a key in the directory {@code key}. Its name is the next revision, so such keys sort in creation order. */
public record CreateInOrder(Key key, Bytes value, Ttl ttl) implements Write.Extension {}
