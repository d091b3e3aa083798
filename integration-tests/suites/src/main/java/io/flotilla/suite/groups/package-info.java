/**
 * The suites {@code groups} and {@code kafka-groups} restart and kill a consumer group's members, its coordinator and
 * the brokers ({@code GroupsScenario}). {@code OwnershipChecker} tracks partition ownership in the history and finds
 * what the chaos checker tolerates: a partition with two owners or none, and commits that go backward from one owner to
 * the next.
 */
@NullMarked
package io.flotilla.suite.groups;

import org.jspecify.annotations.NullMarked;
