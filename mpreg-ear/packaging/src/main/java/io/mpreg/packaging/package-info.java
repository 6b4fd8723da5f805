/**
 * Programs that the build runs while it makes the EAR, the command line and the release. None of
 * them is shipped. Start at {@link io.mpreg.packaging.ThirdPartyNotices}.
 */
@NullMarked
package io.mpreg.packaging;

import org.jspecify.annotations.NullMarked;
