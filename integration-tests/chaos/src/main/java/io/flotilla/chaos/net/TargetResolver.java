package io.flotilla.chaos.net;

import io.flotilla.chaos.fault.Target;
import java.util.List;

/** Resolves a target to the brokers that currently match it. */
@FunctionalInterface
public interface TargetResolver {
    /** @throws io.flotilla.chaos.fault.FaultException if nobody has the role, or too few have */
    List<Integer> resolve(Target target, long seed);
}
