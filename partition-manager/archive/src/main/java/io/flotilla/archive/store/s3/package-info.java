/** S3 and compatible stores. Only this package uses the AWS SDK, and a broker loads it when it first uses an {@code s3:} URL. */
@NullMarked
package io.flotilla.archive.store.s3;

import org.jspecify.annotations.NullMarked;
