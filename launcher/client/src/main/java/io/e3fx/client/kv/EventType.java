package io.e3fx.client.kv;

/** The event types of the v3 API. */
public enum EventType {
    PUT,
    DELETE
}
