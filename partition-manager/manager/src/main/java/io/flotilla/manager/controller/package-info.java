/**
 * The cluster controller, which is active on the metadata leader. It only writes decisions to the metadata; the
 * reconcilers in {@code manager} act on them on each broker.
 *
 * <p>{@link io.flotilla.manager.controller.Controller} runs two loops. {@code ControllerSteps} proposes one command at
 * a time, which the pure {@link io.flotilla.manager.controller.ControllerPlan} derives from the image, so a new
 * controller continues where the previous one stopped. {@code MetadataVoterSteps} changes the voters of the metadata
 * group itself, and {@link io.flotilla.manager.controller.MetadataVoterAdmission} decides which brokers may join them.
 * {@link io.flotilla.manager.controller.TopicPurger} purges deleted topics after their grace period.
 * {@link io.flotilla.manager.controller.OperationForecast} is the dry run of an operation.
 *
 * <p>A broker that sends no heartbeat ({@link io.flotilla.manager.controller.BrokerHeartbeatTracker}) for
 * {@code broker.session.timeout.ms} is fenced in the metadata: it gets no leaderships, and gets replicas only if there
 * are not enough other brokers. A broker that shuts down gracefully fences itself. After
 * {@code dead.broker.replacement.delay.ms} the replicas of a fenced broker are recreated on other brokers.
 */
@NullMarked
package io.flotilla.manager.controller;

import org.jspecify.annotations.NullMarked;
