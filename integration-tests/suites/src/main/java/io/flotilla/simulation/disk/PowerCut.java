package io.flotilla.simulation.disk;

/**
 * Thrown when the simulated disk has no power. It is an {@link Error} because no code on a real machine could catch it.
 */
public final class PowerCut extends Error {
    private static final long serialVersionUID = 1;

    public PowerCut() {
        super("the simulated machine has no power");
    }
}
