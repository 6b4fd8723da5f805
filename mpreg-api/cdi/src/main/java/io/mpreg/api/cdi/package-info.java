/**
 * The CDI integration: the injected client, annotated methods and cache interceptors. The container
 * loads it; applications call only {@link io.mpreg.api.cdi.Literals}, and the subpackages are
 * internal. Start at {@link io.mpreg.api.cdi.MpregExtension}.
 */
@NullMarked
package io.mpreg.api.cdi;

import org.jspecify.annotations.NullMarked;
