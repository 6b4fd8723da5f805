package io.mpreg.jms.message;

import java.util.Locale;
import java.util.Optional;

/** The kinds of bodies, as the header {@link JmsHeaders#BODY} names them. */
enum BodyKind {
    NONE,
    /** Text as a JSON string. */
    TEXT,
    /** Text that is itself the JSON of the payload. */
    JSON,
    BYTES,
    MAP,
    STREAM,
    OBJECT;

    private static final BodyKind[] ALL = values();

    private final String label = name().toLowerCase(Locale.ROOT);

    String label() {
        return label;
    }

    static Optional<BodyKind> of(String label) {
        for (BodyKind kind : ALL) {
            if (kind.label.equals(label)) {
                return Optional.of(kind);
            }
        }
        return Optional.empty();
    }
}
