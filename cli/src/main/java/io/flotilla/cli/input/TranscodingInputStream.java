package io.flotilla.cli.input;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.util.Objects;

/**
 * Converts text from any encoding to UTF-8. Malformed input throws {@link CharacterCodingException}, but only after all
 * preceding text has been read, so that the reader knows the line number.
 */
final class TranscodingInputStream extends InputStream {
    private static final int BUFFER_BYTES = 8 * 1024;

    private final InputStream in;
    private final CharsetDecoder decoder;
    private final ByteBuffer raw = ByteBuffer.allocate(BUFFER_BYTES).flip();
    private final CharBuffer text;
    private ByteBuffer converted = ByteBuffer.allocate(0);
    private CoderResult result = CoderResult.UNDERFLOW;
    private boolean ended;

    /**
     * @param in the caller closes it
     */
    TranscodingInputStream(InputStream in, Charset charset) {
        this.in = in;
        this.decoder = charset.newDecoder(); // reports malformed input instead of replacing it
        this.text = CharBuffer.allocate((int) Math.ceil(BUFFER_BYTES * (double) decoder.maxCharsPerByte()) + 1);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        Objects.checkFromIndexSize(offset, length, into.length);
        while (!converted.hasRemaining()) {
            if (result.isError()) {
                result.throwException();
            }
            if (ended) {
                return -1;
            }
            convertMore();
        }
        int count = Math.min(length, converted.remaining());
        converted.get(into, offset, count);
        return count;
    }

    @Override
    public int available() throws IOException {
        return converted.hasRemaining() ? converted.remaining() : in.available();
    }

    private void convertMore() throws IOException {
        raw.compact();
        int count = in.read(raw.array(), raw.position(), raw.remaining());
        ended = count < 0;
        raw.position(raw.position() + Math.max(0, count)).flip();
        text.clear();
        result = decoder.decode(raw, text, ended);
        if (ended && !result.isError()) {
            decoder.flush(text);
        }
        converted = UTF_8.encode(text.flip());
    }
}
