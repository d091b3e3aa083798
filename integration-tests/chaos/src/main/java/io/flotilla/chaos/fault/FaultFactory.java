package io.flotilla.chaos.fault;

/** Creates faults of one kind. */
@FunctionalInterface
public interface FaultFactory {
    /**
     * Creates a fault without injecting it.
     *
     * @param seed the seed for the choices that the spec leaves open
     * @throws FaultException if a parameter is wrong
     */
    Fault create(FaultSpec spec, long seed);
}
