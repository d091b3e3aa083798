package io.flotilla.manager.controller;

import io.flotilla.protocol.time.Backoff;
import java.time.Duration;

/**
 * The settings of a {@link TopicPurger}.
 *
 * @param interval how often deleted topics are checked when no new image arrives; 1 ms or more
 * @param backoff the delays after failed commands
 */
public record TopicPurgerSettings(Duration interval, Backoff backoff) {
    public static final TopicPurgerSettings DEFAULT =
            new TopicPurgerSettings(Duration.ofSeconds(5), new Backoff(Duration.ofMillis(500), Duration.ofSeconds(30)));

    public TopicPurgerSettings {
        if (interval.toMillis() < 1) {
            throw new IllegalArgumentException("interval is " + interval + "; allowed: 1 ms or more");
        }
    }
}
