package io.flotilla.broker.disk;

/** The levels of free disk space on which a broker acts. Pure. */
public enum SpaceLevel {
    /** Nothing is refused. */
    ENOUGH,
    /** Less than the reserve: this broker's leaders refuse appends. */
    LOW,
    /** Less than half the reserve: entries from other brokers' leaders are not accepted either. */
    CRITICAL;

    /** Hysteresis: a level ends only when free space exceeds its threshold by the reserve divided by this. */
    private static final int MARGIN_DIVISOR = 4;

    /**
     * @param freeBytes    that this process may still write
     * @param reserveBytes 0 or more; 0 means ENOUGH, always
     */
    SpaceLevel next(long freeBytes, long reserveBytes) {
        SpaceLevel falling = levelOf(freeBytes, reserveBytes);
        SpaceLevel rising = levelOf(freeBytes - reserveBytes / MARGIN_DIVISOR, reserveBytes);
        if (falling.compareTo(this) > 0) {
            return falling;
        }
        return rising.compareTo(this) < 0 ? rising : this;
    }

    private static SpaceLevel levelOf(long freeBytes, long reserveBytes) {
        if (freeBytes >= reserveBytes) {
            return ENOUGH;
        }
        return freeBytes >= reserveBytes / 2 ? LOW : CRITICAL;
    }
}
