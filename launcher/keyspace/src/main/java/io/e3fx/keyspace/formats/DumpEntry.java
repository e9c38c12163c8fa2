package io.e3fx.keyspace.formats;

import io.e3fx.keyspace.formats.InvalidFileException.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * A JSON object that describes one key, as etcdctl, DBX, Consul and people's scripts write it. Its key and value are
 * not decoded yet. Confined to one thread.
 */
final class DumpEntry {

    /** The meaning of a field, whose name may have any case and underscores. */
    enum Field {
        KEY,
        VALUE,
        KEY_ENCODING,
        VALUE_ENCODING,
        TTL,
        LEASE,
        REVISION,
        /** Marks an entry of Consul. */
        FLAGS,
        /** Marks a directory of the v2 API. */
        DIRECTORY,
        /** DBX's object with the lease and the revisions. */
        METADATA,
        /** State that the store maintains, and that cannot be imported. */
        STATE,
        UNKNOWN;

        static Field of(String name) {
            return switch (name.toLowerCase(Locale.ROOT).replace("_", "")) {
                case "key" -> KEY;
                case "value" -> VALUE;
                case "keyencoding" -> KEY_ENCODING;
                case "encoding", "valueencoding" -> VALUE_ENCODING;
                case "ttl" -> TTL;
                case "lease" -> LEASE;
                case "createrevision", "modrevision", "createdindex", "modifiedindex", "createindex", "modifyindex" ->
                    REVISION;
                case "flags" -> FLAGS;
                case "dir", "nodes" -> DIRECTORY;
                case "metadata" -> METADATA;
                case "version", "lockindex", "expiration", "formathint" -> STATE;
                default -> UNKNOWN;
            };
        }
    }

    /**
     * A key or a value as the file spells it.
     *
     * @param encoding the encoding that the file declares; empty if it declares none
     */
    record Text(String data, String encoding) {
        Text orDeclared(String other) {
            return encoding.isEmpty() ? new Text(data, other) : this;
        }
    }

    final int line;
    final List<String> ignoredFields = new ArrayList<>();
    Text key = new Text("", "");

    /** Absent also for null, which jq writes for the empty value that etcd omits. */
    Optional<Text> value = Optional.empty();

    String ttl = "";
    boolean hasLease;
    boolean hasRevision;
    boolean hasFlags;

    /** Reads the object at which the parser stands. */
    DumpEntry(JsonParser in) throws InvalidFileException {
        line = JsonReader.line(in);
        if (!in.isExpectedStartObjectToken()) {
            throw new InvalidFileException(Fault.NO_NAME, line);
        }
        String keyEncoding = "";
        String valueEncoding = "";
        while (in.nextValue() != JsonToken.END_OBJECT) {
            switch (Field.of(in.currentName())) {
                case KEY -> key = text(in).orElse(key);
                case VALUE -> value = text(in);
                case KEY_ENCODING -> keyEncoding = scalar(in);
                case VALUE_ENCODING -> valueEncoding = scalar(in);
                case TTL -> ttl = isSet(in) ? scalar(in) : "";
                case LEASE -> hasLease = isSet(in);
                case REVISION -> hasRevision = true;
                case FLAGS -> readFlags(in);
                case DIRECTORY -> rejectDirectory(in);
                case METADATA -> readMetadata(in);
                case STATE -> {}
                case UNKNOWN -> ignore(in.currentName());
            }
            in.skipChildren();
        }
        if (key.data().isEmpty()) {
            throw new InvalidFileException(Fault.NO_NAME, line);
        }
        key = key.orDeclared(keyEncoding);
        if (value.isPresent()) {
            value = Optional.of(value.get().orDeclared(valueEncoding));
        }
    }

    private void readFlags(JsonParser in) throws InvalidFileException {
        hasFlags = in.currentToken().isNumeric();
        if (!hasFlags || isSet(in)) {
            ignore(in.currentName());
        }
    }

    private void rejectDirectory(JsonParser in) throws InvalidFileException {
        if (in.currentToken() == JsonToken.VALUE_TRUE || in.isExpectedStartArrayToken()) {
            throw new InvalidFileException(Fault.V2_RESPONSE);
        }
    }

    private void readMetadata(JsonParser in) throws InvalidFileException {
        if (in.isExpectedStartObjectToken()) {
            for (; in.nextValue() != JsonToken.END_OBJECT; in.skipChildren()) {
                hasLease |= Field.of(in.currentName()) == Field.LEASE && isSet(in);
            }
        }
    }

    private void ignore(String field) {
        if (ignoredFields.size() < FileLimits.MAX_IGNORED_FIELDS) {
            ignoredFields.add(field);
        }
    }

    /** Reads a scalar, or DBX's object of {@code encoding} and {@code data}. */
    private Optional<Text> text(JsonParser in) throws InvalidFileException {
        if (in.currentToken() == JsonToken.VALUE_NULL) {
            return Optional.empty();
        }
        if (!in.isExpectedStartObjectToken()) {
            return Optional.of(new Text(scalar(in), in.currentToken() == JsonToken.VALUE_STRING ? "" : "text"));
        }
        Optional<String> data = Optional.empty();
        String encoding = "";
        while (in.nextValue() != JsonToken.END_OBJECT) {
            switch (in.currentName()) {
                case "data" -> data = Optional.of(scalar(in));
                case "encoding" -> encoding = scalar(in);
                default -> throw new InvalidFileException(Fault.NOT_STRING, line);
            }
        }
        if (data.isEmpty() || encoding.isEmpty()) {
            throw new InvalidFileException(Fault.NOT_STRING, line);
        }
        return Optional.of(new Text(data.get(), encoding));
    }

    private boolean isSet(JsonParser in) throws InvalidFileException {
        return !List.of("", "0").contains(scalar(in));
    }

    private String scalar(JsonParser in) throws InvalidFileException {
        if (in.currentToken().isStructStart()) {
            throw new InvalidFileException(Fault.NOT_STRING, line);
        }
        return in.currentToken() == JsonToken.VALUE_NULL ? "" : in.getString();
    }
}
