package io.flotilla.simulation.disk;

import java.util.ArrayList;
import java.util.List;

/**
 * A torn write: only its bytes from {@code from} to {@code to} reached the disk.
 *
 * @param sized whether the file has the size of the complete write, with zeros for the missing bytes
 */
record Tear(int from, int to, boolean sized) {
    private static final int SECTOR_BYTES = 512;

    /** Returns every way to tear a write at one sector boundary. */
    static List<Tear> of(Change.Write write) {
        int size = write.bytes().length;
        List<Tear> tears = new ArrayList<>();
        tears.add(new Tear(0, 0, true));
        int first = SECTOR_BYTES - write.position() % SECTOR_BYTES;
        for (int cut = first; cut < size; cut += SECTOR_BYTES) {
            tears.add(new Tear(0, cut, false));
            tears.add(new Tear(0, cut, true));
            tears.add(new Tear(cut, size, true));
        }
        return tears;
    }
}
