package io.mpreg.engine.admin.inquiry;

import java.io.InputStream;

/**
 * A request body that is no JSON, and has not been read. A handler finds it in the field {@link
 * #FIELD}.
 */
public record Upload(InputStream bytes) {
    public static final String FIELD = "upload";
    public static final String TYPE = "application/octet-stream";

    @Override
    public String toString() {
        return "a file";
    }
}
