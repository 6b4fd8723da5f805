/** Tests of the codec that uses JSON-B. */
@NullMarked
package io.mpreg.api.codec.jsonb;

import org.jspecify.annotations.NullMarked;
