package io.flotilla.client.consumer;

/**
 * The credit-based flow control of one read stream, which is the consumer's backpressure. Totals count from the opening
 * of the stream, so a lost or repeated grant causes no drift: granted = returned + window.
 *
 * <p>Pure; confined to its owner's lock.
 */
final class CreditWindow {
    /** A grant is sent when it adds this fraction of the window, so that there is not one message per chunk. */
    private static final int GRANTS_PER_WINDOW = 4;

    private final long windowBytes;
    private long grantedTotal;
    private long receivedTotal;
    private long returnedTotal;

    /** @param windowBytes the maximum bytes in flight or buffered, 1 or more */
    CreditWindow(long windowBytes) {
        this.windowBytes = windowBytes;
    }

    void received(long bytes) {
        receivedTotal += bytes;
    }

    /** Records that received bytes have left the buffer. */
    void returned(long bytes) {
        returnedTotal += bytes;
    }

    /** Returns whether the broker may send more. */
    boolean hasCredit() {
        return receivedTotal < grantedTotal;
    }

    /** Returns whether a new total is worth sending now. */
    boolean grantIsDue() {
        long unannounced = returnedTotal + windowBytes - grantedTotal;
        return unannounced > 0 && (unannounced >= windowBytes / GRANTS_PER_WINDOW || !hasCredit());
    }

    /** Records that the new total is sent, and returns it. */
    long grant() {
        grantedTotal = returnedTotal + windowBytes;
        return grantedTotal;
    }
}
