package io.mpreg.wire.text;

/**
 * Text that cannot be read as its author meant it. The message gives the cause and the remedy, and
 * the caller adds the name of the file, key or field.
 */
public final class MalformedTextException extends IllegalArgumentException {

    private static final long serialVersionUID = 1L;

    MalformedTextException(String reason) {
        super(reason);
    }
}
