package io.mpreg.engine.lock;

import io.mpreg.wire.name.NameGrammar;
import java.text.Normalizer;

/** The names of locks and counters. */
final class Names {

    private Names() {}

    /** Checks a name, and returns it composed, so that both encodings of a letter mean one lock. */
    static String normalized(String field, String name) {
        NameGrammar.checkName(field, name);
        return Normalizer.normalize(name, Normalizer.Form.NFC);
    }
}
