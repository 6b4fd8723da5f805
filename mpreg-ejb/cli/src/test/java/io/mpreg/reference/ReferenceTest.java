package io.mpreg.reference;

import org.junit.jupiter.api.Test;

/**
 * The tables in {@code docs/reference} say what the code declares. The test is in this module
 * because it sees the API, the engine and the commands.
 */
class ReferenceTest {

    @Test
    void theKeysAreAsDeclared() throws Exception {
        ReferencePage.of("configuration.md").check(new KeyTables().regions());
    }
}
