/** Tests of the TLS material, and a CA for tests. */
@NullMarked
package io.flotilla.raftlog.tls;

import org.jspecify.annotations.NullMarked;
