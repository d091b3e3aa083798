/** The web console in a headless Chromium, and the doctor. {@code integration-tests/run console} runs these tests. */
@NullMarked
package io.flotilla.browser;

import org.jspecify.annotations.NullMarked;
