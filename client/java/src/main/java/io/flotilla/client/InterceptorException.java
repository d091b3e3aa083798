package io.flotilla.client;

/**
 * Thrown when a {@link ConsumerInterceptor} fails. The cause is the interceptor's exception. The consumer's positions
 * are the same as before the poll.
 */
public final class InterceptorException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InterceptorException(ConsumerInterceptor interceptor, RuntimeException cause) {
        super(
                "interceptor " + interceptor.getClass().getName() + " failed; the next poll returns the same records: "
                        + cause.getMessage(),
                cause);
    }
}
