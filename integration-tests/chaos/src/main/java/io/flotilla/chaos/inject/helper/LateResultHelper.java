package io.flotilla.chaos.inject.helper;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The helper of P25. */
public class LateResultHelper extends CountingHelper {
    private static final int DELAY_MILLIS = 30;

    public CompletableFuture<?> late(CompletableFuture<?> result) {
        return result.thenApplyAsync(
                value -> value, CompletableFuture.delayedExecutor(DELAY_MILLIS, TimeUnit.MILLISECONDS));
    }
}
