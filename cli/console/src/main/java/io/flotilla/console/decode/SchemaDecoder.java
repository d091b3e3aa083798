package io.flotilla.console.decode;

import java.io.IOException;
import java.io.Writer;

/** Decodes bytes that only a schema explains. */
public interface SchemaDecoder {
    Format format();

    /** @throws IOException if the bytes do not fit the schema, or {@code out} is full */
    void decode(byte[] bytes, Writer out) throws IOException;
}
