package io.mpreg.engine.definitions;

import io.mpreg.engine.admin.RestFixture;
import io.mpreg.engine.definitions.spi.DefinitionsFile;
import io.mpreg.engine.definitions.spi.Section;
import io.mpreg.engine.gate.Caller;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.List;

/** Simulated nodes, and files in which single quotes stand for double ones. */
abstract class DefinitionsFixture extends RestFixture {

    /** An export with every kind of definition that a node without federation has. */
    static final String SAMPLE = sample();

    private static String sample() {
        try (InputStream in = DefinitionsFixture.class.getResourceAsStream("/definitions.json")) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static DefinitionsFile file(String text) {
        return DefinitionsFile.read(
                (text.contains("\"") ? text : text.replace('\'', '"'))
                        .getBytes(StandardCharsets.UTF_8));
    }

    NodeDefinitions definitions() {
        return new NodeDefinitions(nodes.node(at), caller);
    }

    List<String> apply(String text) {
        return definitions().apply(file(text)).stream().map(Change::text).toList();
    }

    String export(String node) {
        return new String(
                new NodeDefinitions(nodes.node(node), Caller.NODE)
                        .export(EnumSet.allOf(Section.class)),
                StandardCharsets.UTF_8);
    }
}
