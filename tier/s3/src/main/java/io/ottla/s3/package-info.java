/** The store of tiered storage in an S3 bucket. */
@NullMarked
package io.ottla.s3;

import org.jspecify.annotations.NullMarked;
