package io.flotilla.simulation.disk;

import java.io.IOException;

/** Decides which reads and writes of files fail. A failed one has no effect. */
public interface IoRule {
    IoRule HEALTHY = new IoRule() {};

    /** A disk on which no file can grow. */
    IoRule FULL = new IoRule() {
        @Override
        public void beforeWrite(String name, long end, long size) throws IOException {
            if (end > size) {
                throw new IOException("No space left on device");
            }
        }
    };

    /** Returns a disk that cannot read one byte of a file. */
    static IoRule unreadable(String file, long position) {
        return new IoRule() {
            @Override
            public void beforeRead(String name, long from, long end) throws IOException {
                if (name.equals(file) && from <= position && position < end) {
                    throw new IOException("Input/output error");
                }
            }
        };
    }

    /** @param name the name of the file, without its parents */
    default void beforeRead(String name, long from, long end) throws IOException {}

    /** @param size the size of the file before the write */
    default void beforeWrite(String name, long end, long size) throws IOException {}
}
