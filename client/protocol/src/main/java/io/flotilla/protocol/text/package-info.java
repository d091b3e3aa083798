/**
 * Parses durations, sizes and times in flags, settings and arguments, in the same way everywhere.
 *
 * <ul>
 *   <li>{@link io.flotilla.protocol.text.DurationText}: {@code 90s}, {@code 10min}, {@code 1h30m}, {@code 7d}
 *   <li>{@link io.flotilla.protocol.text.SizeText}: {@code 128MiB} is 128 * 1024², {@code 128MB} is 128 * 1000²
 *   <li>{@link io.flotilla.protocol.text.MomentText}: {@code 2026-12-22 10:00}, {@code now}, {@code 1h ago}
 *   <li>{@link io.flotilla.protocol.text.NumericTime}: the time that a wrong offset such as {@code 20261222} was meant as
 *   <li>{@link io.flotilla.protocol.text.NearestName}: what a mistyped name was probably meant to be
 *   <li>{@link io.flotilla.protocol.text.SettingsFile}, {@link io.flotilla.protocol.text.SettingValue}: the lines and values of configuration files and profiles
 *   <li>{@link io.flotilla.protocol.text.ProgramSize}: how large a regular expression would be when compiled
 * </ul>
 *
 * <p>White space and letter case are ignored, except for {@code M}, which could mean months. Invalid or ambiguous text is
 * rejected with an {@link io.flotilla.protocol.text.UnclearText}. Its message names the text, its possible meanings and the
 * correct form, and should be shown unchanged. A plain number keeps the unit that it had before units were supported, which
 * only the caller knows:
 *
 * <pre>{@code
 * long retentionMillis = DurationText.count("7d", ChronoUnit.MILLIS);  // a setting whose name ends in .ms; "500" is 500
 * Duration wait = DurationText.parse("1h30m", ChronoUnit.SECONDS);     // a flag; "5" is 5 s
 * long segmentBytes = SizeText.parse("128MiB");                        // "1000" is 1000 bytes
 * Instant from = MomentText.parse("1h ago", clock.instant());          // without a zone it is UTC
 * }</pre>
 *
 * <p>The caller checks ranges, including negative numbers, because settings use {@code -1} for "no limit".
 */
@CheckReturnValue
@NullMarked
package io.flotilla.protocol.text;

import com.google.errorprone.annotations.CheckReturnValue;
import org.jspecify.annotations.NullMarked;
