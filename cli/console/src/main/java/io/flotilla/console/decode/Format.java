package io.flotilla.console.decode;

/** How bytes are shown. */
public enum Format {
    /** The topic's schema, or else JSON, text or hexadecimal, whichever fits first. */
    AUTO,
    JSON,
    TEXT,
    HEX,
    /** Without a schema, fields are shown by their numbers. */
    PROTOBUF,
    AVRO
}
