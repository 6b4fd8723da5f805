package io.mpreg.engine.admin.spi;

import java.io.IOException;
import java.io.OutputStream;

/** A response body that is produced while it is sent. */
@FunctionalInterface
public interface StreamedBody {
    /** Writes the body. After an exception the response must not end as a whole one does. */
    void writeTo(OutputStream out) throws IOException;
}
