/**
 * {@code flotilla topic}: creates, describes, alters, trims, deletes and restores topics. {@code TopicViews} prints
 * topics; {@code DeletionViews} and {@code TopicConfigChange} print what a destructive command is about to do.
 */
@NullMarked
package io.flotilla.cli.topic;

import org.jspecify.annotations.NullMarked;
